/** Computes the health of each connected or local ensemble in one place, so that all views show the same status. */

import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { EnsembleHealth } from '../../../core/model/ensemble-health.ts';
import { deriveEnsembleStatus, type EnsembleStatus, type ServerState } from '../../core/cluster/ensemble-status.ts';
import { factsOfLab, factsOfRound, type LocalEnsembleInfo } from '../../core/cluster/health-facts.ts';
import { defineExtensionPoint } from '../base/extension-point.ts';
import { useAppStore } from './app.ts';
import { useClusterStore } from './cluster.ts';
import { useConnectionsStore } from './connections.ts';
import { listLocalEnsembles } from './local-servers.ts';

export type { EnsembleHealth, Verdict } from '../../../core/model/ensemble-health.ts';

export type { ServerState } from '../../core/cluster/ensemble-status.ts';

/** A firing alarm, as far as it affects the status of its ensemble. */
export interface StatusAlarm {
  /** It turns the status red, not only yellow. */
  readonly isCritical: boolean;
  /** The verdict on the quorum already says the same, so the alarm is not counted beside it. */
  readonly isInVerdict: boolean;
  /** Whether the status already contradicts the alarm. */
  readonly hasRecovered: (status: EnsembleStatus) => boolean;
}

/** Each lists the firing alarms of a connection. */
export const alarmSources = defineExtensionPoint<(connectionId: string) => readonly StatusAlarm[]>();

export interface HealthView extends EnsembleStatus {
  /** The firing alerts, except those whose servers have already recovered. */
  readonly alarms: readonly StatusAlarm[];
  /** The colour for the quorum state and the alerts together. `health.tone` covers only the quorum. */
  readonly tone: EnsembleHealth['tone'];
  /** The time of the last poll if the status is stale because polling has stopped, or null if it is current. */
  readonly oldSinceMs: number | null;
}

/** A status is stale after three slow poll intervals. */
const OLD_AFTER_MS = 60_000;

/** Returns the tone that colours an ensemble's status. It is never green while an alert is firing. */
function rateTone({ tone }: EnsembleHealth, active: readonly StatusAlarm[]): EnsembleHealth['tone'] {
  if (tone === 'bad' || active.length === 0) return tone;
  return active.some(({ isCritical }) => isCritical) ? 'bad' : 'warning';
}

export const useHealthStore = defineStore('health', () => {
  const app = useAppStore();
  const cluster = useClusterStore();
  const connections = useConnectionsStore();

  const byConnection = computed<ReadonlyMap<string, HealthView>>(() => {
    const out = new Map<string, HealthView>();
    // No status is known while the renderer has no link to the backend.
    if (app.link.kind !== 'open') return out;
    for (const { connectionId, profileId } of connections.list) {
      const { status, cameMs } = cluster.of(connectionId);
      if (status === null) continue;
      const facts = factsOfRound(
        status,
        listLocalEnsembles().find((lab) => lab.profileId === profileId),
      );
      const ensemble = deriveEnsembleStatus(facts);
      const alarms = alarmSources.items
        .flatMap((listAlarms) => listAlarms(connectionId))
        .filter((alarm) => !alarm.hasRecovered(ensemble));
      out.set(connectionId, {
        ...ensemble,
        alarms,
        tone: rateTone(ensemble.health, alarms),
        oldSinceMs: app.nowMs - cameMs > OLD_AFTER_MS ? status.atMs : null,
      });
    }
    return out;
  });

  /** Returns the health of a connection, or null before the first poll and while the backend is unreachable. */
  const of = (connectionId: string): HealthView | null => byConnection.value.get(connectionId) ?? null;

  /**
   * Returns the health of a saved connection, or null if it is not open. The app never connects only to check health.
   */
  function ofProfile(profileId: string): HealthView | null {
    const open = connections.list.find((state) => state.profileId === profileId);
    return open === undefined ? null : of(open.connectionId);
  }

  /**
   * Returns the health of a local ensemble, whether or not a connection to it is open, or null if none of its servers
   * is running.
   */
  function ofLab(lab: LocalEnsembleInfo): HealthView | null {
    const facts = app.link.kind === 'open' ? factsOfLab(lab) : null;
    if (facts === null) return null;
    const ensemble = deriveEnsembleStatus(facts);
    const alarms = ofProfile(lab.profileId)?.alarms.filter((alarm) => !alarm.hasRecovered(ensemble)) ?? [];
    return { ...ensemble, alarms, tone: rateTone(ensemble.health, alarms), oldSinceMs: null };
  }

  /** Returns the state of one server of an open connection. */
  const stateOf = (profileId: string, server: string): ServerState =>
    ofProfile(profileId)?.states.get(server) ?? 'pending';

  return { byConnection, of, ofProfile, ofLab, stateOf };
});
