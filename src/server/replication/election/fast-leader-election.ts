/**
 * Implements Apache's FastLeaderElection as a pure state machine. A LOOKING server never votes for a candidate with an
 * older history than its own. To win, a candidate needs a quorum in the active configuration and in any pending one.
 */

import {
  PEER_STATE,
  decodeElectionNotification,
  encodeElectionNotification,
  type ElectionNotification,
} from '#core/wire/quorum/notification.ts';
import { QuorumWireError } from '#core/wire/quorum/quorum-wire-error.ts';
import { parseMembershipLeniently } from '../quorum/lenient-membership.ts';
import { formatMembership, type EnsembleMembership } from '../quorum/membership.ts';
import { NonVoterReplyLimiter } from './non-voter-reply-limiter.ts';
import { createEmptyElectionEffects, type ElectionEffects } from './election-effects.ts';
import type { ElectionOptions, LastZxidAndEpoch } from './election-options.ts';
import {
  isCurrentOrNextVoter,
  isObserver,
  adoptNewerConfig,
  areConfigsFullyParsed,
  getCurrentAndNextVoters,
  type ActiveAndPendingConfigs,
} from './memberships.ts';
import { isBetterCandidate, tallyVotes, toVote, type LeaderCandidate, type Vote } from './vote.ts';

/**
 * How long followers wait after a unanimous vote, so that the leader can open its port. The wait also lets a server
 * that joined late receive the final votes, which arrive after older notifications.
 */
const UNANIMOUS_WAIT_MS = 30;
const MIN_LONG = -0x8000_0000_0000_0000n;
const NO_ROUND = -1n;
const NO_ZXID = -1n;

interface ActiveElection {
  readonly history: LastZxidAndEpoch;
  readonly received: Map<bigint, Vote>;
  readonly outOfElection: Map<bigint, Vote>;
  intervalMs: number;
  deadlineMs: number;
  /** The servers that agree with this server's vote. It is null until they form a quorum. */
  agreed: ReadonlySet<bigint> | null;
}

export class FastLeaderElection {
  readonly #options: ElectionOptions;
  readonly #replyLimiter: NonVoterReplyLimiter;
  #memberships: ActiveAndPendingConfigs;
  #state: number = PEER_STATE.looking;
  #round = 0n;
  #proposal: LeaderCandidate = { leader: -1n, zxid: NO_ZXID, peerEpoch: NO_ZXID };
  #vote: Vote;
  #looking: ActiveElection | null = null;
  #toSelf: ElectionNotification[] = [];
  #text: { readonly of: EnsembleMembership; readonly text: string } | null = null;
  #effects = createEmptyElectionEffects();

