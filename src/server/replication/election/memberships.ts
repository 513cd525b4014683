/** The configurations that matter in an election: the active one and the most recently proposed one. */

import { sameMembership, type Membership } from '../quorum/membership.ts';
import type { Endpoint } from '../quorum/server-spec.ts';

export interface Memberships {
  readonly current: Membership;
  /** The most recently proposed configuration. It equals `current` unless a reconfiguration is in progress. */
  readonly lastSeen: Membership;
}

/** Returns the voters of both configurations (getCurrentAndNextConfigVoters). */
export function votersOf({ current, lastSeen }: Memberships): ReadonlySet<bigint> {
  return new Set([...current.verifier.voters, ...lastSeen.verifier.voters]);
}

/** Returns whether the server is a voter in either configuration. */
export function canVote({ current, lastSeen }: Memberships, sid: bigint): boolean {
  return current.verifier.isVoter(sid) || lastSeen.verifier.isVoter(sid);
}

/**
 * Returns whether this server could parse both configurations. Otherwise it cannot evaluate their quorums and must not
 * lead.
 */
export function understood({ current, lastSeen }: Memberships): boolean {
  return current.unread === null && lastSeen.unread === null;
}

/**
 * Returns whether the server must act as an observer. An observer that the pending configuration promotes already acts
 * as a follower, because that configuration may need its acknowledgement. A non-member acts as a non-voting follower.
 */
export function observes({ current, lastSeen }: Memberships, sid: bigint): boolean {
  return current.members.get(sid)?.role === 'observer' && lastSeen.members.get(sid)?.role !== 'participant';
}

/** Returns a member's election addresses in the order in which to try them. The result is empty for a non-member. */
export function electionAddressesOf({ current, lastSeen }: Memberships, sid: bigint): readonly Endpoint[] {
  const found = new Map<string, Endpoint>();
  for (const membership of [current, lastSeen]) {
    for (const { host, electionPort: port } of membership.members.get(sid)?.addresses ?? []) {
      found.set(`${host} ${port}`, { host, port });
    }
  }
  return [...found.values()];
}

/** Replaces the active configuration with a newer one (QuorumPeer.setQuorumVerifier). */
export function supersedes(before: Memberships, next: Membership): { memberships: Memberships; same: boolean } {
  const lastSeen = next.version > before.lastSeen.version ? next : before.lastSeen;
  return { memberships: { current: next, lastSeen }, same: sameMembership(next, before.current) };
}
