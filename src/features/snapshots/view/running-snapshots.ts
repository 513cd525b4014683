/** Finds the snapshots that are being taken, for the toolbar and for the writes that would end up in them. */

import { shallowReactive } from 'vue';
import { isJobActive, useJobsStore, type TransferJob } from '#app/jobs/view/stores/jobs.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ZnodeCommandTarget } from '#app/shared/view/base/commands.ts';
import type { WriteScope } from '#app/shared/view/stores/write-guards.ts';
import { isInSubtree } from '#core/model/znode-path.ts';

export interface RunningSnapshot extends ZnodeCommandTarget {
  /** It is a promise until the backend has started the job, and rejects if that fails. */
  readonly jobId: string | Promise<string>;
  readonly job?: TransferJob;
}

/** The snapshots that the user has asked for, until their jobs have started. */
export const startingSnapshots = shallowReactive(new Set<RunningSnapshot>());

/** Returns the running snapshots that contain a part of `scope`. */
export function findRunningSnapshots(
  connectionId: string,
  { znodes = [], subtrees = [] }: WriteScope,
): RunningSnapshot[] {
  const running = useJobsStore().list.flatMap((job) =>
    job.work.kind === 'export' && job.work.isSnapshot && isJobActive(job) ? { ...job.work, jobId: job.jobId, job } : [],
  );
  return [...running, ...startingSnapshots].filter(
    ({ connectionId: id, path: root }) =>
      id === connectionId &&
      ([...znodes, ...subtrees].some((path) => isInSubtree(path, root)) ||
        subtrees.some((path) => isInSubtree(root, path))),
  );
}

export function describeProgress({ job }: RunningSnapshot): string {
  const { t, count } = useText();
  if (!job?.nodesTotal) return count('snapshots.progressUnknown', job?.nodes ?? 0);
  // The total is an estimate, and the job still has work after the last znode.
  return t('snapshots.progress', { percent: Math.min(99, Math.floor((100 * job.nodes) / job.nodesTotal)) });
}
