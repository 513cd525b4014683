/**
 * Reports the outcome of a job that has just started. A job that finishes quickly and skips nothing only shows a toast,
 * so the user stays in the current view. Any other job opens the jobs page.
 */

import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { nodesWritten, useTransfersStore, type TransferJob } from '../../stores/jobs.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import { kindOfJob } from './job-words.ts';
import { useDownload } from './use-download.ts';

const SOON_MS = 2_000;

/** @returns A function that waits briefly for a job to end, and then shows either a toast or the jobs page. */
export function useJobEnd(): (job: TransferJob) => Promise<void> {
  const { t, count } = useText();
  const activity = useActivityStore();
  const toasts = useToastsStore();
  const transfers = useTransfersStore();
  const download = useDownload();
  const workbench = useWorkbenchStore();
  /**
   * A toast that is tied to a connection appears only while that connection is shown. For a hidden connection, the
   * toast must be global.
   */
  const isShown = (connectionId: string): boolean => !activity.shown && workbench.shownId === connectionId;

  return async ({ jobId, nodesPerSecondMax }) => {
    const late = new Promise<null>((resolve) => {
      setTimeout(() => resolve(null), SOON_MS);
    });
    // A rate-limited job opens the jobs page immediately, because the user expects it to be slow.
    const job = nodesPerSecondMax === null ? await Promise.race([transfers.ended(jobId), late]) : null;
    const show = (): void => activity.showJob(jobId);
    // Preselect this job for the next time that the jobs page opens.
    activity.jobId = jobId;
    // An export skips ephemeral znodes as the user requested, so they do not count as a problem.
    const meant = job?.work.kind === 'export' ? (job.leftOut['ephemeral'] ?? 0) : 0;
    if (job?.state !== 'done' || job.work.kind === 'compare' || job.counts.leave + job.counts.fail > meant)
      return show();
    if (job.warnings?.some(({ kind }) => kind === 'temporaryAcl') === true) return show();
    const leftOut = meant > 0 ? [t('jobs.job.leftOut', { list: count('jobs.leftOut.ephemeral', meant) })] : [];
    const says = [count(`jobs.job.ended.${kindOfJob(job)}`, nodesWritten(job)), ...leftOut].join(t('common.sentences'));
    const action = download.isOffered(job)
      ? { label: t('jobs.job.download'), run: () => download.take(job) }
      : { label: t('jobs.job.show'), run: show };
    toasts.say(says, 'success', action, isShown(job.work.connectionId) ? job.work.connectionId : undefined);
  };
}
