/** The interfaces that leader and learner epochs share: their dependencies, their events and their lifecycle. */

import type { Logger } from '../../core/base/logger.ts';
import type { ServerEventSink } from '../../core/model/server-events.ts';
import type { Clock } from '../../core/base/clock.ts';
import type { MemberSettings } from '../config/member-settings.ts';
import type { LeaderAdminStatus, LearnerAdminStatus } from '../admin/ensemble-view.ts';
import type { ServerStats } from '../processors/server-stats.ts';
import type { QuorumNetwork } from './quorum-network.ts';
import type { QuorumConfigTracker } from './quorum-config-tracker.ts';
import type { ObserverMasterSelector } from './observer-master-selector.ts';
import type { ZooKeeperServer, ZooKeeperServerDeps } from '../zookeeper-server.ts';
import type { MemberDatabase } from './member-database.ts';

/** The time limits from zoo.cfg. `initLimit` and `syncLimit` are measured in ticks. */
export interface PeerEpochTimeLimits {
  readonly tickMs: number;
  readonly initLimit: number;
  readonly syncLimit: number;
}

/** The server that a reconfiguration has chosen as the next leader, without an election. */
export interface DesignatedLeader {
  readonly leader: bigint;
  readonly zxid: bigint;
}

/**
 * Provides the leader's or the learner's state to admin commands. `leading` returns null unless this server is the
 * leader, and `learning` returns null unless it is a follower or an observer.
 */
export interface EpochStateForAdminCommands {
  readonly leading: () => LeaderAdminStatus | null;
  readonly learning: () => LearnerAdminStatus | null;
}

export interface PeerEpochEvents {
  /** Called when the epoch is established and this server starts serving clients. */
  onServing(epoch: number): void;
  /** Called when a new configuration becomes active. */
  onReconfigured(): void;
  /**
   * Called when the epoch has shut down and all its data is on disk. An election follows, unless a reconfiguration has
   * already named the next leader (`designated`).
   */
  onEnded(reason: string, designated: DesignatedLeader | null): void;
  /** Called when the disk fails. The server must then stop. */
  onFailure(error: unknown): void;
}

export interface PeerEpochDeps {
  readonly sid: bigint;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly eventSink?: ServerEventSink | undefined;
  readonly network: QuorumNetwork;
  readonly stored: MemberDatabase;
  readonly stats: ServerStats;
  readonly configurations: QuorumConfigTracker;
  readonly limits: PeerEpochTimeLimits;
  readonly settings: MemberSettings;
  /** The time allowed for connecting to the leader (connectToLearnerMasterLimit). */
  readonly connectTimeoutMs: number;
  /** The delay before connecting to the leader (observer.reconnectDelayMs). */
  readonly connectDelayMs: number;
  /** Whether the quorum port listens on all addresses instead of only this server's own (quorumListenOnAllIPs). */
  readonly onAllAddresses: boolean;
  /** The maximum size in bytes of a buffer field in a quorum packet. */
  readonly packetBytesMax: number;
  /** The port on which a follower serves observers, or null if it does not serve them. */
  readonly observerMasterPort: number | null;
  /** Selects the follower that an observer connects to. This field is null if observers connect to the leader. */
  readonly observerMasters: ObserverMasterSelector | null;
  /**
   * Creates the dependencies of the ZooKeeperServer for this epoch. Those of the last epoch cannot be reused, because
   * the database may have been replaced.
   */
  createServerDeps(leader: bigint, epochView: EpochStateForAdminCommands): ZooKeeperServerDeps;
  readonly events: PeerEpochEvents;
}

/** The period between two elections during which this server leads, or follows one leader. */
export interface LeaderOrLearnerEpoch {
  readonly serving: ZooKeeperServer | null;
  start(): void;
  /** Called when all transactions up to this zxid are on disk. */
  onDurable(zxid: bigint): void;
  /** Called when another server is in the LOOKING state. */
  onPeerLooking?(sid: bigint): void;
  /**
   * Called when this server has finished an election, and another server then changes its vote in that election to a
   * better candidate.
   */
  onVoteChanged?(sid: bigint): void;
  /** Ends the epoch. `onEnded` is called when the shutdown is complete. */
  stop(reason: string, designated?: DesignatedLeader | null): void;
}
