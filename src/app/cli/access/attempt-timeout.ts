/** Divides the time that a command waits for a session among the servers of its connect string. */

import { getConnectTimeoutMs } from '../../../core/client/session-timing.ts';

/**
 * Returns the time limit for one connection attempt. A paused server accepts connections but never replies. Without
 * this limit, it could use up all of `waitMs` before another server is tried. The limit is never longer than the
 * client's default.
 */
export function computeAttemptTimeoutMs(servers: readonly unknown[], waitMs: number, sessionTimeoutMs: number): number {
  return getConnectTimeoutMs(
    { connectTimeoutMs: null, sessionTimeoutMs: Math.min(waitMs, sessionTimeoutMs), servers },
    0,
  );
}
