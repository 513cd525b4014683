/** Opens the History operation in which a job records what it overwrites or deletes. */

import { kindOfWork, type TransferWork } from '../../contract/jobs.ts';
import { topOf } from '../../../core/model/zpath.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { Journal, OpenOperation } from '../history/journal.ts';
import { mapProfileIds } from './job-connections.ts';
import { splitOperation } from './split-operation.ts';

/** @returns null for a job that does not write to an ensemble. */
export async function beginJournalOperation(
  { connections, journal }: { readonly connections: ConnectionsService; readonly journal: Journal },
  work: TransferWork,
): Promise<OpenOperation | null> {
  if (work.kind === 'export' || work.kind === 'compare') return null;
  const begin = ({
    connectionId,
    path,
  }: {
    readonly connectionId: string;
    readonly path: string;
  }): Promise<OpenOperation> => {
    const { profile } = connections.get(connectionId);
    const what =
      work.kind === 'delete' ? { kind: 'delete' as const } : { kind: 'transfer' as const, job: kindOfWork(work) };
    return journal.begin({ ensemble: profile.name, profileId: profile.id, ...what, path });
  };
  if (work.kind !== 'move') return begin(work);
  const profiles = new Set(Object.values(mapProfileIds(connections, work)));
  if (profiles.size === 1) return begin({ ...work, path: topOf([work.from.path, work.path]) });
  return splitOperation(await begin(work.from), await begin(work));
}
