/** Defines what one observation of an ensemble found: its members, their roles and which of them have caught up. */

import type { ClusterMember, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { createHierarchicalVerifier, createMajorityVerifier, type QuorumVerifier } from '#core/model/quorum.ts';
import { formatAddress } from '#core/model/server-address.ts';

/**
 * - `synced`: the server leads, or has applied everything that the leader had applied earlier in the observation.
 * - `behind`: it reports a role, but did not show that it has caught up. It is slow, cut off or has a stalled disk.
 * - `offline`: it is down, does not respond, or is not serving requests.
 * - `unknown`: its address is unknown or cannot be resolved, it does not allow `srvr`, or the leader was not found.
 */
export type ServerSyncState = 'synced' | 'behind' | 'offline' | 'unknown';

export interface ObservedServer {
  readonly address: ServerAddress;
  /** The server's last reply to `srvr`. */
  readonly status: ServerStatus;
  readonly state: ServerSyncState;
  /** The myid that the server itself reported, or null if it reported none. */
  readonly id: bigint | null;
  /** The myid that the server reported in an earlier observation or poll. */
  readonly knownId?: bigint | null;
  /** The server's own member list in the format of /zookeeper/config, or null if it reported none. */
  readonly config: string | null;
  /** Whether `config` is a leader's config znode, which can be left over from before a static configuration changed. */
  readonly mayHaveOldConfig?: boolean;
  /** The ID of the session that the observation opened on this server, if it could open one. */
  readonly sessionId: bigint | null;
}

/** A member's part in the quorum. */
export type QuorumMember = Omit<ClusterMember, 'server'>;

export interface ObservedMember extends QuorumMember {
  /** The host at which the server is reached, or else its host in the configuration. */
  readonly host: string;
  /** The server that is this member, or null if none could be matched to it. */
  readonly server: ObservedServer | null;
  readonly state: ServerSyncState;
}

export interface EnsembleObservation {
  readonly atMs: number;
  /** Every address that was queried. It can include servers that are not members, and one server under two names. */
  readonly servers: readonly ObservedServer[];
  /** The addresses in the connection string that lead to more than one server. They are not among `servers`. */
  readonly balancers?: readonly string[];
  readonly balancerReplies?: readonly ServerStatus[];
  /** For each member that was not found, the result of looking for it, if there was an address to try. */
  readonly attempts?: ReadonlyMap<bigint, ServerStatus>;
  /** The configuration from which `members` was parsed. It is the leader's if the leader reported one. */
  readonly config: string | null;
  /** The members in the order of their IDs, or null if the member list is unknown. */
  readonly members: readonly ObservedMember[] | null;
  /** The servers that report the leader's role, each one once. */
  readonly leaders: readonly ObservedServer[];
  /** The zxid of the leader with which the other servers were compared. */
  readonly leaderZxid: bigint | null;
  /** False if an election or a change of the configuration took place during the observation. */
  readonly isStable: boolean;
}

export function createQuorumVerifier(members: readonly QuorumMember[]): QuorumVerifier {
  const voters = new Set(members.filter(({ votes }) => votes).map(({ id }) => id));
  const groups = new Map<bigint, bigint[]>();
  for (const { id, group } of members) if (group !== null) groups.set(group, [...(groups.get(group) ?? []), id]);
  if (groups.size === 0) return createMajorityVerifier(voters);
  return createHierarchicalVerifier(voters, {
    groups,
    weights: new Map(members.map(({ id, weight }) => [id, weight])),
  });
}

/** Returns a short name that is unique among the members: the host, with the port or ID if the host is shared. */
export function formatMemberName(member: ObservedMember, members: readonly ObservedMember[]): string {
  if (members.every((other) => other.id === member.id || other.host !== member.host)) return member.host;
  return member.server === null ? `server.${member.id}` : formatAddress(member.server.address);
}

export const isLeader = ({ server }: ObservedMember): boolean => server?.status.role === 'leader';
