/**
 * The lock and leader election recipes. Their znodes are compatible with Curator's InterProcessMutex and LeaderLatch,
 * so Curator clients can share the same lock or election.
 */

import { LockContender, type Lock, type LockOptions } from './lock-contender.ts';
import type { RecipeDeps } from './retry.ts';

/** Joins the wait queue of a lock or election without waiting, for callers that want to track their position. */
export function joinWaitQueue(
  deps: RecipeDeps,
  path: string,
  recipe: 'lock' | 'election',
  options: LockOptions = {},
): Promise<LockContender> {
  return LockContender.join(deps, path, recipe === 'lock' ? 'lock-' : 'latch-', options);
}

/**
 * Acquires a fair lock: contenders get it in the order in which they asked.
 *
 * @param path The path of the lock. It is created if it does not exist.
 * @throws CancelledError if the signal is cancelled. The lock is not held in that case.
 */
export async function acquireLock(deps: RecipeDeps, path: string, options: LockOptions = {}): Promise<Lock> {
  const contender = await joinWaitQueue(deps, path, 'lock', options);
  await contender.first(options.signal);
  return contender;
}

export interface ElectionCandidate extends Lock {
  /**
   * Resolves when this candidate becomes the leader.
   *
   * @throws UsageError PlaceLost if the candidate's znode is gone.
   * @throws CancelledError if the signal is cancelled, which also withdraws the candidate.
   */
  awaitLeadership(options?: Pick<LockOptions, 'signal'>): Promise<void>;
  /** Returns the number of candidates that are ahead of this one. */
  position(options?: Pick<LockOptions, 'signal'>): Promise<number>;
}

/**
 * Joins a leader election and returns the candidate. Its `state` property shows whether the candidacy is still valid,
 * and `release()` withdraws from the election.
 */
export async function joinElection(
  deps: RecipeDeps,
  path: string,
  options: LockOptions = {},
): Promise<ElectionCandidate> {
  const contender = await joinWaitQueue(deps, path, 'election', options);
  return {
    path: contender.path,
    fencingToken: contender.fencingToken,
    get state() {
      return contender.state;
    },
    onStateChange: (listener) => contender.onStateChange(listener),
    release: () => contender.release(),
    awaitLeadership: ({ signal } = {}) => contender.first(signal),
    position: ({ signal } = {}) => contender.ahead(signal),
  };
}
