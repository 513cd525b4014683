/** The main process as one more view: what it has to know of the app, by the same contract as the page. */

import { DEFAULT_SETTINGS, type Settings } from '../../app/contract/app.ts';
import type { TransferJob } from '../../app/contract/jobs.ts';
import type { CallDoor } from '../../app/node/view-session.ts';
import type { Jobs } from './jobs.ts';

/** Tells the settings now, and whenever they change. */
export async function followSettings(door: CallDoor, tell: (settings: Settings) => void): Promise<void> {
  door.onEvent((name, payload) => {
    if (name === 'settings.changed') tell(payload as Settings);
  });
  const outcome = await door.call('settings', 'settings.get', {});
  tell(outcome.ok ? (outcome.value as Settings) : DEFAULT_SETTINGS);
}

/**
 * Keeps the jobs on many nodes. To be called before a page can start one: those of earlier runs have ended.
 *
 * @param tell the jobs as they are now, and as they were before
 * @returns the jobs as they are now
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
