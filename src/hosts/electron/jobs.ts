/** Derives the job information that the operating system shows: overall progress, and which jobs have finished. */

import { visible } from '../../core/model/visible-text.ts';
import type { TransferJob } from '../../app/contract/jobs.ts';

export type Jobs = ReadonlyMap<string, TransferJob>;

/** Shorter jobs get no notification, because the user is unlikely to have switched away. */
const LONG_MS = 10_000;

/** Whether a job is running, paused or waiting. Previews do not count, because they belong to their dialog. */
const isUnderWay = ({ state, dryRun }: TransferJob): boolean =>
  !dryRun && (state === 'running' || state === 'paused' || state === 'waiting');

export const underWay = (jobs: Jobs): readonly TransferJob[] => [...jobs.values()].filter(isUnderWay);

/** Whether the machine must stay awake. Paused jobs do not count, because sleep cannot interrupt them. */
export const keepsAwake = (jobs: Jobs): boolean => underWay(jobs).some(({ state }) => state !== 'paused');

/**
 * Returns the combined progress of the active jobs for the taskbar, from 0 to 1. Returns -1 if there are no jobs, and 2
 * (indeterminate) if a job's total is unknown.
 */
export function progressOf(jobs: Jobs): number {
  const all = underWay(jobs);
  if (all.length === 0) return -1;
  if (all.some(({ nodesTotal }) => nodesTotal === null || nodesTotal === 0)) return 2;
  const total = all.reduce((sum, { nodesTotal }) => sum + (nodesTotal ?? 0), 0);
  return Math.min(1, all.reduce((sum, { nodes }) => sum + nodes, 0) / total);
}

/** Returns the long-running jobs that have finished or stopped since `previous`. Cancelled jobs are excluded. */
export const newlyEnded = (now: Jobs, before: Jobs): readonly TransferJob[] =>
  underWay(before).flatMap(({ jobId }) => {
    const job = now.get(jobId);
    return job !== undefined && (job.state === 'done' || job.state === 'stopped') && job.elapsedMs >= LONG_MS
      ? [job]
      : [];
  });

/** Returns the path of the znode or file that a job works on, escaped for display. */
export function placeOf({ work }: TransferJob): string {
  if (work.kind !== 'compare') return visible(work.path);
  return visible(work.a.kind === 'live' ? work.a.path : work.a.file);
}
