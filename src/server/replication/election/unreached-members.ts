/**
 * Warns about members that have been unreachable for some time, for example because of a wrong `server.N` line, a
 * firewall or a stopped machine. The delay keeps staggered starts and restarts from filling the log.
 */

import type { Logger } from '../../../core/base/logger.ts';

const WARN_AFTER_MS = 10_000;
const AGAIN_AFTER_MS = 60_000;
/** Members do not connect while there is a leader, so a failure after this long a gap is unrelated to earlier ones. */
const FORGET_AFTER_MS = 150_000;

interface Trouble {
  readonly sinceMs: number;
  lastMs: number;
  warnedMs: number | null;
}

export class UnreachedMembers {
  readonly #logger: Logger;
  readonly #troubles = new Map<bigint, Trouble>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /**
   * Records a failed attempt to connect to a member.
   *
   * @param reason A readable message that includes the address.
   * @param nowMs The current monotonic time.
   */
  failed(sid: bigint, reason: string, nowMs: number): void {
    const before = this.#troubles.get(sid);
    const trouble =
      before === undefined || nowMs - before.lastMs > FORGET_AFTER_MS
        ? { sinceMs: nowMs, lastMs: nowMs, warnedMs: null }
        : before;
    trouble.lastMs = nowMs;
    this.#troubles.set(sid, trouble);
    if (
      nowMs - trouble.sinceMs < WARN_AFTER_MS ||
      (trouble.warnedMs !== null && nowMs - trouble.warnedMs < AGAIN_AFTER_MS)
    )
      return;
    trouble.warnedMs = nowMs;
    this.#logger.log('warn', 'a member cannot be called for elections', {
      sid,
      reason,
      seconds: Math.round((nowMs - trouble.sinceMs) / 1000),
    });
  }

  /** Clears the member's failures, because a connection to it has been established. */
  reached(sid: bigint): void {
    this.#troubles.delete(sid);
  }
}
