/**
 * Shows job progress in the taskbar, and a notification when a job ends while the window is not focused. It also
 * prevents the machine from sleeping while jobs run.
 */

import { Notification, powerSaveBlocker, type BrowserWindow } from 'electron';
import { keepsAwake, newlyEnded, placeOf, progressOf, type Jobs } from './jobs.ts';
import type { Texts } from './texts.ts';

export interface JobSignsOptions {
  readonly texts: () => Texts;
  /** Called when the user clicks the notification of a job. */
  readonly onChosen: (jobId: string) => void;
}

/** @returns A listener that must be called whenever the jobs change. */
export function showJobSigns(
  window: BrowserWindow,
  { texts, onChosen }: JobSignsOptions,
): (now: Jobs, before: Jobs) => void {
  let blocker: number | null = null;
  let shown = -1;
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
    notification.on('click', () => onChosen(jobId));
    notification.on('close', () => notifications.delete(notification));
    notification.show();
  };
  return (now, before) => {
    stayAwake(keepsAwake(now));
    if (window.isDestroyed()) return;
    const progress = progressOf(now);
    if (progress !== shown) window.setProgressBar(progress);
    shown = progress;
    if (window.isFocused() || !Notification.isSupported()) return;
    for (const job of newlyEnded(now, before))
      notify(job.jobId, job.state === 'done' ? texts().jobDone : texts().jobStopped, placeOf(job));
  };
}
