/** The configurations that matter in an election: the active one and the most recently proposed one. */

import { isSameMembership, type EnsembleMembership } from '../quorum/membership.ts';
import type { HostPort } from '../quorum/server-spec.ts';

export interface ActiveAndPendingConfigs {
  readonly current: EnsembleMembership;
  /** The most recently proposed configuration. It equals `current` unless a reconfiguration is in progress. */
  readonly lastSeen: EnsembleMembership;
}

/** Returns the voters of the active and the pending configuration (getCurrentAndNextConfigVoters). */
export function getCurrentAndNextVoters({ current, lastSeen }: ActiveAndPendingConfigs): ReadonlySet<bigint> {
  return current.verifier.voters.union(lastSeen.verifier.voters);
}

/** Returns whether the server is a voter in the active or the pending configuration. */
export function isCurrentOrNextVoter({ current, lastSeen }: ActiveAndPendingConfigs, sid: bigint): boolean {
  return current.verifier.isVoter(sid) || lastSeen.verifier.isVoter(sid);
}

/**
 * Returns whether this server could fully parse the active and the pending configuration. If not, it cannot evaluate
 * their quorums and must not lead.
 */
export function areConfigsFullyParsed({ current, lastSeen }: ActiveAndPendingConfigs): boolean {
  return current.unread === null && lastSeen.unread === null;
}

/**
 * Returns whether the server must act as an observer. If the pending configuration promotes an observer to a voter,
 * that server already acts as a follower, because the new quorum may need its acknowledgement. A server that is not a
 * member acts as a non-voting follower.
 */
export function isObserver({ current, lastSeen }: ActiveAndPendingConfigs, sid: bigint): boolean {
  return current.members.get(sid)?.role === 'observer' && lastSeen.members.get(sid)?.role !== 'participant';
}

/** Returns a member's election addresses in the order in which to try them. The result is empty for a non-member. */
export function getElectionAddresses({ current, lastSeen }: ActiveAndPendingConfigs, sid: bigint): readonly HostPort[] {
  const endpoints = new Map<string, HostPort>();
  for (const membership of [current, lastSeen]) {
    for (const { host, electionPort: port } of membership.members.get(sid)?.addresses ?? []) {
      endpoints.set(`${host} ${port}`, { host, port });
    }
  }
  return [...endpoints.values()];
}

/** Replaces the active configuration with a newer one (QuorumPeer.setQuorumVerifier). */
export function adoptNewerConfig(
  before: ActiveAndPendingConfigs,
  next: EnsembleMembership,
): { memberships: ActiveAndPendingConfigs; same: boolean } {
  const lastSeen = next.version > before.lastSeen.version ? next : before.lastSeen;
  return { memberships: { current: next, lastSeen }, same: isSameMembership(next, before.current) };
}
