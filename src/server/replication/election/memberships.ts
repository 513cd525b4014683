/** The configurations that count in an election: the one in force, and the one that was last proposed. */

import { sameMembership, type Membership } from '../quorum/membership.ts';
import type { Endpoint } from '../quorum/server-spec.ts';

export interface Memberships {
  readonly current: Membership;
  /** The same as `current` unless a reconfiguration is under way. */
  readonly lastSeen: Membership;
}

/** The participants of both (getCurrentAndNextConfigVoters). */
export function votersOf({ current, lastSeen }: Memberships): ReadonlySet<bigint> {
  return new Set([...current.verifier.voters, ...lastSeen.verifier.voters]);
}

/** Whether the server is a voter in either configuration. */
export function canVote({ current, lastSeen }: Memberships, sid: bigint): boolean {
  return current.verifier.isVoter(sid) || lastSeen.verifier.isVoter(sid);
}

/** Whether this server can tell a quorum, of each of them: nobody else may lead. */
export function understood({ current, lastSeen }: Memberships): boolean {
  return current.unread === null && lastSeen.unread === null;
}

/**
 * Whether a server has to observe. One that gets its vote with the configuration being introduced follows already: that
 * may never come into force without its acknowledgement. Who is no member follows as well, without a vote.
 */
export function observes({ current, lastSeen }: Memberships, sid: bigint): boolean {
  return current.members.get(sid)?.role === 'observer' && lastSeen.members.get(sid)?.role !== 'participant';
}

/** Where the election port of a member is, in the order to be tried; none for a server that is no member. */
export function electionAddressesOf({ current, lastSeen }: Memberships, sid: bigint): readonly Endpoint[] {
  const found = new Map<string, Endpoint>();
  for (const membership of [current, lastSeen]) {
    for (const { host, electionPort: port } of membership.members.get(sid)?.addresses ?? []) {
      found.set(`${host} ${port}`, { host, port });
    }
  }
  return [...found.values()];
}

/** A newer configuration takes the place of the one in force (QuorumPeer.setQuorumVerifier). */
export function supersedes(before: Memberships, next: Membership): { memberships: Memberships; same: boolean } {
  const lastSeen = next.version > before.lastSeen.version ? next : before.lastSeen;
  return { memberships: { current: next, lastSeen }, same: sameMembership(next, before.current) };
}
