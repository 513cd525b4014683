/**
 * The lock and leader election recipes. Their znodes are compatible with Curator's InterProcessMutex and LeaderLatch,
 * so Curator clients can share the same lock or election.
 */

import { Place, type Held, type PlaceOptions } from './place.ts';
import type { Parts } from './steady.ts';

/** Joins the wait queue of a lock or election without waiting, for callers that want to track their position. */
export function joinLine(
  parts: Parts,
  path: string,
  what: 'lock' | 'election',
  options: PlaceOptions = {},
): Promise<Place> {
  return Place.take(parts, path, what === 'lock' ? 'lock-' : 'latch-', options);
}

/**
 * Acquires a fair lock: contenders get it in the order in which they asked.
 *
 * @param path The path of the lock. It is created if it does not exist.
 * @throws CancelledError if the signal is cancelled. The lock is not held in that case.
 */
export async function takeLock(parts: Parts, path: string, options: PlaceOptions = {}): Promise<Held> {
  const place = await joinLine(parts, path, 'lock', options);
  await place.first(options.signal);
  return place;
}

export interface Candidate extends Held {
  /**
   * Resolves when this candidate becomes the leader.
   *
   * @throws UsageError PlaceLost if the candidate's znode is gone.
   * @throws CancelledError if the signal is cancelled, which also withdraws the candidate.
   */
  leads(options?: Pick<PlaceOptions, 'signal'>): Promise<void>;
  /** Returns the number of candidates that are ahead of this one. */
  ahead(options?: Pick<PlaceOptions, 'signal'>): Promise<number>;
}

/** Joins a leader election. On the result, `hold` is the state of the candidacy, and `release` withdraws it. */
export async function standForElection(parts: Parts, path: string, options: PlaceOptions = {}): Promise<Candidate> {
  const place = await joinLine(parts, path, 'election', options);
  return {
    path: place.path,
    fence: place.fence,
    get hold() {
      return place.hold;
    },
    onChange: (listener) => place.onChange(listener),
    release: () => place.release(),
    leads: ({ signal } = {}) => place.first(signal),
    ahead: ({ signal } = {}) => place.ahead(signal),
  };
}
