/**
 * Shows job progress in the taskbar, and a notification when a job ends while the window is not focused. It also
 * prevents the machine from sleeping while jobs run.
 */

import { Notification, powerSaveBlocker, type BrowserWindow } from 'electron';
import {
  shouldPreventSleep,
  findFinishedLongJobs,
  formatJobZnodeOrFilePath,
  computeTaskbarProgress,
  type JobsById,
} from './job-status.ts';
import type { MainProcessTexts } from './texts.ts';

export interface JobIndicatorOptions {
  readonly texts: () => MainProcessTexts;
  /** Called when the user clicks the notification of a job. */
  readonly onNotificationClick: (jobId: string) => void;
}

/**
 * Creates the taskbar and notification indicators for jobs.
 *
 * @returns A listener that must be called whenever the jobs change.
 */
export function createTaskbarJobIndicators(
  window: BrowserWindow,
  { texts, onNotificationClick }: JobIndicatorOptions,
): (current: JobsById, previous: JobsById) => void {
  let blocker: number | null = null;
  let shownProgress = -1;
  // Hold a reference to each notification. Otherwise it is garbage collected and its click event is lost.
  const notifications = new Set<Notification>();

  const stayAwake = (wanted: boolean): void => {
    if (wanted && blocker === null) blocker = powerSaveBlocker.start('prevent-app-suspension');
    else if (!wanted && blocker !== null) {
      powerSaveBlocker.stop(blocker);
      blocker = null;
    }
  };
  const notify = (jobId: string, title: string, body: string): void => {
    const notification = new Notification({ title, body });
    notifications.add(notification);
    notification.on('click', () => onNotificationClick(jobId));
    notification.on('close', () => notifications.delete(notification));
    notification.show();
  };
  return (current, previous) => {
    stayAwake(shouldPreventSleep(current));
    if (window.isDestroyed()) return;
    const progress = computeTaskbarProgress(current);
    if (progress !== shownProgress) window.setProgressBar(progress);
    shownProgress = progress;
    if (window.isFocused() || !Notification.isSupported()) return;
    for (const job of findFinishedLongJobs(current, previous))
      notify(job.jobId, job.state === 'done' ? texts().jobDone : texts().jobStopped, formatJobZnodeOrFilePath(job));
  };
}