  constructor(options: ElectionOptions) {
    this.#options = options;
    this.#replyLimiter = new NonVoterReplyLimiter(options.minIntervalMs);
    this.#memberships = options.memberships;
    this.#vote = {
      leader: options.sid,
      zxid: 0n,
      peerEpoch: 0n,
      round: NO_ROUND,
      state: PEER_STATE.looking,
      version: 0,
    };
  }

  get state(): number {
    return this.#state;
  }

  /** This server's election round (Apache's logical clock). */
  get round(): bigint {
    return this.#round;
  }

  /** The result of the last election. Before the first election, it is a vote for this server. */
  get vote(): Vote {
    return this.#vote;
  }

  get proposal(): LeaderCandidate {
    return this.#proposal;
  }

  get memberships(): ActiveAndPendingConfigs {
    return this.#memberships;
  }

  /** The time at which `tick` must be called, or null if no election is running. */
  get deadlineMs(): number | null {
    return this.#looking?.deadlineMs ?? null;
  }

  /** Starts an election. */
  lookForLeader(history: LastZxidAndEpoch, nowMs: number): ElectionEffects {
    if (this.#vote.round === NO_ROUND) {
      this.#vote = { ...this.#vote, zxid: history.lastZxid, peerEpoch: history.currentEpoch };
    }
    this.#begin(history, nowMs);
    return this.#drain(nowMs);
  }

  /** Processes a notification (Apache's WorkerReceiver, followed by the loop in lookForLeader). */
  receive(sid: bigint, payload: Uint8Array, nowMs: number): ElectionEffects {
    const message = this.#decode(sid, payload);
    if (message !== null) this.#onNotification(sid, message, nowMs);
    return this.#drain(nowMs);
  }

  /**
   * At the deadline, ends the election if a quorum has agreed. Otherwise sends this server's vote again.
   *
   * @param delivered The value of QuorumCnxManager.haveDelivered.
   */
  tick(delivered: boolean, nowMs: number): ElectionEffects {
    const looking = this.#looking;
    if (looking === null || nowMs < looking.deadlineMs) return this.#takeEffects();
    if (looking.agreed !== null) {
      this.#decide({ ...this.#proposal, round: this.#round }, looking.agreed);
      return this.#takeEffects();
    }
    if (delivered) this.#broadcastVote();
    else this.#effects.connectAll = true;
    looking.intervalMs = Math.min(looking.intervalMs * 2, this.#options.maxIntervalMs);
    looking.deadlineMs = nowMs + looking.intervalMs;
    return this.#drain(nowMs);
  }

  /** Updates the configurations after a reconfiguration has been proposed or committed. */
  setMemberships(memberships: ActiveAndPendingConfigs): void {
    this.#memberships = memberships;
  }

  /** Updates the vote so that servers that join later learn the leader's new epoch (QuorumPeer.updateElectionVote). */
  setEpoch(epoch: bigint): void {
    this.#vote = { ...this.#vote, peerEpoch: epoch };
  }

  /** Assumes a role without an election, after a reconfiguration has designated the leader (updateServerState). */
  assume(state: number, leader: bigint, zxid: bigint): void {
    this.#looking = null;
    this.#state = state;
    this.#vote = { ...this.#vote, leader, zxid };
  }

  #begin(history: LastZxidAndEpoch, nowMs: number): void {
    const { minIntervalMs } = this.#options;
    this.#state = PEER_STATE.looking;
    this.#round += 1n;
    this.#looking = {
      history,
      received: new Map(),
      outOfElection: new Map(),
      intervalMs: minIntervalMs,
      deadlineMs: nowMs + minIntervalMs,
      agreed: null,
    };
    this.#toSelf = [];
    this.#proposal = this.#ownCandidate(history);
    this.#broadcastVote();
  }

  #decode(sid: bigint, payload: Uint8Array): ElectionNotification | null {
    try {
      return decodeElectionNotification(payload);
    } catch (error) {
      if (!(error instanceof QuorumWireError)) throw error;
      this.#options.logger.log('warn', `ignoring an election notification: ${error.message}`, { sid });
      return null;
    }
  }

  #onNotification(sid: bigint, message: ElectionNotification, nowMs: number): void {
    if (this.#adoptsConfigOf(sid, message, nowMs)) return;
    if (!isCurrentOrNextVoter(this.#memberships, sid)) {
      const fingerprint = [
        message.state,
        message.round,
        message.leader,
        this.#state,
        this.#round,
        this.#vote.leader,
        this.#memberships.current.version,
      ];
      if (this.#replyLimiter.shouldReply(sid, fingerprint.join(' '), nowMs))
        this.#sendVote(sid, this.#vote, this.#round);
      return;
    }
    if (message.state < PEER_STATE.looking || message.state > PEER_STATE.observing) return;
    if (this.#looking === null) {
      if (message.state !== PEER_STATE.looking) return;
      this.#effects.looking.push(sid);
      if (message.round === this.#vote.round && this.#isBetter(message, this.#vote)) this.#effects.turned.push(sid);
      this.#sendVote(sid, this.#vote, this.#vote.round);
      return;
    }
    if (message.state === PEER_STATE.looking && message.round < this.#round && !this.#hasNoCandidate)
      this.#sendVote(sid, this.#proposal, this.#round);
    this.#consider(sid, message, this.#looking, nowMs);
  }

  /** Adopts a newer configuration from the notification, and returns whether that restarted the election. */
  #adoptsConfigOf(sid: bigint, { config }: ElectionNotification, nowMs: number): boolean {
    // Fast path: the text is almost always identical to this server's own configuration.
    if (config === null || config === this.#configText()) return false;

    const { logger, reconfigEnabled } = this.#options;
    const received = parseMembershipLeniently(config);
    if (typeof received === 'string') {
      logger.log('warn', `ignoring the configuration in an election notification: ${received}`, { sid });
      return false;
    }

    const looking = this.#looking;
    if (looking === null || !reconfigEnabled || received.version <= this.#memberships.current.version) return false;

    const changed = adoptNewerConfig(this.#memberships, received);
    this.#memberships = changed.memberships;
    this.#effects.adopted = received;
    if (changed.same) return false;

    logger.log('info', 'restarting leader election with a newer configuration', {
      sid,
      version: received.version,
    });
    this.#begin(looking.history, nowMs);
    return true;
  }

  #consider(sid: bigint, message: ElectionNotification, looking: ActiveElection, nowMs: number): void {
    const valid =
      isCurrentOrNextVoter(this.#memberships, sid) && isCurrentOrNextVoter(this.#memberships, message.leader);
    if (looking.agreed !== null) {
      if (!valid || !this.#isBetter(message, this.#proposal)) {
        looking.deadlineMs = nowMs + this.#options.finalizeWaitMs;
        if (!valid || message.state !== PEER_STATE.looking || message.round !== this.#round) return;
        this.#resendIfWorse(sid, message, looking);
        this.#countVote(sid, message, looking, nowMs);
        return;
      }
      looking.agreed = null;
    }
    looking.deadlineMs = nowMs + looking.intervalMs;
    if (!valid) return;
    if (message.state === PEER_STATE.looking) this.#considerLooking(sid, message, looking, nowMs);
    else if (message.state !== PEER_STATE.observing) this.#considerSettled(sid, message, looking);
  }

  /** Handles a notification from a server that is also LOOKING. */
  #considerLooking(sid: bigint, message: ElectionNotification, looking: ActiveElection, nowMs: number): void {
    const own = this.#ownCandidate(looking.history);
    if (own.zxid === NO_ZXID || message.zxid === NO_ZXID || (message.round < this.#round && !this.#hasNoCandidate))
      return;
    if (message.round !== this.#round) {
      this.#round = message.round;
      looking.received.clear();
      this.#propose(this.#isBetter(message, own) ? message : own);
    } else if (this.#isBetter(message, this.#proposal)) {
      this.#propose(message);
    } else {
      this.#resendIfWorse(sid, message, looking);
    }
    this.#countVote(sid, message, looking, nowMs);
  }

  /** Resends our vote if the sender's vote is worse. The sender may have missed ours while it was not LOOKING. */
  #resendIfWorse(sid: bigint, message: ElectionNotification, looking: ActiveElection): void {
    if (!looking.received.has(sid) && this.#isBetter(this.#proposal, message))
      this.#sendVote(sid, this.#proposal, this.#round);
  }

  #countVote(sid: bigint, message: ElectionNotification, looking: ActiveElection, nowMs: number): void {
    looking.received.set(sid, toVote(message, { state: PEER_STATE.looking, version: 0 }));
    const mine = { ...this.#proposal, round: this.#round, state: PEER_STATE.looking, version: 0 };
    const tracker = tallyVotes(this.#memberships, looking.received, mine);
    if (!tracker.hasAllQuorums()) return;
    looking.agreed = tracker.agreed;
    // After a unanimous vote, no better vote can arrive, so the wait is cut short. Apache always waits, but safety does
    // not depend on that: a leader still needs a quorum of followers.
    const isUnanimous = getCurrentAndNextVoters(this.#memberships).isSubsetOf(tracker.agreed);
    looking.deadlineMs = nowMs + (isUnanimous ? UNANIMOUS_WAIT_MS : this.#options.finalizeWaitMs);
    if (isUnanimous && mine.leader === this.#options.sid) this.#decide(mine, tracker.agreed);
  }

  /** Handles a FOLLOWING or LEADING sender. Joins the sender's leader if a quorum and that leader agree. */
  #considerSettled(sid: bigint, message: ElectionNotification, looking: ActiveElection): void {
    const vote = toVote(message, message);
    if (message.round === this.#round) {
      looking.received.set(sid, { ...vote, version: 0 });
      const tracker = tallyVotes(this.#memberships, looking.received, vote);
      if (tracker.hasAllQuorums() && this.#checkLeader(looking.received, message)) {
        this.#decide(vote, tracker.agreed);
        return;
      }
    }
    looking.outOfElection.set(sid, vote);
    const tracker = tallyVotes(this.#memberships, looking.outOfElection, vote);
    if (!tracker.hasAllQuorums() || !this.#checkLeader(looking.outOfElection, message)) return;
    this.#round = message.round;
    this.#decide(vote, tracker.agreed);
  }

  /** Whether the leader's own vote says LEADING. Other votes do not count: they may name a crashed leader. */
  #checkLeader(votes: ReadonlyMap<bigint, Vote>, { leader, round }: ElectionNotification): boolean {
    if (leader === this.#options.sid) return this.#mayLead && round === this.#round;
    return votes.get(leader)?.state === PEER_STATE.leading;
  }

  #decide(vote: LeaderCandidate & { readonly round: bigint }, supporters: ReadonlySet<bigint>): void {
    const { leader, zxid, peerEpoch, round } = vote;
    this.#vote = { leader, zxid, peerEpoch, round, state: PEER_STATE.looking, version: 0 };
    const learner = isObserver(this.#memberships, this.#options.sid) ? PEER_STATE.observing : PEER_STATE.following;
    this.#state = leader === this.#options.sid ? PEER_STATE.leading : learner;
    this.#looking = null;
    this.#toSelf = [];
    this.#effects.outcome = { state: this.#state, vote: this.#vote, supporters };
  }

  #propose({ leader, zxid, peerEpoch }: LeaderCandidate): void {
    this.#proposal = { leader, zxid, peerEpoch };
    this.#broadcastVote();
  }

  #broadcastVote(): void {
    for (const sid of getCurrentAndNextVoters(this.#memberships)) this.#sendVote(sid, this.#proposal, this.#round);
  }

  #sendVote(sid: bigint, { leader, zxid, peerEpoch }: LeaderCandidate, round: bigint): void {
    const config = this.#configText();
    const message = { state: this.#state, leader, zxid, round, peerEpoch, config };
    if (sid === this.#options.sid) this.#toSelf.push({ ...message, version: 2 });
    else this.#effects.send.push({ sid, payload: encodeElectionNotification(message) });
  }

  /** Processes the notifications that this server has sent to itself, like those from any other server. */
  #drain(nowMs: number): ElectionEffects {
    for (let message = this.#toSelf.shift(); message !== undefined; message = this.#toSelf.shift()) {
      this.#onNotification(this.#options.sid, message, nowMs);
    }
    return this.#takeEffects();
  }

  #isBetter(a: LeaderCandidate, b: LeaderCandidate): boolean {
    return this.#memberships.current.verifier.weightOf(a.leader) !== 0n && isBetterCandidate(a, b);
  }

  /** Returns this server as a candidate. A server that must not lead gets the lowest values, so any other vote wins. */
  #ownCandidate({ lastZxid, currentEpoch }: LastZxidAndEpoch): LeaderCandidate {
    return this.#mayLead
      ? { leader: this.#options.sid, zxid: lastZxid, peerEpoch: currentEpoch }
      : { leader: MIN_LONG, zxid: MIN_LONG, peerEpoch: MIN_LONG };
  }

  #configText(): string {
    const { current } = this.#memberships;
    if (this.#text?.of !== current) this.#text = { of: current, text: formatMembership(current) };
    return this.#text.text;
  }

  /**
   * Whether this server cannot lead and has seen no candidate yet. Such a server adopts even an older round: the voters
   * will not advance to its round, and they may need its vote for a pending configuration.
   */
  get #hasNoCandidate(): boolean {
    return this.#proposal.leader === MIN_LONG;
  }

  get #mayLead(): boolean {
    return this.#memberships.current.verifier.isVoter(this.#options.sid) && areConfigsFullyParsed(this.#memberships);
  }

  #takeEffects(): ElectionEffects {
    const effects = this.#effects;
    this.#effects = createEmptyElectionEffects();
    return effects;
  }
}
