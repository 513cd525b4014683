/**
 * Detects unresponsive learners, and decides whether the leader still has its quorum (Leader.lead,
 * LearnerHandler.synced).
 */

import type { LearnerConnectionId, QuorumRule } from '../messages.ts';
import { SyncLimitCheck } from '../sync-limit-check.ts';

export interface LearnerLivenessOptions {
  readonly tickMs: number;
  /** The time that a learner may take to synchronize, in ticks. */
  readonly initLimit: number;
  /** The time that a synchronized learner may be silent, in ticks. */
  readonly syncLimit: number;
}

interface LinkState {
  /**
   * The learner's id, or null for an observer. An observer never counts toward a quorum, even while it is being
   * promoted.
   */
  readonly sid: bigint | null;
  /** The monotonic time after which the learner counts as unresponsive. */
  deadlineMs: number;
  synced: boolean;
  /** The send times of the pings that have no reply yet, oldest first. */
  readonly pings: number[];
  /**
   * The last zxid that the learner has acknowledged. Its initial value is the last zxid proposed before the learner
   * finished synchronizing.
   */
  lastAckedZxid: bigint;
  readonly syncLimit: SyncLimitCheck;
  /**
   * The time at which the leader sent the latest ping that the learner replied to. Unless the learner disconnects, it
   * follows this leader for at least syncLimit ticks after this time.
   */
  lastConfirmedPingMs: number;
}

export class LearnerLivenessTracker {
  readonly #options: LearnerLivenessOptions;
  readonly #links = new Map<LearnerConnectionId, LinkState>();

  constructor(options: LearnerLivenessOptions) {
    this.#options = options;
  }

  /**
   * Starts tracking a learner, which has initLimit + syncLimit ticks to synchronize.
   *
   * @param sid The learner's id, or null for an observer.
   */
  add(link: LearnerConnectionId, sid: bigint | null, nowMs: number): void {
    const { tickMs, initLimit, syncLimit } = this.#options;
    this.#links.set(link, {
      sid,
      deadlineMs: nowMs + tickMs * (initLimit + syncLimit),
      synced: false,
      pings: [],
      lastAckedZxid: 0n,
      syncLimit: new SyncLimitCheck(),
      lastConfirmedPingMs: -Infinity,
    });
  }

  /**
   * Extends the deadline of a learner that is still receiving a snapshot, so that a large snapshot does not time out.
   * Apache's LearnerHandler also has no timeout for the whole transfer.
   */
  recordProgress(link: LearnerConnectionId, nowMs: number): void {
    const { tickMs, initLimit, syncLimit } = this.#options;
    const state = this.#links.get(link);
    if (state !== undefined && !state.synced) state.deadlineMs = nowMs + tickMs * (initLimit + syncLimit);
  }

  /**
   * Marks a learner as synchronized. From now on it must send a message every syncLimit ticks.
   *
   * @param zxid The last proposed zxid.
   */
  markSynced(link: LearnerConnectionId, zxid: bigint, nowMs: number): void {
    const state = this.#links.get(link);
    if (state === undefined) return;
    state.synced = true;
    state.lastAckedZxid = zxid;
    state.lastConfirmedPingMs = nowMs;
    this.recordActivity(link, nowMs);
  }

  /** Records that a ping was sent to a serving learner. */
  recordPingSent(link: LearnerConnectionId, nowMs: number): void {
    this.#links.get(link)?.pings.push(nowMs);
  }

  /** Records the reply to the learner's oldest unanswered ping. */
  recordPingReply(link: LearnerConnectionId): void {
    const state = this.#links.get(link);
    const sentMs = state?.pings.shift();
    if (state !== undefined && sentMs !== undefined) state.lastConfirmedPingMs = sentMs;
  }

  /** Records that the learner has logged this transaction. */
  recordAck(link: LearnerConnectionId, zxid: bigint): void {
    const state = this.#links.get(link);
    if (state !== undefined && zxid > state.lastAckedZxid) state.lastAckedZxid = zxid;
  }

  recordActivity(link: LearnerConnectionId, nowMs: number): void {
    const state = this.#links.get(link);
    if (state === undefined || !state.synced) return;
    state.deadlineMs = nowMs + this.#options.tickMs * this.#options.syncLimit;
  }

  remove(link: LearnerConnectionId): void {
    this.#links.delete(link);
  }

  /**
   * Returns the links of the learners that have been silent for too long or have fallen too far behind. A learner falls
   * behind if its disk stalls, or if its connection is so congested that ping replies arrive late. Such a learner must
   * be disconnected, or the leader's send queue for it would grow without limit.
   *
   * @param proposed The last proposed zxid, or 0 if the learners do not send acknowledgements.
   */
  findUnresponsive(proposed: bigint, nowMs: number): LearnerConnectionId[] {
    const limitMs = this.#options.tickMs * this.#options.syncLimit;
    return [...this.#links]
      .filter(([, { sid, synced, deadlineMs, pings, lastAckedZxid, syncLimit }]) => {
        const behindMs = sid !== null && synced ? syncLimit.measureLagMs(lastAckedZxid, proposed, nowMs) : 0;
        return nowMs > deadlineMs || behindMs > limitMs || nowMs - (pings[0] ?? nowMs) > limitMs;
      })
      .map(([link]) => link);
  }

  /** Returns whether this server and the live, synchronized learners form a quorum under every rule. */
  hasQuorum(self: bigint, rules: readonly QuorumRule[], nowMs: number): boolean {
    const present = new Set([self]);
    for (const { sid, synced, deadlineMs } of this.#links.values())
      if (sid !== null && synced && nowMs <= deadlineMs) present.add(sid);
    return rules.every((rule) => rule.hasQuorum(present));
  }

  /**
   * Returns whether this server is certainly still the leader, because a quorum has recently replied to its pings. A
   * learner abandons the leader only after syncLimit ticks without a message. So each reply gives the leader a lease of
   * syncLimit ticks. The lease starts when the ping was sent, because the reply may have been delayed.
   */
  hasQuorumLease(self: bigint, rules: readonly QuorumRule[], nowMs: number): boolean {
    const { tickMs, syncLimit } = this.#options;
    const confirmed = new Set([self]);
    for (const { sid, synced, lastConfirmedPingMs } of this.#links.values())
      if (sid !== null && synced && nowMs <= lastConfirmedPingMs + tickMs * syncLimit) confirmed.add(sid);
    return rules.every((rule) => rule.hasQuorum(confirmed));
  }
}
