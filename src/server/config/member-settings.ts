/** What Apache's members of an ensemble take as Java system properties, read and checked (QuorumPeer, Leader, Learner). */

import { KeyReader } from './keys/key-reader.ts';
import type { Properties } from './zoo-cfg.ts';

export interface MemberSettings {
  /** readonlymode.enabled: without a leader, clients that may read only are served. */
  readonly readOnlyMode: boolean;
  /** leaderServes: a leader takes clients itself. */
  readonly leaderServes: boolean;
  /** enableEagerACLCheck: writes that their ACLs forbid are refused before they go to the leader. */
  readonly checksAclsEarly: boolean;
  /** observerMasterPort: followers take observers there, and observers go there; null where the leader takes them. */
  readonly observerMasterPort: number | null;
  readonly election: ElectionSettings;
  /** leaderConnectDelayDuringRetryMs: between two tries to reach a leader. */
  readonly leaderRetryMs: number;
  /** observer.election.DelayMs: how long an observer that lost its leader waits at most before it looks for one. */
  readonly observerDelayMs: number;
  /** observer.reconnectDelayMs: how long at most before it connects to the leader that it has found. */
  readonly observerConnectDelayMs: number;
  readonly sync: SyncSettings;
}

/** QuorumCnxManager, FastLeaderElection, Leader */
export interface ElectionSettings {
  /** cnxTimeout */
  readonly connectTimeoutMs: number;
  /** quorumCnxnTimeoutMs: for the greeting of who connects; null: syncLimit ticks. */
  readonly greetingTimeoutMs: number | null;
  /** electionPortBindRetry: so often the port is tried; 0: without end. */
  readonly bindAttempts: number;
  /** fastleader.minNotificationInterval */
  readonly minIntervalMs: number;
  /** fastleader.maxNotificationInterval */
  readonly maxIntervalMs: number;
  /** leader.maxTimeToWaitForEpoch: a leader gives up after so long when one of its voters looks again; null: never. */
  readonly epochWaitMs: number | null;
}

/** How a leader brings learners up to date (ZKDatabase, LearnerHandler, LearnerSyncThrottler). */
export interface SyncSettings {
  /** commitLogCount: committed transactions kept in memory, at least 500. */
  readonly commitLogCount: number;
  /** snapshotSizeFactor: what may be read from the log for one learner, as a part of the newest snapshot; below 0: nothing. Null: not set. */
  readonly snapshotSizeFactor: number | null;
  /** forceSnapshotSync */
  readonly forceSnapshot: boolean;
  /** leader.maxConcurrentSnapSyncs: an observer that comes while so many learners are sent snapshots must come again. */
  readonly snapsMax: number;
  /** leader.maxConcurrentDiffSyncs: likewise of those that are sent transactions. */
  readonly diffsMax: number;
}

export const SYNC_DEFAULTS: SyncSettings = {
  commitLogCount: 500,
  snapshotSizeFactor: null,
  forceSnapshot: false,
  snapsMax: 10,
  diffsMax: 100,
};

/**
 * Reads the properties that only members heed.
 *
 * @throws ConfigError naming the property and the value
 */
export function readMemberSettings(properties: Properties): MemberSettings {
  const keys = new KeyReader(properties);
  const whole = (key: string): number => keys.whole(key);
  const orNull = (value: number, least: number): number | null => (value < least ? null : value);
  const factor = keys.given('snapshotSizeFactor') === null ? null : keys.whole('snapshotSizeFactor');
  return {
    readOnlyMode: keys.flag('readonlymode.enabled'),
    leaderServes: keys.flag('leaderServes'),
    checksAclsEarly: keys.flag('enableEagerACLCheck'),
    observerMasterPort: keys.given('observerMasterPort') === null ? null : orNull(whole('observerMasterPort'), 1),
    election: {
      connectTimeoutMs: whole('cnxTimeout'),
      greetingTimeoutMs: orNull(whole('quorumCnxnTimeoutMs'), 1),
      bindAttempts: whole('electionPortBindRetry'),
      minIntervalMs: whole('fastleader.minNotificationInterval'),
      maxIntervalMs: whole('fastleader.maxNotificationInterval'),
      epochWaitMs: orNull(whole('leader.maxTimeToWaitForEpoch'), 0),
    },
    leaderRetryMs: whole('leaderConnectDelayDuringRetryMs'),
    observerDelayMs: whole('observer.election.DelayMs'),
    observerConnectDelayMs: whole('observer.reconnectDelayMs'),
    sync: {
      commitLogCount: Math.max(SYNC_DEFAULTS.commitLogCount, whole('commitLogCount')),
      // More than a snapshot's own size makes no sense: Apache's server takes the default for it.
      snapshotSizeFactor: factor !== null && factor > 1 ? null : factor,
      forceSnapshot: keys.flag('forceSnapshotSync'),
      snapsMax: whole('leader.maxConcurrentSnapSyncs'),
      diffsMax: whole('leader.maxConcurrentDiffSyncs'),
    },
  };
}
