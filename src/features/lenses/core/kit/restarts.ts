/** How long the side effects of a routine restart may last before a lens reports them as a problem. */

import { MINUTE_MS } from './phrases.ts';

/** The time allowed for a server to restart and for its replicas to catch up. */
export const RESTART_GRACE_MS = 5 * MINUTE_MS;
/** The time allowed for an election, which normally takes a few seconds. */
export const ELECTION_GRACE_MS = MINUTE_MS;

/**
 * Returns whether an age is less than the grace period. An unknown age gives false, so that a file without timestamps
 * cannot hide an outage.
 */
export const isWithinGracePeriod = (ageMs: number | null | undefined, graceMs: number): boolean =>
  ageMs != null && ageMs < graceMs;
