/** Shows jobs outside of the window: in the taskbar, and as a notification where nobody looks. Keeps the machine awake for them. */

import { Notification, powerSaveBlocker, type BrowserWindow } from 'electron';
import { keepsAwake, newlyEnded, placeOf, progressOf, type Jobs } from './jobs.ts';
import type { Texts } from './texts.ts';

export interface JobSignsOptions {
  readonly texts: () => Texts;
  /** Somebody clicked on the notification of this job. */
  readonly onChosen: (jobId: string) => void;
}

/** @returns to be told of every change */
export function showJobSigns(
  window: BrowserWindow,
  { texts, onChosen }: JobSignsOptions,
): (now: Jobs, before: Jobs) => void {
  let blocker: number | null = null;
  let shown = -1;
  // One that is not held is collected, and its click comes to nothing.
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
