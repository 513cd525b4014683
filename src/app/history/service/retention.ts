/** Decides which operations leave a full undo journal. Previews and the journal itself use the same rules. */

import { joinMessages, type KeyedMessage } from '#core/base/keyed-message.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { HistoryOperation } from '../contract/history.ts';

const MIB = 1024 * 1024;
/** The size limit for all operations together. */
export const MAX_HISTORY_BYTES = 1024 * MIB;
/** The size limit for the operations that are neither recent nor partly undone. */
export const MAX_OLD_HISTORY_BYTES = 200 * MIB;
export const MAX_HISTORY_OPERATIONS = 5_000;
const RECENT_MS = 24 * 60 * 60 * 1000;
/**
 * If there are too many operations, all creates but this many are evicted first. Otherwise, many creates could evict
 * the records of deleted data.
 */
const MAX_PROTECTED_CREATES = 1_000;
const MAX_LISTED_PATHS = 3;

/** The classes of operations, in the order of their eviction. */
const EVICTION_ORDER = ['old', 'recent', 'partlyUndone'] as const;

export interface SizedOperation {
  readonly operation: HistoryOperation;
  readonly fileBytes: number;
}

export interface RetentionState {
  /** All operations, oldest first. */
  readonly operations: readonly SizedOperation[];
  /** The operations that must stay whatever their size. The other sides of their jobs stay too. */
  readonly pinnedIds: ReadonlySet<string>;
  readonly nowMs: number;
  readonly maxBytes: number;
  /** The default is `MAX_OLD_HISTORY_BYTES`. */
  readonly maxOldBytes?: number | undefined;
}

export interface Eviction {
  readonly operation: HistoryOperation;
  /** Whether the operation is recent or partly undone. */
  readonly needsNotice: boolean;
}

/** @param plannedBytes The size of a further operation that has not run yet. */
export function selectEvictions(state: RetentionState, plannedBytes = 0): Eviction[] {
  const { operations, maxBytes, maxOldBytes = MAX_OLD_HISTORY_BYTES } = state;
  let excessCount = operations.length + (plannedBytes > 0 ? 1 : 0) - MAX_HISTORY_OPERATIONS;
  let bytes = sumBytes(operations) + plannedBytes;
  if (excessCount <= 0 && bytes <= Math.min(maxBytes, maxOldBytes)) return [];

  const candidates = listCandidates(state);
  let oldBytes = sumBytes(candidates.filter(({ rank }) => rank === 'old'));
  const evicted = new Set<Candidate>();
  const evict = (candidate: Candidate): void => {
    evicted.add(candidate);
    excessCount--;
    bytes -= candidate.fileBytes;
    if (candidate.rank === 'old') oldBytes -= candidate.fileBytes;
  };
  const creates = candidates.filter(({ operation, rank }) => operation.kind === 'create' && rank !== 'partlyUndone');
  for (const candidate of creates.slice(0, -MAX_PROTECTED_CREATES)) if (excessCount > 0) evict(candidate);
  for (const rank of EVICTION_ORDER) {
    for (const candidate of candidates) {
      if (excessCount <= 0 && bytes <= maxBytes && oldBytes <= maxOldBytes) break;
      if (candidate.rank === rank && !evicted.has(candidate)) evict(candidate);
    }
  }
  return [...evicted].map(({ operation, rank }) => ({ operation, needsNotice: rank !== 'old' }));
}

/** Returns how many more bytes are certain to cause no eviction, however old the operations become. */
export const countSpareBytes = ({
  operations,
  maxBytes,
  maxOldBytes = MAX_OLD_HISTORY_BYTES,
}: RetentionState): number => Math.min(maxBytes, maxOldBytes) - sumBytes(operations);

/** Returns the warnings for the preview of an operation that will record about `plannedBytes`. */
export function forecastEvictions(state: RetentionState, plannedBytes: number): KeyedMessage[] {
  if (plannedBytes === 0) return [];
  const evictions = selectEvictions(state, plannedBytes);
  const sizes = { size: Math.ceil(plannedBytes / MIB), limit: Math.floor(state.maxBytes / MIB) };
  return [
    ...(plannedBytes > state.maxBytes ? [jobMessages.historyTooSmall(sizes)] : []),
    ...(evictions.length > 0 ? [jobMessages.historyWillEvict(summarizeEvictions(evictions))] : []),
  ];
}

/** Returns the parameters of a message about evictions. It names the operations that matter most. */
export function summarizeEvictions(evictions: readonly Eviction[]): { n: number; paths: KeyedMessage } {
  const paths = [...new Set(evictions.map(({ operation }) => operation.path).reverse())];
  const listed = paths.slice(0, MAX_LISTED_PATHS).map((path) => escapeForDisplay(path));
  return { n: evictions.length, paths: joinMessages('list', paths.length > listed.length ? [...listed, '…'] : listed) };
}

interface Candidate extends SizedOperation {
  readonly rank: (typeof EVICTION_ORDER)[number];
}

function listCandidates({ operations, pinnedIds, nowMs }: RetentionState): Candidate[] {
  const pinnedJobs = new Set<string>();
  // An undo that the app's exit interrupted has not marked its original as partly undone.
  const interrupted = new Set<string>();
  for (const { operation } of operations) {
    if (operation.jobId !== undefined && pinnedIds.has(operation.operationId)) pinnedJobs.add(operation.jobId);
    if (operation.undoes !== undefined && operation.state === 'kept') interrupted.add(operation.undoes);
  }
  return operations
    .filter(({ operation }) => !pinnedIds.has(operation.operationId) && !pinnedJobs.has(operation.jobId ?? ''))
    .map(({ operation, fileBytes }): Candidate => {
      const { state, operationId, atMs } = operation;
      if (state === 'partly' || (state !== 'undone' && interrupted.has(operationId)))
        return { operation, fileBytes, rank: 'partlyUndone' };
      return { operation, fileBytes, rank: nowMs - atMs < RECENT_MS ? 'recent' : 'old' };
    });
}

const sumBytes = (operations: readonly SizedOperation[]): number =>
  operations.reduce((sum, { fileBytes }) => sum + fileBytes, 0);
