/**
 * Limits the total size of the large requests that are in progress (the checkRequestSize methods of ZooKeeperServer).
 */

export class LargeRequestLimiter {
  readonly #thresholdBytes: number;
  readonly #maxTotalBytes: number;
  #bytes = 0;

  /**
   * @param thresholdBytes The size above which a request counts as large, or -1 if no request does.
   * @param maxTotalBytes The maximum total size of all large requests in progress.
   */
  constructor(thresholdBytes: number, maxTotalBytes: number) {
    this.#thresholdBytes = thresholdBytes;
    this.#maxTotalBytes = maxTotalBytes;
  }

  /**
   * Returns whether a request of this size can be accepted now. It is called as soon as the frame's length is known.
   */
  hasRoomFor(bytes: number): boolean {
    return !this.#isLarge(bytes) || this.#bytes + bytes <= this.#maxTotalBytes;
  }

  /**
   * Counts a received request against the limit until `release` is called. Returns false if it would exceed the limit.
   */
  tryAcquire(bytes: number): boolean {
    if (!this.hasRoomFor(bytes)) return false;
    if (this.#isLarge(bytes)) this.#bytes += bytes;
    return true;
  }

  /** Releases the bytes of a request that has finished or was dropped. */
  release(bytes: number): void {
    if (this.#isLarge(bytes)) this.#bytes -= bytes;
  }

  #isLarge(bytes: number): boolean {
    return this.#thresholdBytes !== -1 && bytes > this.#thresholdBytes;
  }
}
