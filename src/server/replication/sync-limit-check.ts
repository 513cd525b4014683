/**
 * Measures how long a server has been lagging behind the leader's proposals (LearnerHandler.SyncLimitCheck). It
 * remembers one proposed zxid and measures the time until the server has logged that zxid. Then it continues with the
 * newest proposed zxid.
 */

export class SyncLimitCheck {
  #target: { readonly zxid: bigint; readonly sinceMs: number } | null = null;

  /**
   * Returns how long the server has been waiting to log the zxid that is being tracked, or 0 if the server is keeping
   * up.
   *
   * @param loggedZxid The last zxid that the server has on disk.
   * @param proposedZxid The last zxid that was sent to the server. It is tracked next, once the server has logged the
   *   currently tracked zxid.
   */
  measureLagMs(loggedZxid: bigint, proposedZxid: bigint, nowMs: number): number {
    if (this.#target !== null && loggedZxid < this.#target.zxid) return nowMs - this.#target.sinceMs;
    this.#target = loggedZxid < proposedZxid ? { zxid: proposedZxid, sinceMs: nowMs } : null;
    return 0;
  }
}
