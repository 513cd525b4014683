/** Merges jobs and undo journal operations into one list, in which each write or job appears exactly once. */

import type { EnsembleTarget } from '../../connections/contract/target.ts';
import { getUndoId, operationAffectsPath, type HistoryOperation } from '../../history/contract/history.ts';
import { groupChanges, isIncompleteChange, isOnConnection, listUndoableSides } from '../../history/core/changes.ts';
import type { TransferJob } from '../contract/jobs.ts';
import { isInSubtree } from '#core/model/znode-path.ts';

/** A job with the operations that it wrote, or a write that has no job in the list. */
export type ActivityEntry = {
  /** The job's ID, or else the operation's. */
  readonly key: string;
  readonly atMs: number;
  /** The operations in the order in which they must be undone. */
  readonly operations: readonly HistoryOperation[];
  /** Set while a command is making the change, or any process is undoing a command's change. */
  readonly isCommandRunning?: true;
} & (
  | { readonly job: TransferJob }
  | { readonly job: null; readonly operations: readonly [HistoryOperation, ...HistoryOperation[]] }
);

export const ACTIVITY_CATEGORIES = ['all', 'running', 'changes', 'failed'] as const;
export type ActivityCategory = (typeof ACTIVITY_CATEGORIES)[number];

export const isEntryRunning = ({ job, isCommandRunning }: ActivityEntry): boolean =>
  isCommandRunning === true || job?.state === 'running' || job?.state === 'paused' || job?.state === 'waiting';

/**
 * Returns the entries, running jobs first and then newest first. Previews are omitted.
 *
 * @param operations The journal's operations, newest first.
 * @param runningIds The undo IDs that any process is recording or undoing.
 */
export function buildActivityEntries(
  jobs: readonly TransferJob[],
  operations: readonly HistoryOperation[],
  runningIds: ReadonlySet<string> = new Set(),
): ActivityEntry[] {
  const listedJobs = new Map(jobs.filter(({ dryRun }) => !dryRun).map((job) => [job.jobId, job]));
  // An operation without a job ID is identified by the job's own link.
  const jobIdByOperation = new Map([...listedJobs.values()].map((job) => [job.operationId, job.jobId]));
  const isCommandRunning = (operation: HistoryOperation): boolean =>
    operation.origin !== undefined && runningIds.has(getUndoId(operation));
  const groups = groupChanges(
    operations.filter((each) => each.nodes > 0 || each.archive !== undefined || isCommandRunning(each)),
    ({ jobId, operationId }) => jobId ?? jobIdByOperation.get(operationId) ?? operationId,
  );
  const entries: ActivityEntry[] = [];
  for (const [key, job] of listedJobs)
    entries.push({ key, atMs: job.startedAtMs, job, operations: sortForUndo(job, groups.get(key) ?? []) });
  for (const [key, group] of groups) {
    if (listedJobs.has(key)) continue;
    const entry = { key, atMs: group[0].atMs, job: null, operations: group };
    entries.push(group.some(isCommandRunning) ? { ...entry, isCommandRunning: true } : entry);
  }
  return entries.sort((a, b) => Number(isEntryRunning(b)) - Number(isEntryRunning(a)) || b.atMs - a.atMs);
}

/** The operations of a move without a recorded route get their order from the job: the source comes first. */
function sortForUndo(
  { work, profiles }: TransferJob,
  operations: readonly HistoryOperation[],
): readonly HistoryOperation[] {
  if (work.kind !== 'move') return operations;
  const source = profiles?.[work.from.connectionId];
  return operations.toSorted((a, b) => Number(b.profileId === source) - Number(a.profileId === source));
}

/** Returns the operation that the entry's Undo button reverts next, or undefined if there is nothing to undo. */
export const findOperationToUndo = (entry: ActivityEntry): HistoryOperation | undefined =>
  isEntryRunning(entry) ? undefined : listUndoableSides(entry.operations)[0];

