/** Shows the running tasks outside the window, and prevents the machine from sleeping while they run. */

import { Notification, powerSaveBlocker, type BrowserWindow } from 'electron';
import type { TransferJob } from '../../app/jobs/contract/jobs.ts';
import { formatJobSubject } from '../../app/jobs/service/job-feed.ts';
import type { Task } from '../../app/shared/service/shell/tasks.ts';
import type { RendererWindowBridge } from '../../app/shared/service/shell/window-bridge.ts';
import type { Clock } from '../../core/base/clock.ts';
import { createThrottle } from '../../core/tasks/throttle.ts';
import type { MainProcessTexts } from './texts.ts';

/** The indicators follow the tasks with this delay, so that a short task does not make the taskbar flicker. */
const UPDATE_DELAY_MS = 500;
/** When a job ends, a notification is shown only if the job ran at least this long. */
const MIN_DURATION_TO_NOTIFY_MS = 10_000;
/** The special values of Electron's `setProgressBar`. */
const NO_PROGRESS = -1;
const INDETERMINATE_PROGRESS = 2;

function computeTaskbarProgress(tasks: readonly Task<unknown>[]): number {
  if (tasks.length === 0) return NO_PROGRESS;
  if (tasks.some(({ progress }) => progress === null)) return INDETERMINATE_PROGRESS;
  return tasks.reduce((sum, { progress }) => sum + (progress ?? 0), 0) / tasks.length;
}

/** Keeps the taskbar progress and the sleep blocker in step with the tasks. */
export function attachTaskIndicators(window: BrowserWindow, tasks: RendererWindowBridge['tasks'], clock: Clock): void {
  let blocker: number | null = null;
  let shownProgress = NO_PROGRESS;
  const update = createThrottle(clock, UPDATE_DELAY_MS, () => {
    const finite = tasks.list().filter(({ spec }) => spec.isContinuous !== true);
    if (finite.some(({ isPaused }) => !isPaused)) blocker ??= powerSaveBlocker.start('prevent-app-suspension');
    else if (blocker !== null) {
      powerSaveBlocker.stop(blocker);
      blocker = null;
    }
    const progress = computeTaskbarProgress(finite);
    if (progress !== shownProgress && !window.isDestroyed()) window.setProgressBar(progress);
    shownProgress = progress;
  });
  tasks.changed.on(() => update.requestLater());
}

/** Returns a listener for job changes, which shows a notification if a long job ends while the window is not focused. */
export function createJobNotifier(
  window: BrowserWindow,
  texts: () => MainProcessTexts,
  onClick: (jobId: string) => void,
): (job: TransferJob) => void {
  // Hold a reference to each notification. Otherwise it is garbage collected and its click event is lost.
  const notifications = new Set<Notification>();
  return (job) => {
    const { state, dryRun, elapsedMs } = job;
    if (dryRun || (state !== 'done' && state !== 'stopped') || elapsedMs < MIN_DURATION_TO_NOTIFY_MS) return;
    if (window.isDestroyed() || window.isFocused() || !Notification.isSupported()) return;
    const title = state === 'done' ? texts().jobDone : texts().jobStopped;
    const notification = new Notification({ title, body: formatJobSubject(job) });
    notifications.add(notification);
    notification.on('click', () => onClick(job.jobId));
    notification.on('close', () => notifications.delete(notification));
    // macOS refuses the notifications of an unsigned app. The window has the job's result, so draw attention to it.
    notification.on('failed', () => {
      notifications.delete(notification);
      if (!window.isDestroyed()) window.flashFrame(true);
    });
    notification.show();
  };
}
