/** Describes the operations in the undo journal that record a job. */

import { getTransferJobKind, type TransferJobSpec } from '../contract/jobs.ts';
import { findCommonAncestor } from '#core/model/znode-path.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { NewHistoryOperationFields } from '../../history/service/journal.ts';

/** Returns one operation for each connection that the job writes to. The source of a move comes first. */
export function listJournalOperations(
  connections: ConnectionsService,
  work: TransferJobSpec,
  jobId: string,
): NewHistoryOperationFields[] {
  if (work.kind === 'export' || work.kind === 'compare') return [];
  const kindFields =
    work.kind === 'delete' || work.kind === 'deleteMatches'
      ? { kind: 'delete' as const }
      : { kind: 'transfer' as const, job: getTransferJobKind(work) };
  const describe = (connectionId: string, path: string) => ({
    ...connections.get(connectionId).origin,
    ...kindFields,
    path,
    jobId,
  });
  if (work.kind !== 'move') return [describe(work.connectionId, work.path)];
  if (work.from.connectionId === work.connectionId)
    return [describe(work.connectionId, findCommonAncestor([work.from.path, work.path]))];
  return [describe(work.from.connectionId, work.from.path), describe(work.connectionId, work.path)];
}
