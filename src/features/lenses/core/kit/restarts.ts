/**
 * Defines grace periods. A routine restart of a product causes temporary symptoms, which are reported as a problem only
 * after the grace period.
 */

import { MS_PER_MINUTE } from '#core/base/units.ts';
import type { LensFinding } from '../../contract.ts';

/** The time allowed for a server to restart and for its replicas to catch up. */
export const RESTART_GRACE_MS = 5 * MS_PER_MINUTE;
/** The time allowed for an election, which normally takes a few seconds. */
export const ELECTION_GRACE_MS = MS_PER_MINUTE;

/**
 * Returns whether a symptom is younger than the grace period. Returns false if its age is unknown, so that an outage is
 * still reported for a file without timestamps.
 */
export const isWithinGracePeriod = (ageMs: number | null | undefined, graceMs: number): boolean =>
  ageMs != null && ageMs < graceMs;

/** The codes with which the lenses report a missing server or leader during its grace period. */
const RESTART_CODES = new Set([
  'brokerRestarting',
  'controllerElection',
  'electing',
  'instanceOffline',
  'leaderElection',
  'maybeRestarting',
  'nodeRestarting',
  'overseerElection',
  'restarting',
]);

/** Returns the first finding that may be a restart or an outage. It is only `info`, but rules out an all-clear. */
export const findPossibleRestart = (findings: readonly LensFinding[]): LensFinding | undefined =>
  findings.find(({ code }) => RESTART_CODES.has(code));
