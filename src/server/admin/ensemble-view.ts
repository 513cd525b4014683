/**
 * Defines the state that admin commands report only for an ensemble member, and not for a standalone server. See
 * Apache's ConfCommand, Commands and leader metrics.
 */

/** The sizes of proposals in bytes. Each value is -1 until the first proposal. */
export interface ProposalSizes {
  readonly last: number;
  readonly min: number;
  readonly max: number;
}

/** The leader's statistics for one observer connection (LearnerHandler.getLearnerHandlerInfo). */
export interface ObserverConnectionStats {
  /** The observer's address, as host:port. */
  readonly remote: string;
  readonly sid: bigint;
  /** The time at which the connection was established, in milliseconds since the Unix epoch. */
  readonly establishedMs: number;
  readonly queuedPackets: number;
  readonly queuedBytes: number;
  readonly packetsReceived: number;
  readonly packetsSent: number;
  readonly requests: number;
  /** The last zxid that was sent to the observer, or -1 if none has been sent. */
  readonly lastZxid: bigint;
}

export interface LeaderAdminStatus {
  readonly learners: number;
  readonly syncedFollowers: number;
  readonly syncedObservers: number;
  /** The number of synchronized followers that do not vote. */
  readonly syncedNonVoting: number;
  readonly pendingSyncs: number;
  readonly proposalSizes: ProposalSizes;
  resetProposalSizes(): void;
  readonly uptimeMs: number;
  /** The observers that are synchronized with this leader. */
  readonly observers: readonly ObserverConnectionStats[];
  /** Resets the statistics of all observer connections. */
  resetObservers(): void;
}

export interface LearnerAdminStatus {
  readonly observer: boolean;
  /** The id of the server that this learner syncs from: the leader or, for an observer, possibly an observer master. */
  readonly master: bigint;
  /** The number of observers that sync from this follower, or null if it is not an observer master. */
  readonly syncedObservers: number | null;
}

/** Describes one ensemble member. Addresses have the form host:port. */
export interface EnsembleMemberAdminStatus {
  readonly sid: bigint;
  readonly role: string;
  readonly quorumAddresses: readonly string[];
  readonly electionAddresses: readonly string[];
  /** The client address, or an empty string if this server does not know it. */
  readonly clientAddress: string;
}

export interface EnsembleAdminStatus {
  readonly voters: readonly EnsembleMemberAdminStatus[];
  /** This server's own entry, or null if it is not in the configuration. */
  readonly own: EnsembleMemberAdminStatus | null;
  readonly sid: bigint;
  readonly initLimit: number;
  readonly syncLimit: number;
  readonly electionPort: number;
  readonly quorumPort: number;
  readonly observer: boolean;
  /** The active dynamic configuration, in Apache's text format. */
  readonly membershipText: string;
  readonly quorumSize: number;
  /** The id and the quorum address of the current leader. */
  readonly leader: { readonly sid: bigint; readonly host: string; readonly port: number };
  /** The leader's state, or null on a learner. */
  readonly leading: LeaderAdminStatus | null;
  /** The learner's state, or null on the leader. */
  readonly learning: LearnerAdminStatus | null;
}

/** The mode that `srvr` reports for a server that is not connected to a quorum. */
export const READ_ONLY_SERVER_MODE = 'read-only';

/**
 * Returns the ensemble status, or null if the server is not part of a quorum. That is the case for a standalone or
 * read-only server.
 */
export function getEnsembleStatusIfInQuorum({
  mode,
  ensemble,
}: {
  readonly mode: string;
  readonly ensemble: EnsembleAdminStatus | null;
}): EnsembleAdminStatus | null {
  return mode === READ_ONLY_SERVER_MODE ? null : ensemble;
}

type Pair = readonly [string, string | number];

/** The `electionAlg` value of FastLeaderElection, which is the only supported algorithm. */
const ELECTION_ALGORITHM = 3;

/** Returns the entries that `conf` prints after the server id. */
export function listEnsembleConfigEntries(view: EnsembleAdminStatus): Pair[] {
  return [
    ['initLimit', view.initLimit],
    ['syncLimit', view.syncLimit],
    ['electionAlg', ELECTION_ALGORITHM],
    ['electionPort', view.electionPort],
    ['quorumPort', view.quorumPort],
    ['peerType', view.observer ? 1 : 0],
  ];
}

/** Returns the ensemble metrics of `mntr`, without the `zk_` prefix. */
export function listEnsembleMetrics(view: EnsembleAdminStatus, mode: string): Pair[] {
  const state: Pair[] = [
    ['peer_state', `${PEER_STATE_NAMES[mode] ?? mode} - broadcast`],
    ['quorum_size', view.quorumSize],
  ];
  const { leading } = view;
  if (leading === null) return [...state, ...listLearnerMetrics(view.learning)];
  return [
    ...state,
    ['learners', leading.learners],
    ['synced_followers', leading.syncedFollowers],
    ['synced_non_voting_followers', leading.syncedNonVoting],
    ['synced_observers', leading.syncedObservers],
    ['pending_syncs', leading.pendingSyncs],
    ['leader_uptime', Math.floor(leading.uptimeMs)],
    ['last_proposal_size', leading.proposalSizes.last],
    ['min_proposal_size', leading.proposalSizes.min],
    ['max_proposal_size', leading.proposalSizes.max],
  ];
}

/**
 * Returns the `mntr` metrics of a follower or an observer (FollowerZooKeeperServer.registerMetrics,
 * ObserverZooKeeperServer.dumpMonitorValues).
 */
function listLearnerMetrics(learning: LearnerAdminStatus | null): Pair[] {
  if (learning === null) return [];
  if (learning.observer) return [['observer_master_id', String(learning.master)]];
  return learning.syncedObservers === null ? [] : [['synced_observers', learning.syncedObservers]];
}

const PEER_STATE_NAMES: Readonly<Record<string, string>> = {
  leader: 'leading',
  follower: 'following',
  observer: 'observing',
};

/** Returns the last line of `srvr` on a leader, or no lines on a learner. */
export function formatProposalSizes({ leading }: EnsembleAdminStatus): string[] {
  if (leading === null) return [];
  const { last, min, max } = leading.proposalSizes;
  return [`Proposal sizes last/min/max: ${last}/${min}/${max}`];
}
