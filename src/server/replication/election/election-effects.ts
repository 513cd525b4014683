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
  /** Whether to connect to all servers, because no notification has been delivered. */
  readonly connectAll: boolean;
  /** A newer configuration that this server has adopted. The host must write it to disk. */
  readonly adopted: EnsembleMembership | null;
  readonly outcome: ElectionOutcome | null;
  /**
   * The servers that are LOOKING while this server is not. A leader that is still gathering its quorum needs to know
   * this.
   */
  readonly looking: readonly bigint[];
  /**
   * The LOOKING servers that have changed their vote to a better candidate, in an election round that this server has
   * already finished.
   */
  readonly turned: readonly bigint[];
}

/** The effects of one step while they are being collected. */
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
