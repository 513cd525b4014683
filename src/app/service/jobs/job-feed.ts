/** Builds the feed entries that report a finished job to its connections. */

import { kindOfWork, nodesWritten, type TransferJob } from '../../contract/jobs.ts';
import type { NewEntry } from '../connections/feed.ts';
import { connectionsOf } from './works.ts';

/**
 * Returns one summary entry for each connection of a job, so that the feed accounts for all of the app's requests. The
 * entry is a write if the job changed znodes on that connection.
 */
export function feedEntriesOf(job: TransferJob): [connectionId: string, entry: NewEntry][] {
  const { work, dryRun } = job;
  const { from, to } = connectionsOf(work);
  const kind = kindOfWork(work);
  const path = 'path' in work ? work.path : '/';
  const wrote = !dryRun && work.kind !== 'compare' && nodesWritten(job) > 0;
  const detail = (nodes: number): string =>
    `${kind}${dryRun ? ' (preview)' : ''}: ${nodes} nodes, ${job.requests} requests, ${job.state}`;
  const write = (type: string, at: string): NewEntry => ({
    kind: 'write',
    type,
    path: at,
    detail: detail(nodesWritten(job)),
  });
  const isWhole = job.state === 'done' && job.counts.leave + job.counts.fail === 0;
  return [...new Set([from, to])]
    .filter((id) => id !== null)
    .map((id) => {
      if (wrote && id === to)
        return [id, write(kind === 'delete' && !isWhole ? 'deleteBelow' : kind === 'setAcl' ? 'setACL' : kind, path)];
      if (wrote && work.kind === 'move' && job.counts.remove > 0) return [id, write(kind, work.from.path)];
      return [id, { kind: 'session', type: 'transfer', path, detail: detail(job.nodes) }];
    });
}
