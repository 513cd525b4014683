/**
 * Emits trace events for an election: notifications, each change of this server's vote with its reason, and the
 * outcome. It never changes the election's state.
 */

import type { EventSink, VotedFor } from '../../../core/model/server-events.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { decodeNotification, STATE } from '../../../core/wire/quorum/notification.ts';
import { QuorumWireError } from '../../../core/wire/quorum/quorum-wire-error.ts';
import type { ElectionEffects } from './election-effects.ts';
import type { FastLeaderElection } from './fast-leader-election.ts';
import { votersOf } from './memberships.ts';
import type { Candidate } from './vote.ts';

const votedFor = ({ leader, zxid, peerEpoch }: Candidate): VotedFor => ({
  leader: Number(leader),
  zxid: formatId(zxid),
  epoch: Number(peerEpoch),
});

export class ElectionTap {
  readonly #tell: EventSink;
  readonly #sid: bigint;
  #voters: ReadonlySet<bigint> | null = null;
  #own: Candidate | null = null;
  #last: { readonly proposal: Candidate; readonly round: bigint } | null = null;

  constructor(tell: EventSink, sid: bigint) {
    this.#tell = tell;
    this.#sid = sid;
  }

  notification(kind: 'sent' | 'received', peer: bigint, payload: Uint8Array): void {
    try {
      const { leader, round, state } = decodeNotification(payload);
      // A LOOKING notification to or from an observer only repeats the last known result, so it is not a vote.
      const repeats = state === STATE.looking && [peer, this.#sid].some((sid) => this.#voters?.has(sid) === false);
      const named = leader < 0n || repeats ? {} : { leader: Number(leader) };
      this.#tell({
        kind,
        peer: Number(peer),
        packet: 'NOTIFICATION',
        ...named,
        round: Number(round),
        settled: state !== STATE.looking,
      });
    } catch (error) {
      // Ignore a malformed notification here, because the election itself logs it.
      if (!(error instanceof QuorumWireError)) throw error;
    }
  }

  /** Call this after every step of the election. */
  step({ proposal, round, memberships }: FastLeaderElection, { send, outcome }: ElectionEffects): void {
    this.#voters = votersOf(memberships);
    if (proposal !== this.#last?.proposal) this.#voted(proposal, round);
    for (const { sid, payload } of send) this.notification('sent', sid, payload);
    if (outcome === null) return;
    this.#tell({
      kind: 'elected',
      leader: Number(outcome.vote.leader),
      supporters: [...outcome.supporters].map(Number).sort((a, b) => a - b),
    });
  }

  #voted(proposal: Candidate, round: bigint): void {
    // In a new round, the vote is compared with this server as a candidate. Otherwise it is compared with the previous
    // vote.
    const over = this.#last?.round === round ? this.#last.proposal : this.#own;
    this.#last = { proposal, round };
    const vote = { kind: 'vote', ...votedFor(proposal), round: Number(round) } as const;
    if (proposal.leader < 0n) this.#own = null;
    if (proposal.leader === this.#sid) {
      this.#own = proposal;
      this.#tell({ ...vote, why: 'own' });
    } else if (over !== null && this.#own !== null) {
      const why = proposal.peerEpoch !== over.peerEpoch ? 'epoch' : proposal.zxid !== over.zxid ? 'zxid' : 'id';
      this.#tell({ ...vote, why, over: votedFor(over) });
    }
  }
}
