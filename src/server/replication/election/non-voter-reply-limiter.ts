/**
 * Limits election replies to non-voting servers. A voter replies to every message from a non-voter. If the non-voter is
 * LOOKING in a later round, it replies again, so two Apache servers exchange messages at full speed until a leader is
 * found. To prevent that loop, this server sends an identical reply at most once per notification interval.
 */

/** The maximum number of servers to remember. A limit is needed because a peer can claim any server id. */
const MAX_TRACKED_SERVERS = 64;

export class NonVoterReplyLimiter {
  readonly #intervalMs: number;
  readonly #last = new Map<bigint, { readonly fingerprint: string; readonly atMs: number }>();

  /** @param intervalMs The value of fastleader.minNotificationInterval. */
  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  /**
   * Returns whether to reply to the server now, and records the reply if so.
   *
   * @param fingerprint Identifies the contents of the notification and of the reply.
   */
  shouldReply(sid: bigint, fingerprint: string, nowMs: number): boolean {
    const last = this.#last.get(sid);
    if (last?.fingerprint === fingerprint && nowMs - last.atMs < this.#intervalMs) return false;
    if (last === undefined && this.#last.size >= MAX_TRACKED_SERVERS) this.#last.clear();
    this.#last.set(sid, { fingerprint, atMs: nowMs });
    return true;
  }
}
