/** The result of one poll of an ensemble's servers, from which its health is assessed. */

import type { QuorumGroupConfig } from './quorum.ts';

/**
 * The outcome of asking a server for its state.
 * - serves: the server is serving and reported its role.
 * - leaderless: the server is running but has no leader.
 * - mute: the server is running, but refuses `srvr` or sends a reply that cannot be parsed.
 * - hangs: the server accepts connections but never replies.
 * - closes: the server accepts connections and closes them without a reply.
 * - refuses: the connection is refused, so nothing listens on the port.
 * - unreachable: the server cannot be reached from this machine.
 * - unknown: the server has not been polled yet.
 */
export type ServerProbeOutcome =
  'serves' | 'leaderless' | 'mute' | 'hangs' | 'closes' | 'refuses' | 'unreachable' | 'unknown';

export interface ServerProbeResult {
  /** The address, as `host:port`. */
  readonly server: string;
  readonly answer: ServerProbeOutcome;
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
  /**
   * The members in the ensemble's configuration, or null if the configuration is unknown. In that case, `servers` is
   * assumed to include all voters.
   */
  readonly members: readonly ConfiguredEnsembleMember[] | null;
  /** The groups and weights of a hierarchical quorum. Null if all votes count equally. */
  readonly grouping: QuorumGroupConfig | null;
  /**
   * Whether the app's session is connected to a server that accepts writes. If so, the ensemble certainly has a quorum,
   * whatever the polled servers replied.
   */
  readonly takesWrites: boolean;
  /** Whether the servers run on this machine. If so, an unreachable server is certainly down. */
  readonly isLocal: boolean;
}
