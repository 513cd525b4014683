/**
 * What is shown of a job that was just started: nothing but a message when it is soon done and nothing was left, else the
 * page of jobs. Whoever copies six nodes stays where they are.
 */

import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { nodesWritten, useTransfersStore, type TransferJob } from '../../stores/jobs.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import { kindOfJob } from './job-words.ts';
import { useDownload } from './use-download.ts';

const SOON_MS = 2_000;

/** @returns waits until it is known which of both, and shows it */
export function useJobEnd(): (job: TransferJob) => Promise<void> {
  const { t, count } = useText();
  const activity = useActivityStore();
  const toasts = useToastsStore();
  const transfers = useTransfersStore();
  const download = useDownload();
  const workbench = useWorkbenchStore();
  /** What is said of a connection stands over that one only: of another one it is for everybody. */
  const isShown = (connectionId: string): boolean => !activity.shown && workbench.shownId === connectionId;

  return async ({ jobId, nodesPerSecondMax }) => {
    const late = new Promise<null>((resolve) => {
      setTimeout(() => resolve(null), SOON_MS);
    });
    // Who asked for a slow one wants to see it.
    const job = nodesPerSecondMax === null ? await Promise.race([transfers.ended(jobId), late]) : null;
    const show = (): void => activity.showJob(jobId);
    // Who opens the page of jobs next finds this one.
    activity.jobId = jobId;
    // That an export takes no ephemeral nodes was asked for.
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
