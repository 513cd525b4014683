/**
 * Adds up what a report costs before its requests are sent. Values wait for all stats of their level, so a report that
 * cannot complete spends only those stats.
 */

/** Counts the reads that are in flight, or their bytes. */
export class PendingAmount {
  value = 0;
  readonly #waiters: (() => void)[] = [];

  async holdDuring<T>(amount: number, work: () => Promise<T>): Promise<T> {
    this.value += amount;
    try {
      return await work();
    } finally {
      this.value -= amount;
      if (this.value === 0) for (const resolve of this.#waiters.splice(0)) resolve();
    }
  }

  waitForZero(): Promise<void> {
    return this.value === 0 ? Promise.resolve() : new Promise((resolve) => this.#waiters.push(resolve));
  }
}

export class ReportPrice {
  readonly maxBytes: number;
  readonly pendingStats = new PendingAmount();
  /** The size of the requests and replies that are known to be needed, whether or not they were sent. */
  bytes = 0;
  /** Like `bytes`, but with the room that the read policy requires for a list of long names. */
  neededBytes = 0;
  /** Whether the report was cut short. It then sends nothing more. */
  isExceeded = false;

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  add(bytes: number, reservedBytes = bytes): void {
    if (this.isExceeded) return;
    this.neededBytes = Math.max(this.neededBytes, this.bytes + reservedBytes);
    this.bytes += bytes;
  }

  /** Resolves when the level is priced, with whether it may be read. */
  async admit(): Promise<boolean> {
    if (this.maxBytes === Infinity) return true;
    await this.pendingStats.waitForZero();
    this.isExceeded ||= this.neededBytes > this.maxBytes;
    return !this.isExceeded;
  }
}
