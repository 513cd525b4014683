/** A lock, and an election. The nodes are those of Curator's InterProcessMutex and LeaderLatch: its clients stand in the same line. */

import { Place, type Held, type PlaceOptions } from './place.ts';
import type { Parts } from './steady.ts';

/** Joins the end of a line for a lock or an election, for those who want to see where they stand while they wait. */
export function joinLine(
  parts: Parts,
  path: string,
  what: 'lock' | 'election',
  options: PlaceOptions = {},
): Promise<Place> {
  return Place.take(parts, path, what === 'lock' ? 'lock-' : 'latch-', options);
}

/**
 * Takes a lock, after all who asked before.
 *
 * @param path of the lock; made where it is missing
 * @throws CancelledError when the signal came: nothing is held then
 */
export async function takeLock(parts: Parts, path: string, options: PlaceOptions = {}): Promise<Held> {
  const place = await joinLine(parts, path, 'lock', options);
  await place.first(options.signal);
  return place;
}

export interface Candidate extends Held {
  /** Resolves when it leads. @throws UsageError PlaceLost; CancelledError, after which it stands no more */
  leads(options?: Pick<PlaceOptions, 'signal'>): Promise<void>;
  /** How many would lead before it. */
  ahead(options?: Pick<PlaceOptions, 'signal'>): Promise<number>;
}

/** Stands for election. `hold` tells of the candidacy; `release` withdraws it. */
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
