/** The effects and the outcome of the leader election algorithm. */

import type { EnsembleMembership } from '../quorum/membership.ts';
import type { Vote } from './vote.ts';

export interface ElectionOutcome {
  /** This server's new state: PEER_STATE.following, PEER_STATE.leading or PEER_STATE.observing. */
  readonly state: number;
  readonly vote: Vote;
  /** The servers that cast the winning vote. */
  readonly supporters: ReadonlySet<bigint>;
}

export interface ElectionEffects {
  /** The notifications to send. A recipient may be a connected server that is not a member. */
  readonly send: readonly { readonly sid: bigint; readonly payload: Uint8Array }[];
  /**
   * Whether the caller must connect to all other servers. This is set if none of this server's notifications has been
   * delivered.
   */
  readonly connectAll: boolean;
  /** A newer configuration that this server has adopted. The caller must write the configuration to disk. */
  readonly adopted: EnsembleMembership | null;
  readonly outcome: ElectionOutcome | null;
  /**
   * The servers that are still LOOKING although this server has finished its election. A leader uses this list while it
   * waits for a quorum of followers.
   */
  readonly looking: readonly bigint[];
  /**
   * The LOOKING servers that have changed their vote to a better candidate, in an election round that this server has
   * already finished.
   */
  readonly turned: readonly bigint[];
}

/**
 * A writable form of ElectionEffects. The election state machine collects its output here while it handles one input.
 */
export interface MutableElectionEffects {
  send: { sid: bigint; payload: Uint8Array }[];
  connectAll: boolean;
  adopted: EnsembleMembership | null;
  outcome: ElectionOutcome | null;
  looking: bigint[];
  turned: bigint[];
}

export function createEmptyElectionEffects(): MutableElectionEffects {
  return { send: [], connectAll: false, adopted: null, outcome: null, looking: [], turned: [] };
}