/** Returns the operation with which an incomplete undo would continue, or undefined if the entry is no such undo. */
export function findRestToUndo(entry: ActivityEntry, entries: readonly ActivityEntry[]): HistoryOperation | undefined {
  const { job, operations } = entry;
  const originalId = job?.work.kind === 'undo' ? job.work.operationId : operations[0]?.undoes;
  if (originalId === undefined || isEntryRunning(entry)) return undefined;

  const isIncomplete = job?.state === 'cancelled' || isInCategory(entry, 'failed');
  if (!isIncomplete || operations.some(({ state }) => state === 'undone')) return undefined;

  const original = entries.find((each) => each.operations.some(({ operationId }) => operationId === originalId));
  // The original may still be listed as running, from the time of this undo.
  return original?.operations.find(({ state }) => state !== 'undone');
}

/** Running and interrupted jobs stay when the history is cleared. */
export const isEntryClearable = (entry: ActivityEntry): boolean =>
  !isEntryRunning(entry) && entry.job?.state !== 'interrupted';

export const getEntryOrigin = ({ operations }: ActivityEntry): 'window' | 'sh' | 'command' =>
  operations[0]?.origin ?? 'window';

type OperationsById = ReadonlyMap<string, HistoryOperation>;

/** Whether an operation is an undo and not a redo. The undo of an undo repeats the original write. */
export const revertsOriginal = (operation: HistoryOperation | undefined, byId: OperationsById): boolean =>
  operation?.kind === 'undo' && !revertsOriginal(byId.get(operation.undoes ?? ''), byId);

/** Returns the write that began a chain of undos and redos, or undefined if the history no longer has it. */
export const findOriginalWrite = (
  operation: HistoryOperation | undefined,
  byId: OperationsById,
): HistoryOperation | undefined =>
  operation?.kind === 'undo' ? findOriginalWrite(byId.get(operation.undoes ?? ''), byId) : operation;

/**
 * Returns the latest write to a saved connection that no undo has touched, so that repeated undos go back in time.
 * Returns `running` while a job writes to that connection. The entries of commands do not count, because the user may
 * not know of them.
 */
export function findLastWrite(
  entries: readonly ActivityEntry[],
  profileId: string,
  skippedIds: ReadonlySet<string> = new Set(),
): HistoryOperation | 'running' | undefined {
  const byId = new Map(entries.flatMap(({ operations }) => operations).map((each) => [each.operationId, each]));
  for (const entry of entries) {
    if (getEntryOrigin(entry) !== 'window') continue;
    if (isEntryRunning(entry) && isInCategory(entry, 'changes') && involvesProfile(entry, profileId)) return 'running';
    const next = findOperationToUndo(entry);
    if (
      next === undefined ||
      next.state === 'partly' ||
      revertsOriginal(next, byId) ||
      skippedIds.has(next.operationId)
    )
      continue;
    if (entry.operations.some((operation) => operation.profileId === profileId)) return next;
  }
  return undefined;
}

/** Returns whether an entry read from or wrote to a saved connection. A job on files only belongs to every one. */
export function involvesProfile(
  { job, operations }: ActivityEntry,
  profileId: string,
  target?: EnsembleTarget,
): boolean {
  if (operations.some((operation) => isOnConnection(operation, { profileId, target }))) return true;
  const profileIds = [...Object.values(job?.profiles ?? {}), ...operations.map((operation) => operation.profileId)];
  return profileIds.length === 0 || profileIds.includes(profileId);
}

/** Returns whether an entry may have affected a znode at or below `path`. */
export function affectsSubtree({ job, operations }: ActivityEntry, path: string): boolean {
  if (operations.some((operation) => operationAffectsPath(operation, path, true))) return true;
  if (job === null) return false;
  const { work } = job;
  const sides = work.kind === 'compare' ? [work.a, work.b] : [work];
  return sides.some((side) => 'path' in side && isInSubtree(side.path, path));
}

export function isInCategory(entry: ActivityEntry, category: ActivityCategory): boolean {
  const { job, operations } = entry;
  switch (category) {
    case 'all':
      return true;
    case 'running':
      return isEntryRunning(entry);
    case 'changes':
      return job === null || (job.work.kind !== 'export' && job.work.kind !== 'compare');
    case 'failed':
      return job === null
        ? !isEntryRunning(entry) && (operations.some(({ state }) => state === 'kept') || isIncompleteChange(operations))
        : job.state === 'stopped' ||
            job.state === 'interrupted' ||
            job.counts.fail > 0 ||
            (job.work.kind === 'undo' && job.counts.leave > 0);
  }
}
