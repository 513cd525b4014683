/** The result of one poll of an ensemble's servers, from which its health is assessed. */

import type { QuorumGroupConfig } from './quorum.ts';

/**
 * The state of a member.
 * - up: it serves in a role.
 * - readOnly: it has no leader, and serves possibly outdated data to clients that allow that.
 * - noQuorum: it is running, but has not joined the quorum. The other members may still have one.
 * - unresponsive: it accepts connections but never replies.
 * - closing: it accepts connections and closes them without a reply.
 * - down: it refuses connections, so nothing listens on the port.
 * - unreachable: it cannot be reached from this machine.
 * - unknown: it is running, but refuses `srvr` or sends a reply that cannot be parsed.
 * - pending: it has not been polled.
 */
export type MemberState =
  'up' | 'readOnly' | 'noQuorum' | 'unresponsive' | 'closing' | 'down' | 'unreachable' | 'unknown' | 'pending';

/** A server that cannot be matched to a member, because it is behind a load balancer or at a guessed address. */
export interface UnidentifiedServer {
  readonly server: string;
  readonly state: MemberState;
  readonly via: 'balancer' | 'guess';
}

export interface ServerProbeResult {
  /** The address, as `host:port`. */
  readonly server: string;
  readonly state: MemberState;
  readonly role: 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only' | null;
  /** Whether the server is an observer, according to its own reply or to the configuration. */
  readonly isObserver: boolean;
  /**
   * The number of voters that are in sync with this leader, including itself. Null unless the server is a leader that
   * reports it.
   */
  readonly inSync: number | null;
}

/** A member that is listed in the ensemble's configuration. */
export interface ConfiguredEnsembleMember {
  readonly id: bigint;
  readonly votes: boolean;
  /** The address under which this member was polled. Null if the member cannot be matched to any polled server. */
  readonly server: string | null;
}

export interface EnsemblePollResult {
  readonly servers: readonly ServerProbeResult[];
  readonly unidentified?: readonly UnidentifiedServer[];
  /**
   * The members in the ensemble's configuration, or null if the configuration is unknown. In that case, `servers` is
   * assumed to include all voters.
   */
  readonly members: readonly ConfiguredEnsembleMember[] | null;
  /** The groups and weights of a hierarchical quorum. Null if all votes count equally. */
  readonly grouping: QuorumGroupConfig | null;
  /**
   * Whether the app's session is connected to a server that accepts writes. That can be several seconds out of
   * date, so it never outweighs the replies.
   */
  readonly takesWrites: boolean;
  /** Whether the servers run on this machine. If so, an unreachable server is certainly down. */
  readonly isLocal: boolean;
}
