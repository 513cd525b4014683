/** The metrics that a leader reports through `mntr` and the AdminServer: learners, proposal sizes and uptime. */

import type { Clock } from '../../core/base/clock.ts';
import type { LeaderAdminStatus, ObserverConnectionStats, ProposalSizes } from '../admin/ensemble-view.ts';
import type { LeaderStateMachine } from '../replication/leader/leader.ts';
import type { LearnerConnectionId, QuorumRule } from '../replication/messages.ts';
import type { LearnerAcceptor } from './learner-acceptor.ts';

const NO_SIZES: ProposalSizes = { last: -1, min: -1, max: -1 };

export class LeaderMetrics {
  readonly #leader: LeaderStateMachine;
  readonly #handlers: LearnerAcceptor;
  readonly #clock: Clock;
  #sizes = NO_SIZES;
  #servingSinceMs = 0;

  constructor(leader: LeaderStateMachine, handlers: LearnerAcceptor, clock: Clock) {
    this.#leader = leader;
    this.#handlers = handlers;
    this.#clock = clock;
  }

  recordServingStart(): void {
    this.#servingSinceMs = this.#clock.monotonicMs();
  }

  recordProposal(bytes: number): void {
    const { min, max } = this.#sizes;
    this.#sizes = { last: bytes, min: min < 0 ? bytes : Math.min(min, bytes), max: Math.max(max, bytes) };
  }

  /**
   * Returns the leader's state for the admin commands.
   *
   * @param verifier The active quorum rule, which determines the followers that vote.
   */
  view(verifier: QuorumRule): LeaderAdminStatus {
    const { learners, pendingSyncs } = this.#leader;
    const serving = learners.filter((learner) => learner.serving);
    const followers = serving.filter(({ observer }) => !observer);
    return {
      learners: learners.length,
      // As in Apache's server, `syncedFollowers` includes non-voting followers (Leader.getForwardingFollowers).
      syncedFollowers: followers.length,
      syncedNonVoting: followers.filter(({ sid }) => !verifier.isVoter(sid)).length,
      syncedObservers: serving.length - followers.length,
      pendingSyncs,
      proposalSizes: this.#sizes,
      resetProposalSizes: () => {
        this.#sizes = NO_SIZES;
      },
      uptimeMs: this.#clock.monotonicMs() - this.#servingSinceMs,
      observers: serving.filter(({ observer }) => observer).flatMap(({ link, sid }) => this.#observerView(link, sid)),
      resetObservers: () => {
        for (const { link, observer } of serving) if (observer) this.#handlers.get(link)?.resetCounts();
      },
    };
  }

  #observerView(link: LearnerConnectionId, sid: bigint): ObserverConnectionStats[] {
    const handler = this.#handlers.get(link);
    if (handler === undefined) return [];
    const { remote, establishedMs, queued, counts } = handler;
    return [{ sid, remote, establishedMs, queuedPackets: queued.packets, queuedBytes: queued.bytes, ...counts }];
  }
}
