/** What the system is told of jobs on many nodes: how far they are, and which ended. Pure. */

import { visible } from '../../core/model/visible-text.ts';
import type { TransferJob } from '../../app/contract/jobs.ts';

export type Jobs = ReadonlyMap<string, TransferJob>;

/** Nobody has gone away from a job that took less. */
const LONG_MS = 10_000;

/** Whether it does something, or waits to: its end would be missed. A preview is part of its dialog. */
const isUnderWay = ({ state, dryRun }: TransferJob): boolean =>
  !dryRun && (state === 'running' || state === 'paused' || state === 'waiting');

export const underWay = (jobs: Jobs): readonly TransferJob[] => [...jobs.values()].filter(isUnderWay);

/** Whether the machine should stay awake: a paused job does nothing that sleep could break off. */
export const keepsAwake = (jobs: Jobs): boolean => underWay(jobs).some(({ state }) => state !== 'paused');

/** How far all are together, from 0 to 1, as a taskbar shows it: -1 for no job, 2 where one does not know its end. */
export function progressOf(jobs: Jobs): number {
  const all = underWay(jobs);
  if (all.length === 0) return -1;
  if (all.some(({ nodesTotal }) => nodesTotal === null || nodesTotal === 0)) return 2;
  const total = all.reduce((sum, { nodesTotal }) => sum + (nodesTotal ?? 0), 0);
  return Math.min(1, all.reduce((sum, { nodes }) => sum + nodes, 0) / total);
}

/** Long ones that have come to an end since, by themselves. */
export const newlyEnded = (now: Jobs, before: Jobs): readonly TransferJob[] =>
  underWay(before).flatMap(({ jobId }) => {
    const job = now.get(jobId);
    return job !== undefined && (job.state === 'done' || job.state === 'stopped') && job.elapsedMs >= LONG_MS
      ? [job]
      : [];
  });

/** The node that a job works on. */
export function placeOf({ work }: TransferJob): string {
  if (work.kind !== 'compare') return visible(work.path);
  return visible(work.a.kind === 'live' ? work.a.path : work.a.file);
}
