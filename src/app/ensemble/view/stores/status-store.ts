/** Computes the health of each connected or local ensemble in one place, so that all views show the same status. */

import { defineStore } from 'pinia';
import type { EnsembleHealth } from '#core/model/ensemble-health.ts';
import type { ServerStatus } from '../../contract/cluster.ts';
import { deriveEnsembleStatus, isEnsembleLeaderless, type EnsembleStatus } from '../../core/ensemble-status.ts';
import {
  isOutageDeliberate,
  mapMemberIds,
  toLocalEnsemblePollResult,
  toEnsemblePollResult,
  type ManagedEnsembleStatus,
} from '../../core/poll-result.ts';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import { createStableComputed } from '#app/shared/view/base/stable-computed.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { findServerOutliers } from './cluster-outliers.ts';
import { useClusterStore } from './cluster.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { listLocalEnsembles } from './local-servers.ts';

export type { EnsembleHealth, EnsembleHealthVerdict } from '#core/model/ensemble-health.ts';

/** A firing alert, reduced to the fields that affect the ensemble's displayed status. */
export interface FiringHealthAlert {
  /** Whether the alert is critical. A critical alert turns the status red, and any other alert turns it yellow. */
  readonly isCritical: boolean;
  /**
   * Whether the ensemble's quorum status already shows the problem that this alert reports. If so, the alert is not
   * included in the alert count.
   */
  readonly isInVerdict: boolean;
  /** Returns whether the ensemble's current status shows that the cause of this alert is gone. */
  readonly hasRecovered: (status: EnsembleStatus) => boolean;
}

/**
 * The extension point through which features report alerts. Each registered function returns the firing alerts of a
 * connection.
 */
export const firingAlertProviders = defineExtensionPoint<(connectionId: string) => readonly FiringHealthAlert[]>();

export interface EnsembleHealthSummary extends EnsembleStatus {
  /** The firing alerts, except those whose servers have already recovered. */
  readonly alerts: readonly FiringHealthAlert[];
  /**
   * The severity that determines the status colour. It reflects the quorum, lag and alerts, whereas `health.severity`
   * reflects only the quorum.
   */
  readonly severity: EnsembleHealth['severity'];
  /** The time of the last poll if the status is stale because polling has stopped, or null if it is current. */
  readonly oldSinceMs: number | null;
  /** Whether this is a local ensemble that the user has stopped. Its servers are then not reported as failed. */
  readonly isStopped: boolean;
  /** Whether the missing servers are local servers that the user has stopped, killed or paused. */
  readonly isDeliberate?: boolean;
  /** The voters that are far behind. They count as online, but may be unable to form a quorum. */
  readonly laggingVoters?: readonly string[];
  /** The myid of each address in `states`, if it is known. */
  readonly memberIds?: ReadonlyMap<string, bigint>;
}

/** The age at which an ensemble's status is stale. It equals three intervals of slow polling. */
const STALE_AFTER_MS = 60_000;

/**
 * Returns the severity that determines the colour of an ensemble's status. The status is never green while an alert is
 * firing or a voter lags. An outage that the user has caused is only a warning.
 */
function getStatusSeverity(
  { severity }: EnsembleHealth,
  active: readonly FiringHealthAlert[],
  laggingVoters: readonly string[],
  isDeliberate: boolean,
): EnsembleHealth['severity'] {
  if (severity === 'error') return isDeliberate && !active.some(({ isCritical }) => isCritical) ? 'warning' : severity;
  if (active.length === 0) return severity === 'ok' && laggingVoters.length > 0 ? 'warning' : severity;
  return active.some(({ isCritical }) => isCritical) ? 'error' : 'warning';
}

const listLaggingVoters = (servers: readonly ServerStatus[]): string[] =>
  servers.filter((each) => !each.observes && findServerOutliers(each, servers).has('lag')).map(({ server }) => server);

