/** Reads and validates the system properties that apply to ensemble members (QuorumPeer, Leader, Learner). */

import { ConfigKeyReader } from './keys/key-reader.ts';
import type { JavaProperties } from './zoo-cfg.ts';

export interface MemberSettings {
  /** Whether the server serves read-only clients while it has no leader (readonlymode.enabled). */
  readonly readOnlyMode: boolean;
  /** Whether the leader accepts client connections (leaderServes). */
  readonly leaderServes: boolean;
  /** Whether writes that violate an ACL are rejected before they are forwarded to the leader (enableEagerACLCheck). */
  readonly checksAclsEarly: boolean;
  /** The port on which followers serve observers (observerMasterPort), or null if observers connect to the leader. */
  readonly observerMasterPort: number | null;
  readonly election: ElectionSettings;
  /** The delay between two attempts to connect to the leader (leaderConnectDelayDuringRetryMs). */
  readonly leaderRetryMs: number;
  /** The maximum delay before an observer that has lost its leader starts an election (observer.election.DelayMs). */
  readonly observerDelayMs: number;
  /** The maximum delay before an observer connects to the leader that it has found (observer.reconnectDelayMs). */
  readonly observerConnectDelayMs: number;
  readonly sync: LearnerSyncSettings;
}

/** The leader election settings of Apache's QuorumCnxManager, FastLeaderElection and Leader. */
export interface ElectionSettings {
  /** The timeout for connecting to another member's election port (cnxTimeout). */
  readonly connectTimeoutMs: number;
  /**
   * The timeout for the initial message of an incoming connection (quorumCnxnTimeoutMs), or null for syncLimit ticks.
   */
  readonly greetingTimeoutMs: number | null;
  /** The number of attempts to bind the election port (electionPortBindRetry), or 0 for no limit. */
  readonly bindAttempts: number;
  /** The initial interval for resending an unanswered vote (fastleader.minNotificationInterval). */
  readonly minIntervalMs: number;
  /** The maximum interval for resending an unanswered vote (fastleader.maxNotificationInterval). */
  readonly maxIntervalMs: number;
  /**
   * The minimum time that a new leader waits for a quorum (leader.maxTimeToWaitForEpoch). After this time, the leader
   * gives up early if a server that voted for it is LOOKING again. If null, the leader never gives up early.
   */
  readonly epochWaitMs: number | null;
}

/** The settings that control how a leader synchronizes learners (ZKDatabase, LearnerHandler, LearnerSyncThrottler). */
export interface LearnerSyncSettings {
  /** The number of committed transactions that are kept in memory (commitLogCount). The minimum is 500. */
  readonly commitLogCount: number;
  /**
   * The amount of transaction log that may be read to sync one learner, as a fraction of the newest snapshot's size. A
   * negative value disables syncing from the log, and null means that the key is not set.
   */
  readonly snapshotSizeFactor: number | null;
  /** Whether learners always receive a full snapshot (forceSnapshotSync). */
  readonly forceSnapshot: boolean;
  /**
   * The limit on concurrent SNAP syncs (leader.maxConcurrentSnapSyncs). At this limit, the leader rejects further
   * observers.
   */
  readonly snapsMax: number;
  /**
   * The limit on concurrent DIFF syncs (leader.maxConcurrentDiffSyncs). At this limit, the leader rejects further
   * observers.
   */
  readonly diffsMax: number;
}

export const DEFAULT_LEARNER_SYNC_SETTINGS: LearnerSyncSettings = {
  commitLogCount: 500,
  snapshotSizeFactor: null,
  forceSnapshot: false,
  snapsMax: 10,
  diffsMax: 100,
};

/**
 * Reads the properties that only ensemble members use.
 *
 * @throws ConfigError with a message that names the property and its value.
 */
export function readMemberSettings(properties: JavaProperties): MemberSettings {
  const keys = new ConfigKeyReader(properties);
  const readNumber = (key: string): number => keys.number(key);
  const nullIfBelow = (value: number, min: number): number | null => (value < min ? null : value);
  const factor = keys.rawValue('snapshotSizeFactor') === null ? null : keys.number('snapshotSizeFactor');
  return {
    readOnlyMode: keys.flag('readonlymode.enabled'),
    leaderServes: keys.flag('leaderServes'),
    checksAclsEarly: keys.flag('enableEagerACLCheck'),
    observerMasterPort:
      keys.rawValue('observerMasterPort') === null ? null : nullIfBelow(readNumber('observerMasterPort'), 1),
    election: {
      connectTimeoutMs: readNumber('cnxTimeout'),
      greetingTimeoutMs: nullIfBelow(readNumber('quorumCnxnTimeoutMs'), 1),
      bindAttempts: readNumber('electionPortBindRetry'),
      minIntervalMs: readNumber('fastleader.minNotificationInterval'),
      maxIntervalMs: readNumber('fastleader.maxNotificationInterval'),
      epochWaitMs: nullIfBelow(readNumber('leader.maxTimeToWaitForEpoch'), 0),
    },
    leaderRetryMs: readNumber('leaderConnectDelayDuringRetryMs'),
    observerDelayMs: readNumber('observer.election.DelayMs'),
    observerConnectDelayMs: readNumber('observer.reconnectDelayMs'),
    sync: {
      commitLogCount: Math.max(DEFAULT_LEARNER_SYNC_SETTINGS.commitLogCount, readNumber('commitLogCount')),
      // A factor above 1 is meaningless, so fall back to the default, as Apache's server does.
      snapshotSizeFactor: factor !== null && factor > 1 ? null : factor,
      forceSnapshot: keys.flag('forceSnapshotSync'),
      snapsMax: readNumber('leader.maxConcurrentSnapSyncs'),
      diffsMax: readNumber('leader.maxConcurrentDiffSyncs'),
    },
  };
}
