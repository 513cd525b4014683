/**
 * A resumed job has a stored operation for each of its runs. This file joins them, so that all other code sees one
 * operation, with the ID of the first run and the entries of all runs in their order.
 */

import { formatTarget } from '../../connections/contract/target.ts';
import type { HistoryOperation } from '../contract/history.ts';
import { extendRoot } from '../core/changes.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { JournalStore, StoredOperation } from './journal-store.ts';

/** The runs of one operation, oldest first. */
export type Runs = readonly [StoredOperation, ...StoredOperation[]];

function toRunKey({ operationId, jobId, profileId, target, jobSide }: HistoryOperation): string {
  if (jobId === undefined) return operationId;
  return [jobId, profileId, target && formatTarget(target), jobSide?.name].join(' ');
}

/** Returns the runs of each operation of a store, oldest first. */
export function groupRuns(store: JournalStore): Runs[] {
  const groups = Map.groupBy(store.operations.values(), ({ operation }) => toRunKey(operation));
  return [...groups.values()] as [StoredOperation, ...StoredOperation[]][];
}

/** @param operationId The ID of any of the runs. */
export function findRuns(store: JournalStore, operationId: string): Runs | undefined {
  const stored = store.operations.get(operationId);
  if (stored?.operation.jobId === undefined) return stored && [stored];
  return groupRuns(store).find((runs) => runs.includes(stored));
}

export const listRunIds = (runs: Runs): string[] => runs.map(({ operation }) => operation.operationId);

export function joinRuns([first, ...later]: Runs): HistoryOperation {
  return later.reduce(
    ({ outcome: _earlier, writtenRoot, ...joined }, { operation }) => ({
      ...joined,
      ...(operation.outcome && { outcome: operation.outcome }),
      ...(operation.target && { target: operation.target }),
      ...(writtenRoot && operation.writtenRoot && { writtenRoot: extendRoot(writtenRoot, operation.writtenRoot) }),
      nodes: joined.nodes + operation.nodes,
      bytes: joined.bytes + operation.bytes,
      state: joinStates(joined, operation),
    }),
    first.operation,
  );
}

function joinStates(earlier: HistoryOperation, later: HistoryOperation): HistoryOperation['state'] {
  if (earlier.state === later.state) return later.state;
  const isUndoStarted = [earlier, later].some(({ state }) => state === 'undone' || state === 'partly');
  return isUndoStarted ? 'partly' : later.state;
}

/** Returns the index that the first entry of each run has in the joined operation. */
export async function findRunOffsets(store: JournalStore, runs: Runs): Promise<number[]> {
  const offsets = [0];
  let lines = 0;
  for (const operationId of listRunIds(runs).slice(0, -1)) {
    for await (const _line of readRun(store, operationId)) lines++;
    offsets.push(lines);
  }
  return offsets;
}

/** A run that is undone whole does not list its entries. Only an earlier one can be undone while the others are not. */
export function listUndoneIndexes(runs: Runs, offsets: readonly number[]): Set<number> {
  const undone = new Set<number>();
  for (const [at, run] of runs.entries()) {
    const [start = 0, end = start] = offsets.slice(at, at + 2);
    for (const index of run.undone) undone.add(start + index);
    if (run.operation.state === 'undone') for (let index = start; index < end; index++) undone.add(index);
  }
  return undone;
}

async function* readRun(store: JournalStore, operationId: string): AsyncGenerator<string> {
  const log = store.log(operationId);
  try {
    yield* store.readLines(log);
  } finally {
    if (!store.openIds.has(operationId)) await log.close();
  }
}

export interface RunLineDeps {
  readonly format: (entry: JournalEntry) => string;
  readonly hashData: ((data: Uint8Array | null) => string) | undefined;
}

const UPDATE_PATTERN = /"action":"set(?:Data|Acl)"/;
const toUpdateKey = ({ action, path }: JournalEntry): string => `${action} ${path}`;

/**
 * Yields the lines of all runs. An undo uses the last entry of a znode. If a run has overwritten what an earlier run
 * wrote, its entry therefore gets the state from before that earlier run.
 */
export async function* readJoinedLines(store: JournalStore, runs: Runs, deps: RunLineDeps): AsyncGenerator<string> {
  const ids = listRunIds(runs);
  if (ids.length === 1) return yield* readRun(store, runs[0].operation.operationId);

  const repeated = await findRepeatedUpdates(store, ids);
  const earlierUpdates = new Map<string, { readonly entry: JournalEntry; readonly original: JournalEntry }>();
  for (const operationId of ids) {
    for await (const line of readRun(store, operationId)) {
      const entry = repeated.size > 0 && UPDATE_PATTERN.test(line) ? store.parse(line, operationId) : null;
      if (entry === null || !repeated.has(toUpdateKey(entry))) {
        yield line;
        continue;
      }
      const earlier = earlierUpdates.get(toUpdateKey(entry));
      const original = earlier !== undefined && replacesWrite(entry, earlier.entry, deps) ? earlier.original : entry;
      earlierUpdates.set(toUpdateKey(entry), { entry, original });
      yield deps.format({ ...original, after: entry.after });
    }
  }
}

/** Returns the keys of the updates that more than one run has recorded. */
async function findRepeatedUpdates(store: JournalStore, runIds: readonly string[]): Promise<Set<string>> {
  const firstRunIds = new Map<string, string>();
  const repeated = new Set<string>();
  for (const operationId of runIds) {
    for await (const line of readRun(store, operationId)) {
      const entry = UPDATE_PATTERN.test(line) ? store.parse(line, operationId) : null;
      if (entry === null) continue;
      const key = toUpdateKey(entry);
      if (!firstRunIds.has(key)) firstRunIds.set(key, operationId);
      else if (firstRunIds.get(key) !== operationId) repeated.add(key);
    }
  }
  return repeated;
}

/** Whether the state that `later` has saved is the one that `earlier` wrote, and not another client's. */
function replacesWrite(later: JournalEntry, earlier: JournalEntry, { hashData }: RunLineDeps): boolean {
  if (later.stat.czxid !== earlier.stat.czxid) return false;
  if (later.action === 'setAcl') return later.stat.aversion === earlier.stat.aversion + 1;
  return earlier.after === hashData?.(later.data);
}
