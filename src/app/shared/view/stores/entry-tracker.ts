/**
 * Keeps a SequencedLog for each tracked connection. New entries arrive in backend events. If entries were missed,
 * they are fetched with the `history` function. Only one fetch runs per connection, and entries that arrive during a
 * fetch are added after it.
 */

import { shallowRef, type ShallowRef } from 'vue';
import {
  appendLogEntries,
  EMPTY_SEQUENCED_LOG,
  findSequenceGapBeforeBatch,
  type SequencedLog,
  type SequencedEntry,
} from './entry-log.ts';
import { deleteFromMapRef, setInMapRef } from './map-ref.ts';

export interface ConnectionLogEntry extends SequencedEntry {
  readonly connectionId: string;
}

export interface ConnectionLogTracker<T extends ConnectionLogEntry> {
  readonly logs: ShallowRef<ReadonlyMap<string, SequencedLog<T>>>;
  /**
   * Starts tracking a connection's entries. Resolves when its history has loaded, and rejects if the history call
   * fails.
   */
  readonly track: (connectionId: string) => Promise<void>;
  /** Adds a batch of entries, which may belong to several connections. */
  readonly addBatch: (batch: readonly T[]) => void;
  /** Fetches the missed entries of every tracked connection. Call this after the link to the host reopens. */
  readonly catchUp: () => void;
  readonly drop: (connectionId: string) => void;
}

/** @param compact Reduces the memory of a log after entries were added. */
export function createConnectionLogTracker<T extends ConnectionLogEntry>(
  maxEntries: number,
  history: (connectionId: string, afterSeq: number) => Promise<readonly T[]>,
  compact: (log: SequencedLog<T>, added: readonly T[]) => SequencedLog<T> = (log) => log,
): ConnectionLogTracker<T> {
  const logs = shallowRef<ReadonlyMap<string, SequencedLog<T>>>(new Map());
  /** The entries that arrive during a `history` call, by connection. They are added to the log after the call. */
  const pendingBatches = new Map<string, T[]>();

  function append(connectionId: string, log: SequencedLog<T>, entries: readonly T[], markInitialGap = true): void {
    const next = appendLogEntries(log, entries, maxEntries, markInitialGap);
    if (next !== log) setInMapRef(logs, connectionId, compact(next, entries));
  }

  async function fetchHistory(connectionId: string): Promise<void> {
    if (pendingBatches.has(connectionId)) return;
    const pending: T[] = [];
    pendingBatches.set(connectionId, pending);
    let fetched: readonly T[] = [];
    try {
      fetched = await history(connectionId, logs.value.get(connectionId)?.lastSeq ?? 0);
    } finally {
      pendingBatches.delete(connectionId);
      const log = logs.value.get(connectionId);
      if (log !== undefined) append(connectionId, log, [...fetched, ...pending], log.lastSeq > 0);
    }
  }

  function addEntries(connectionId: string, entries: readonly T[]): void {
    const log = logs.value.get(connectionId);
    if (log === undefined) return;
    const pending = pendingBatches.get(connectionId);
    if (pending !== undefined) {
      // Hold back no more entries than the log can keep.
      pending.push(...entries);
      pending.splice(0, Math.max(0, pending.length - maxEntries));
    } else if (findSequenceGapBeforeBatch(log, entries) === null) {
      append(connectionId, log, entries);
    } else {
      // Entries are missing before this batch, so fetch them. If that fails, the UI marks the gap with a row.
      const fetching = fetchHistory(connectionId);
      pendingBatches.get(connectionId)?.push(...entries);
      void fetching.catch(() => undefined);
    }
  }

  return {
    logs,
    async track(connectionId) {
      if (logs.value.has(connectionId)) return;
      setInMapRef(logs, connectionId, EMPTY_SEQUENCED_LOG);
      await fetchHistory(connectionId);
    },
    addBatch(batch) {
      for (const connectionId of new Set(batch.map((entry) => entry.connectionId))) {
        addEntries(
          connectionId,
          batch.filter((entry) => entry.connectionId === connectionId),
        );
      }
    },
    catchUp() {
      for (const connectionId of logs.value.keys()) void fetchHistory(connectionId).catch(() => undefined);
    },
    drop(connectionId) {
      if (!logs.value.has(connectionId)) return;
      deleteFromMapRef(logs, connectionId);
    },
  };
}