function summarizeStopped(ensemble: EnsembleStatus): EnsembleHealthSummary {
  const health: EnsembleHealth = { ...ensemble.health, severity: 'unknown', confidence: 'confirmed', notes: [] };
  return { ...ensemble, health, alerts: [], severity: 'unknown', oldSinceMs: null, isStopped: true };
}

/** Whether servers reply, but none has a leader, and the user has not caused that. */
export function hasQuorumOutage(connectionId: string): boolean {
  const summary = useEnsembleStatusStore().of(connectionId);
  return summary !== null && !summary.isStopped && !summary.isDeliberate && isEnsembleLeaderless(summary.health);
}

export const useEnsembleStatusStore = defineStore('health', () => {
  const app = useAppStore();
  const cluster = useClusterStore();
  const connections = useConnectionsStore();

  const byConnection = createStableComputed<ReadonlyMap<string, EnsembleHealthSummary>>(() => {
    const summaries = new Map<string, EnsembleHealthSummary>();
    // No status is known while the renderer has no link to the backend.
    if (app.link.kind !== 'open') return summaries;
    for (const { connectionId, profileId } of connections.list) {
      const { status, receivedAtMs } = cluster.of(connectionId);
      if (status === null) continue;
      const localEnsemble = listLocalEnsembles().find((each) => each.profileId === profileId);
      const ensemble = deriveEnsembleStatus(toEnsemblePollResult(status, localEnsemble));
      const memberIds = mapMemberIds(status.members, localEnsemble);
      if (localEnsemble?.state === 'stopped') {
        summaries.set(connectionId, { ...summarizeStopped(ensemble), memberIds });
        continue;
      }
      const alerts = firingAlertProviders.items
        .flatMap((listAlerts) => listAlerts(connectionId))
        .filter((alert) => !alert.hasRecovered(ensemble));
      const laggingVoters = listLaggingVoters(status.servers);
      const isDeliberate = isOutageDeliberate(localEnsemble?.servers ?? []);
      summaries.set(connectionId, {
        ...ensemble,
        alerts,
        severity: getStatusSeverity(ensemble.health, alerts, laggingVoters, isDeliberate),
        isDeliberate,
        oldSinceMs: app.nowMs - receivedAtMs > STALE_AFTER_MS ? status.atMs : null,
        laggingVoters,
        memberIds,
        isStopped: false,
      });
    }
    return summaries;
  });

  /** Returns the health of a connection, or null before the first poll and while the backend is unreachable. */
  const of = (connectionId: string): EnsembleHealthSummary | null => byConnection.value.get(connectionId) ?? null;

  /**
   * Returns the health of a saved connection, or null if it is not open. The app never connects only to check health.
   */
  function ofProfile(profileId: string): EnsembleHealthSummary | null {
    const open = connections.list.find((state) => state.profileId === profileId);
    return open === undefined ? null : of(open.connectionId);
  }

  /**
   * Returns the health of a local ensemble, or null if none of its servers is running. This also works without an open
   * connection to the ensemble.
   */
  function ofLocalEnsemble(localEnsemble: ManagedEnsembleStatus): EnsembleHealthSummary | null {
    const pollResult = app.link.kind === 'open' ? toLocalEnsemblePollResult(localEnsemble) : null;
    if (pollResult === null) return null;
    const ensemble = deriveEnsembleStatus(pollResult);
    const { alerts: firing = [], laggingVoters = [] } = ofProfile(localEnsemble.profileId) ?? {};
    const alerts = firing.filter((alert) => !alert.hasRecovered(ensemble));
    return {
      ...ensemble,
      alerts,
      severity: getStatusSeverity(ensemble.health, alerts, laggingVoters, isOutageDeliberate(localEnsemble.servers)),
      laggingVoters,
      memberIds: mapMemberIds(null, localEnsemble),
      oldSinceMs: null,
      isStopped: false,
    };
  }

  return { byConnection, of, ofProfile, ofLocalEnsemble };
});
