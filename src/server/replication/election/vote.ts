/** Votes: their order, when two are the same, and how they are counted (Vote, FastLeaderElection.totalOrderPredicate). */

import { STATE, type Notification } from '../../../core/wire/quorum/notification.ts';
import { VoteTracker } from '../quorum/vote-tracker.ts';
import type { Memberships } from './memberships.ts';

/** Which server shall lead, and what it has. */
export interface Candidate {
  readonly leader: bigint;
  readonly zxid: bigint;
  readonly peerEpoch: bigint;
}

export interface Vote extends Candidate {
  readonly round: bigint;
  /** The state of who cast it, one of STATE. */
  readonly state: number;
  /** The version of the message that it came in; 0 where that does not count. */
  readonly version: number;
}

/** Epoch, then transaction, then id: the greater wins. */
export function isGreater(a: Candidate, b: Candidate): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return a.leader > b.leader;
}

/**
 * Whether two votes count as one. Within an election everything counts; outside only leader and epoch, since servers
 * that follow may remember other transactions and rounds (ZOOKEEPER-1805); and between a server that tells its
 * version and one that does not only the leader (ZOOKEEPER-1732).
 */
export function sameVote(a: Vote, b: Vote): boolean {
  if (a.leader !== b.leader) return false;
  if (a.state === STATE.looking || b.state === STATE.looking) {
    return a.zxid === b.zxid && a.round === b.round && a.peerEpoch === b.peerEpoch;
  }
  if (a.version > 0 !== b.version > 0) return true;
  return a.peerEpoch === b.peerEpoch;
}

/** Converts a notification to a vote. The caller chooses the state and version, which affect `sameVote`. */
export function toVote(message: Notification, { state, version }: Pick<Vote, 'state' | 'version'>): Vote {
  const { leader, zxid, peerEpoch, round } = message;
  return { leader, zxid, peerEpoch, round, state, version };
}

/** Counts the servers that agree with `vote`, in the active configuration and in a pending one (getVoteTracker). */
export function tallyVotes(
  { current, lastSeen }: Memberships,
  votes: ReadonlyMap<bigint, Vote>,
  vote: Vote,
): VoteTracker {
  const tracker = new VoteTracker(
    lastSeen.version > current.version ? [current.verifier, lastSeen.verifier] : [current.verifier],
  );
  for (const [sid, cast] of votes) if (sameVote(vote, cast)) tracker.add(sid);
  return tracker;
}
