/** Describes a job in the prompt before quitting, and in the event feed of each connection that the job used. */

import { prefixMessage, toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { getTransferJobKind, countWrittenNodes, type TransferJob } from '../contract/jobs.ts';
import type { EventFeedEntryInput } from '../../connections/service/watches/activity-feed.ts';
import { getJobConnectionIds } from './job-work.ts';

/** Returns the path of the znode or file that a job works on, escaped for display. */
export function formatJobSubject({ work }: TransferJob): string {
  if (work.kind !== 'compare') return formatZnodePath(work.path);
  return formatZnodePath(work.a.kind === 'live' ? work.a.path : work.a.file);
}

export const describeJob = (job: TransferJob): MessageText =>
  prefixMessage(jobMessages[getTransferJobKind(job.work)](), formatJobSubject(job));

/**
 * Returns one event feed entry for each connection that a job used. The entry summarizes the job's requests. Its kind
 * is `write` if the job changed znodes on that connection.
 */
export function createEventFeedEntriesForJob(job: TransferJob): [connectionId: string, entry: EventFeedEntryInput][] {
  const { work, dryRun } = job;
  const { from, to } = getJobConnectionIds(work);
  const kind = getTransferJobKind(work);
  const path = 'path' in work ? work.path : '/';
  const wrote = !dryRun && work.kind !== 'compare' && countWrittenNodes(job) > 0;
  const label = dryRun ? jobMessages.preview({ kind: jobMessages[kind]() }) : jobMessages[kind]();
  const detailFields = (n: number) =>
    toTextFields(
      'detail',
      jobMessages.summary({ kind: label, n, requests: job.requests, state: jobMessages[job.state]() }),
    );
  const write = (type: string, at: string): EventFeedEntryInput => ({
    kind: 'write',
    type,
    path: at,
    ...detailFields(countWrittenNodes(job)),
  });
  const isComplete = work.kind !== 'deleteMatches' && job.state === 'done' && job.counts.leave + job.counts.fail === 0;
  return [...new Set([from, to])]
    .filter((id) => id !== null)
    .map((id) => {
      if (wrote && id === to)
        return [
          id,
          write(kind === 'delete' && !isComplete ? 'deleteBelow' : kind === 'setAcl' ? 'setACL' : kind, path),
        ];
      if (wrote && work.kind === 'move' && job.counts.remove > 0) return [id, write(kind, work.from.path)];
      return [id, { kind: 'session', type: 'transfer', path, ...detailFields(job.nodes) }];
    });
}
