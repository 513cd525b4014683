/** Creates the leader state machine for one epoch from the server's settings and stored state. */

import { LeaderStateMachine } from '../replication/leader/leader.ts';
import { chooseDesignatedLeader } from './quorum-config-tracker.ts';
import type { PeerEpochDeps } from './peer-epoch.ts';

/**
 * Creates the leader state machine for one epoch.
 *
 * @param configText Returns the configuration to send with NEWLEADER in the given epoch.
 */
export function createLeaderStateMachine(
  { sid, stored, configurations, limits, settings }: PeerEpochDeps,
  configText: (epoch: number) => string,
): LeaderStateMachine {
  const { snapshotSizeFactor, forceSnapshot, snapsMax: snap, diffsMax: diff } = settings.sync;
  return new LeaderStateMachine({
    ...limits,
    sid,
    rule: configurations.current.verifier,
    reconfiguration: {
      version: () => configurations.lastSeen.version,
      rules: () =>
        configurations.pending
          ? [configurations.current.verifier, configurations.lastSeen.verifier]
          : [configurations.current.verifier],
      designate: (_txn, acked) => chooseDesignatedLeader(configurations.lastSeen, configurations.current, sid, acked),
    },
    configVersion: configurations.lastSeen.version,
    configText,
    acceptedEpoch: stored.epochs.accepted,
    currentEpoch: stored.epochs.current,
    lastZxid: stored.lastLogged,
    committedLog: stored.committed,
    diskSyncAllowed: snapshotSizeFactor === null || snapshotSizeFactor >= 0,
    forceSnapshot,
    syncsMax: { snap, diff },
  });
}
