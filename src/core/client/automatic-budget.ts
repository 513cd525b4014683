/**
 * The bytes that a connection may exchange without the user's request. One token bucket is the hard limit. Work that
 * repeats is also paced to a share of the bucket's rate, so that one busy znode cannot make the rest of the window stale.
 */

import type { Clock } from '../base/clock.ts';
import { AUTOMATIC_BURST_BYTES, AUTOMATIC_BYTES_PER_MINUTE, type AutomaticPurpose } from '../model/read-cost.ts';

/** A minute can begin with a full bucket. */
const BYTES_PER_MS = (AUTOMATIC_BYTES_PER_MINUTE - AUTOMATIC_BURST_BYTES) / 60_000;
/** Repeated work may be this far ahead of its share, so that a few quick changes are shown at once. */
const SHARE_BURST_MS = 5_000;
/** This weight is never given out, so that the bucket refills however much work repeats. */
const SPARE_WEIGHT = 1;

/** `floorBytes` must remain in the bucket for the more important purposes. `weight` decides the share. */
const PRIORITIES: Readonly<Record<AutomaticPurpose, { readonly floorBytes: number; readonly weight: number }>> = {
  openZnode: { floorBytes: 0, weight: 4 },
  status: { floorBytes: 50_000, weight: 2 },
  poll: { floorBytes: 50_000, weight: 2 },
  reread: { floorBytes: 100_000, weight: 2 },
  detection: { floorBytes: 200_000, weight: 2 },
  report: { floorBytes: 300_000, weight: 2 },
  readAhead: { floorBytes: 300_000, weight: 1 },
  // A walk could empty the bucket within a second, so it leaves room for the largest value of an open znode.
  names: { floorBytes: 1_100_000, weight: 1 },
};

export class AutomaticBudget {
  readonly #clock: Clock;
  /** The consumers that are ahead of their share, with the time at which each has paid for its bytes. */
  readonly #shares = new Map<object, { readonly weight: number; readonly paidAtMs: number }>();
  /** Negative after a reply that was larger than expected. */
  #bytes = AUTOMATIC_BURST_BYTES;
  #refilledAtMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  getAvailableBytes(purpose: AutomaticPurpose): number {
    return this.#refill() - PRIORITIES[purpose].floorBytes;
  }

  /** Returns when the bucket will hold `bytes` for the purpose, or Infinity if it never can. */
  getRefillMs(purpose: AutomaticPurpose, bytes: number): number {
    if (bytes > AUTOMATIC_BURST_BYTES - PRIORITIES[purpose].floorBytes) return Infinity;
    return Math.max(0, Math.ceil((bytes - this.getAvailableBytes(purpose)) / BYTES_PER_MS));
  }

  /** Returns when a consumer is within its share again. */
  getShareWaitMs(consumer: object): number {
    const paidAtMs = this.#shares.get(consumer)?.paidAtMs ?? -Infinity;
    return Math.max(0, Math.ceil(paidAtMs - SHARE_BURST_MS - this.#clock.monotonicMs()));
  }

  spend(consumer: object, purpose: AutomaticPurpose, bytes: number): void {
    this.#bytes = this.#refill() - bytes;
    const nowMs = this.#refilledAtMs;
    const { weight } = PRIORITIES[purpose];
    let totalWeight = SPARE_WEIGHT + weight;
    for (const [other, share] of this.#shares) {
      if (share.paidAtMs <= nowMs) this.#shares.delete(other);
      // A consumer that is well within its share leaves the rest to the others.
      else if (other !== consumer && share.paidAtMs > nowMs + SHARE_BURST_MS / 2) totalWeight += share.weight;
    }
    const costMs = (bytes / BYTES_PER_MS) * (totalWeight / weight);
    this.#shares.set(consumer, { weight, paidAtMs: (this.#shares.get(consumer)?.paidAtMs ?? nowMs) + costMs });
  }

  #refill(): number {
    const nowMs = this.#clock.monotonicMs();
    this.#bytes = Math.min(AUTOMATIC_BURST_BYTES, this.#bytes + (nowMs - this.#refilledAtMs) * BYTES_PER_MS);
    this.#refilledAtMs = nowMs;
    return this.#bytes;
  }
}
