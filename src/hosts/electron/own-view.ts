/** Lets the main process observe the app's settings and jobs through the same contract that the renderer uses. */

import { DEFAULT_SETTINGS, type Settings } from '../../app/contract/app.ts';
import type { TransferJob } from '../../app/contract/jobs.ts';
import type { CallDoor } from '../../app/node/view-session.ts';
import type { Jobs } from './jobs.ts';

/** Calls the listener with the current settings, and again whenever they change. */
export async function followSettings(door: CallDoor, tell: (settings: Settings) => void): Promise<void> {
  door.onEvent((name, payload) => {
    if (name === 'settings.changed') tell(payload as Settings);
  });
  const outcome = await door.call('settings', 'settings.get', {});
  tell(outcome.ok ? (outcome.value as Settings) : DEFAULT_SETTINGS);
}

/**
 * Tracks the app's jobs. Call this before a renderer can start a job. Jobs from earlier runs have already ended and are
 * not loaded.
 *
 * @param listener Receives the current and the previous jobs after each change.
 * @returns A function that returns the current jobs.
 */
export function followJobs(door: CallDoor, tell: (now: Jobs, before: Jobs) => void): () => Jobs {
  let jobs: Jobs = new Map();
  const move = (next: Jobs): void => {
    const before = jobs;
    jobs = next;
    tell(next, before);
  };
  door.onEvent((name, payload) => {
    const { jobId } = payload as TransferJob;
    if (name === 'jobs.changed') move(new Map(jobs).set(jobId, payload as TransferJob));
    else if (name === 'jobs.forgotten') move(new Map([...jobs].filter(([id]) => id !== jobId)));
  });
  return () => jobs;
}
