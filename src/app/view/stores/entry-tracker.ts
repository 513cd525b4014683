/**
 * Keeps an EntryLog for each tracked connection. Events supply new entries, and a history call fills any gaps. Only one
 * history call runs per connection, and batches that arrive during it are held back until it ends.
 */

import { shallowRef, type ShallowRef } from 'vue';
import { append, EMPTY_LOG, gapBefore, type EntryLog, type Numbered } from './entry-log.ts';
import { deleteEntry, setEntry } from './map-ref.ts';

export interface TrackedEntry extends Numbered {
  readonly connectionId: string;
}

export interface EntryTracker<T extends TrackedEntry> {
  readonly logs: ShallowRef<ReadonlyMap<string, EntryLog<T>>>;
  /**
   * Starts tracking a connection's entries. Resolves when its history has loaded, and rejects if the history call
   * fails.
   */
  readonly track: (connectionId: string) => Promise<void>;
  /** Adds a batch of entries, which may belong to several connections. */
  readonly take: (batch: readonly T[]) => void;
  /** Fetches the missed entries of every tracked connection. Call this after the link to the host reopens. */
  readonly catchUp: () => void;
  readonly drop: (connectionId: string) => void;
}

export function createEntryTracker<T extends TrackedEntry>(
  entriesMax: number,
  history: (connectionId: string, afterSeq: number) => Promise<readonly T[]>,
): EntryTracker<T> {
  const logs = shallowRef<ReadonlyMap<string, EntryLog<T>>>(new Map());
  /** The entries that are held back while a history call runs, by connection. */
  const waiting = new Map<string, T[]>();

  function put(connectionId: string, log: EntryLog<T>): void {
    if (logs.value.get(connectionId) !== log) setEntry(logs, connectionId, log);
  }

  async function fetchHistory(connectionId: string): Promise<void> {
    if (waiting.has(connectionId)) return;
    const held: T[] = [];
    waiting.set(connectionId, held);
    let fetched: readonly T[] = [];
    try {
      fetched = await history(connectionId, logs.value.get(connectionId)?.lastSeq ?? 0);
    } finally {
      waiting.delete(connectionId);
      const log = logs.value.get(connectionId);
      if (log !== undefined) put(connectionId, append(log, [...fetched, ...held], entriesMax, log.lastSeq > 0));
    }
  }

  function takeFor(connectionId: string, entries: readonly T[]): void {
    const log = logs.value.get(connectionId);
    if (log === undefined) return;
    const held = waiting.get(connectionId);
    if (held !== undefined) {
      // Hold back no more entries than the log can keep.
      held.push(...entries);
      held.splice(0, Math.max(0, held.length - entriesMax));
    } else if (gapBefore(log, entries) === null) {
      put(connectionId, append(log, entries, entriesMax));
    } else {
      // Fetch the missing entries. If that fails, the gap remains visible as a gap row.
      const filled = fetchHistory(connectionId);
      waiting.get(connectionId)?.push(...entries);
      void filled.catch(() => undefined);
    }
  }

  return {
    logs,
    async track(connectionId) {
      if (logs.value.has(connectionId)) return;
      put(connectionId, EMPTY_LOG);
      await fetchHistory(connectionId);
    },
    take(batch) {
      for (const connectionId of new Set(batch.map((entry) => entry.connectionId))) {
        takeFor(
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
      deleteEntry(logs, connectionId);
    },
  };
}
