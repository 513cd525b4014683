/** Describes the operations in the undo journal that record a job. */

import { getTransferJobKind, type TransferJob, type TransferJobSpec } from '../contract/jobs.ts';
import type { ReviewSelection } from '../contract/review.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { findCommonAncestor } from '#core/model/znode-path.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { MoveEnd, MoveRoute } from '../../history/contract/history.ts';
import type { NewHistoryOperationFields, UndoJournal } from '../../history/service/journal.ts';

type WritingJobSpec = Exclude<TransferJobSpec, { kind: 'export' | 'compare' }>;

export const isJournaledJob = (work: TransferJobSpec): boolean =>
  isWritingJob(work) && !('noArchive' in work && work.noArchive === true);

const isWritingJob = (work: TransferJobSpec): work is WritingJobSpec =>
  work.kind !== 'export' && work.kind !== 'compare';

/** Returns one operation for each connection that the job writes to. The source of a move comes first. */
export function listJournalOperations(
  connections: ConnectionsService,
  work: TransferJobSpec,
  jobId: string,
  selection?: Pick<ReviewSelection, 'atomic'>,
): NewHistoryOperationFields[] {
  if (!isWritingJob(work) || !isJournaledJob(work)) return [];
  const kindFields =
    work.kind === 'delete' || work.kind === 'deleteMatches'
      ? { kind: 'delete' as const }
      : { kind: 'transfer' as const, job: getTransferJobKind(work) };
  const describe = (connectionId: string, path: string) => ({
    ...connections.get(connectionId).origin,
    ...kindFields,
    path,
    jobId,
    ...(selection?.atomic === true && { atomic: true as const }),
  });
  if (work.kind !== 'move') return [describe(work.connectionId, work.path)];

  const source = connections.get(work.from.connectionId);
  const route = {
    ...describeMoveRoute(work, (connectionId) => connections.get(connectionId).origin),
    sourceZxid: `${source.client.lastZxid}`,
  };
  if (work.from.connectionId === work.connectionId)
    return [{ ...describe(work.connectionId, findCommonAncestor([work.from.path, work.path])), route }];
  return [
    { ...describe(work.from.connectionId, work.from.path), route },
    { ...describe(work.connectionId, work.path), route },
  ];
}

/** Whether the job waits to be resumed, or is a killed undo that waits to be repeated. */
export const mayEndByUndo = ({ work, state, resumable }: TransferJob): boolean =>
  work.kind === 'undo' ? state === 'interrupted' : resumable && work.kind !== 'export';

/**
 * Returns the IDs of the jobs whose undo any process has begun, and of the killed undos among `jobs` that have nothing
 * left to do. A killed undo has not marked its original.
 */
export async function listUndoneJobIds(journal: UndoJournal, jobs: readonly TransferJob[]): Promise<Set<string>> {
  await journal.refresh();
  const operations = await journal.operations();
  const originalIds = new Set(operations.map(({ undoes }) => undoes));

  const undone = operations.filter(
    ({ operationId, state }) => state === 'undone' || state === 'partly' || originalIds.has(operationId),
  );
  const jobIds = new Set(undone.flatMap(({ jobId }) => jobId ?? []));

  for (const { jobId, work } of jobs)
    if (work.kind === 'undo' && ((await journal.find(work.operationId))?.state ?? 'undone') === 'undone')
      jobIds.add(jobId);
  return jobIds;
}

export function describeMoveRoute(
  { from, connectionId, path, children, mappings }: Extract<TransferJobSpec, { kind: 'move' }>,
  findEnd: (connectionId: string) => MoveEnd,
): MoveRoute {
  const subtrees = mappings ?? (children ?? ['']).map((name) => ({ from: name, to: name }));
  const paths = subtrees.map((each) => ({
    from: toAbsolutePath(from.path, each.from),
    to: toAbsolutePath(path, each.to),
  }));
  if (from.connectionId === connectionId) return { paths };

  const toEnd = ({ profileId, target }: MoveEnd): MoveEnd => ({ profileId, ...(target && { target }) });
  return { paths, ends: { from: toEnd(findEnd(from.connectionId)), to: toEnd(findEnd(connectionId)) } };
}
