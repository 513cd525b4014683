/**
 * Negotiates a new epoch between a leader and a quorum (Leader.getEpochToPropose, waitForEpochAck). The new epoch is
 * higher than every epoch that any member of that quorum has accepted.
 */

import type { QuorumRule } from '../messages.ts';

/** Describes how recent a server's history is. The epoch is compared first, then the last zxid. */
export interface StateSummary {
  readonly currentEpoch: number;
  readonly lastZxid: bigint;
}

/** Returns whether the history of `a` is more recent than that of `b` (StateSummary.isMoreRecentThan). */
export function hasMoreRecentHistory(a: StateSummary, b: StateSummary): boolean {
  return a.currentEpoch > b.currentEpoch || (a.currentEpoch === b.currentEpoch && a.lastZxid > b.lastZxid);
}

export class EpochAgreement {
  readonly #self: bigint;
  readonly #rule: QuorumRule;
  readonly #own: StateSummary;
  readonly #offered = new Set<bigint>();
  readonly #acked = new Set<bigint>();
  #highest = -1;
  #epoch: number | null = null;
  #agreed = false;

  constructor(self: bigint, rule: QuorumRule, own: StateSummary) {
    this.#self = self;
    this.#rule = rule;
    this.#own = own;
  }

  /** The new epoch, or null until a quorum that includes this server has connected. */
  get epoch(): number | null {
    return this.#epoch;
  }

  /** Whether a quorum has acknowledged the epoch. */
  get agreed(): boolean {
    return this.#agreed;
  }

  /**
   * Records the last epoch that a server has accepted. After the new epoch has been chosen, this method has no effect.
   * If a late server has accepted a higher epoch, that server will itself reject this leader.
   */
  offer(sid: bigint, acceptedEpoch: number): void {
    if (this.#epoch !== null) return;
    this.#highest = Math.max(this.#highest, acceptedEpoch);
    if (this.#rule.isVoter(sid)) this.#offered.add(sid);
    if (this.#offered.has(this.#self) && this.#rule.hasQuorum(this.#offered)) this.#epoch = this.#highest + 1;
  }

  /**
   * Returns whether a voter has already accepted a later epoch than this leader's epoch. Such a voter can never follow
   * this leader. Apache's leader continues without that voter. This server instead forces a new election, which leads
   * to a higher epoch.
   */
  isBehind(
    { sid, acceptedEpoch }: { readonly sid: bigint; readonly acceptedEpoch: number },
    rules: readonly QuorumRule[],
  ): boolean {
    return this.#epoch !== null && acceptedEpoch > this.#epoch && rules.some((rule) => rule.isVoter(sid));
  }

  /**
   * Records that a server has acknowledged the new epoch.
   *
   * @param summary The server's current epoch and last zxid. A currentEpoch of -1 means that the server had already
   *   accepted the new epoch earlier. Its ACK is then not counted.
   * @returns False if the server's history is more recent than the leader's. Such a server must not follow this leader.
   */
  ack(sid: bigint, summary: StateSummary): boolean {
    if (this.#agreed || summary.currentEpoch === -1) return true;
    if (hasMoreRecentHistory(summary, this.#own)) return false;
    if (this.#rule.isVoter(sid)) this.#acked.add(sid);
    this.#agreed = this.#acked.has(this.#self) && this.#rule.hasQuorum(this.#acked);
    return true;
  }
}
