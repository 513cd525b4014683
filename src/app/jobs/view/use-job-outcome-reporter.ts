/**
 * Reports the outcome of a job that has just started. A job that finishes quickly and skips nothing only shows a toast,
 * so the user stays in the current view. Any other job opens its tab, unless that would interrupt the user’s typing.
 */

import { splitLowerCounters } from '#core/model/sequence-counters.ts';
import type { HazardKind } from '#core/model/hazards.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityStore } from './stores/activity.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { countWrittenNodes, useJobsStore, type TransferJob, isJobActive } from './stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { describeConsistency } from './consistency-text.ts';
import { countUnselected, getJobKind, getJobRootZnode } from './job-display.ts';
import { useExportDownload } from './use-export-download.ts';
import { isInTextField } from '../../workbench/view/editor-focus.ts';

const QUICK_JOB_TIMEOUT_MS = 2_000;
const WARNINGS_NEEDING_ATTENTION: readonly HazardKind[] = [
  'temporaryAcl',
  'aclNotSaved',
  'unmatchedExclusion',
  'readOnlyServer',
  'pathNotKept',
  'quotedAsText',
  'secretsMayRemain',
  'placeholders',
];

/** Waits briefly for a job to end. The user expects a rate-limited job to be slow, so it is returned immediately. */
export async function waitForQuickJob(job: TransferJob): Promise<TransferJob> {
  if (job.nodesPerSecondMax !== null) return job;
  const timeout = new Promise<undefined>((resolve) => {
    setTimeout(() => resolve(undefined), QUICK_JOB_TIMEOUT_MS);
  });
  return (await Promise.race([useJobsStore().waitForEnd(job.jobId), timeout])) ?? job;
}

/** No preview can foresee that a quota stops a counter of a move. After an undo, creates may be about to fail. */
function losesCounters({ work, counters }: TransferJob): boolean {
  if (counters === undefined) return false;
  if (work.kind === 'undo') return counters.colliding !== undefined;

  const keepsThem = work.kind === 'move' && work.keepCounters !== false;
  return keepsThem && splitLowerCounters(counters).lost.count + counters.unknown > 0;
}

/** An export skips ephemeral znodes as the user requested, so they do not count as a problem. */
function countExpectedSkips({ work, leftOut }: TransferJob): number {
  return work.kind === 'export' ? (leftOut['ephemeral'] ?? 0) : 0;
}

/** Whether the job is still running, or has a result that a toast cannot sum up. */
function needsAttention(job: TransferJob): boolean {
  if (job.state !== 'done') return true;
  if (job.counts.leave + job.counts.fail > countExpectedSkips(job)) return true;
  if (job.warnings?.some(({ kind }) => WARNINGS_NEEDING_ATTENTION.includes(kind)) === true) return true;
  if (losesCounters(job)) return true;
  // A copy of selected differences is not meant to show the whole source.
  if (job.mayMixStates && countUnselected(job) === 0) return true;

  const { deleted, gitIgnored, lineEndings } = job.localFiles ?? {};
  return deleted !== undefined || gitIgnored !== undefined || lineEndings !== undefined;
}

function listCountersNotRestored({ work, counters }: TransferJob): string[] {
  if (work.kind !== 'undo' || counters === undefined) return [];
  const { count, examples } = splitLowerCounters(counters).lost;
  if (count === 0) return [];

  const paths = formatWarningPaths({ count, paths: examples.map(({ path }) => path) });
  return [useText().t('jobs.counters.lower', { paths })];
}

/** Says in a lasting notification that a job has not ended as intended. */
export function notifyOfJobProblem(job: TransferJob, description?: string): void {
  const { t } = useText();
  const text = t('jobs.job.needsAttention', {
    kind: t(`jobs.kinds.${getJobKind(job)}`),
    path: getJobRootZnode(job)?.path ?? '',
  });
  const action = { label: t('jobs.job.show'), run: () => useActivityStore().showJob(job.jobId) };
  useToastsStore().showSticky(
    description ?? text,
    action,
    undefined,
    job.failure ? 'error' : 'warning',
    job.failure ?? undefined,
  );
}

/** Returns a function that waits briefly for a job, unless `hasWaited`, and then shows a toast or the job's tab. */
export function useJobOutcomeReporter(): (job: TransferJob, hasWaited?: boolean) => Promise<void> {
  const { t, count } = useText();
  const activity = useActivityStore();
  const toasts = useToastsStore();
  const download = useExportDownload();
  const workbench = useWorkbenchStore();
  /**
   * Returns whether a connection is on screen. A toast that belongs to a connection is visible only while that
   * connection is on screen. So a job on a hidden connection needs a global toast.
   */
  const isShown = (connectionId: string): boolean => !activity.shown && workbench.shownId === connectionId;

  /** @param isLate Whether the job ended after the user had moved on, so that its tab must not open. */
  async function report(started: TransferJob, hasWaited = false, isLate = false): Promise<void> {
    if (started.work.kind === 'compare') return activity.showJob(started.jobId);

    const job = hasWaited ? started : await waitForQuickJob(started);
    if (job.work.kind === 'compare' || needsAttention(job)) showDetails(job, isLate);
    else showSuccess(job, job.work.connectionId);
  }

  /** Opens the job's tab. If that would interrupt the user, the job is reported once it has ended. */
  function showDetails(job: TransferJob, isLate: boolean): void {
    if (!isLate && !isInTextField()) activity.showJob(job.jobId);
    else if (isJobActive(job))
      void useJobsStore()
        .waitForEnd(job.jobId)
        .then((ended) => ended && report(ended, true, true));
    else if (job.state !== 'cancelled') notifyOfJobProblem(job);
  }

  function describeSuccess(job: TransferJob): string {
    const deletions = job.work.kind === 'write' ? job.counts.remove : 0;
    const writes = countWrittenNodes(job) - deletions;
    const skips = countExpectedSkips(job);
    const unselected = countUnselected(job);
    const trash = job.localFiles?.trash ?? null;

    return [
      ...(writes > 0 || deletions === 0 ? [count(`jobs.job.ended.${getJobKind(job)}`, writes)] : []),
      ...(deletions > 0 ? [count('jobs.job.ended.delete', deletions)] : []),
      ...(skips > 0 ? [t('jobs.job.leftOut', { list: count('jobs.leftOut.ephemeral', skips) })] : []),
      ...(unselected > 0 ? [t('jobs.job.leftOut', { list: count('jobs.leftOut.unselected', unselected) })] : []),
      ...listCountersNotRestored(job),
      ...(job.consistency === undefined ? [] : [describeConsistency(job.consistency)]),
      ...(trash === null ? [] : [t('jobs.localFiles.trash', { folder: trash })]),
    ].join(t('common.sentences'));
  }

  function showSuccess(job: TransferJob, connectionId: string): void {
    const message = describeSuccess(job);
    const action = download.isOffered(job)
      ? { label: t('jobs.job.download'), run: () => download.start(job) }
      : { label: t('jobs.job.show'), run: () => activity.showJob(job.jobId) };
    if (isShown(connectionId)) return toasts.show(message, 'success', action, connectionId);

    // A global toast has no connection badge, so its text names the connection.
    const name = job.work.kind === 'export' ? job.fromName : job.toName;
    toasts.show(
      name === null ? message : t('activity.onConnection', { name: translateDefaultLocalName(name), text: message }),
      'success',
      action,
    );
  }

  return report;
}
