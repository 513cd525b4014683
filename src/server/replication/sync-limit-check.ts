/**
 * Measures how long a server has been lagging behind the proposals (LearnerHandler.SyncLimitCheck). It tracks one
 * target zxid at a time, and picks the next one when the server reaches it.
 */

export class SyncLimitCheck {
  #target: { readonly zxid: bigint; readonly sinceMs: number } | null = null;

  /**
   * Returns how long the server has been waiting to log the target zxid, or 0 if it is keeping up.
   *
   * @param loggedZxid The last zxid that the server has on disk.
   * @param proposedZxid The last zxid that the server was sent. It becomes the next target.
   */
  measureLagMs(loggedZxid: bigint, proposedZxid: bigint, nowMs: number): number {
    if (this.#target !== null && loggedZxid < this.#target.zxid) return nowMs - this.#target.sinceMs;
    this.#target = loggedZxid < proposedZxid ? { zxid: proposedZxid, sinceMs: nowMs } : null;
    return 0;
  }
}
