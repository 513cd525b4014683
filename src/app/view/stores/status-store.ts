/** The health of each ensemble that is open or runs here: one judgement, for every place that tells it. */

import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { Lab } from '../../../features/local-ensemble/contract.ts';
import type { Alarm } from '../../../features/health/contract.ts';
import type { EnsembleHealth } from '../../../core/model/ensemble-health.ts';
import {
  deriveEnsembleStatus,
  type EnsembleStatus,
  type ServerState,
} from '../../core/cluster/ensemble-status.ts';
import { useAppStore } from './app.ts';
import { useClusterStore } from './cluster.ts';
import { useConnectionsStore } from './connections.ts';
import { factsOfLab, factsOfRound } from '../../core/cluster/health-facts.ts';
import { useLocalEnsemblesStore } from '../../../features/local-ensemble/view/store.ts';
import { useMonitoringStore } from '../../../features/health/view/store.ts';
import { hasRecovered, rateTone } from '../../../features/health/core/alarm-status.ts';

export type { EnsembleHealth, Verdict } from '../../../core/model/ensemble-health.ts';

export type { ServerState } from '../../core/cluster/ensemble-status.ts';

export interface HealthView extends EnsembleStatus {
  /** The firing alarms, without those whose servers have already recovered. */
  readonly alarms: readonly Alarm[];
  /** The colour for quorum and alarms together. `health.tone` covers only the quorum. */
  readonly tone: EnsembleHealth['tone'];
  /** When the servers were asked, where that is longer ago than it should be: nobody asks any more. */
  readonly oldSinceMs: number | null;
}

/** Three slow rounds. */
const OLD_AFTER_MS = 60_000;

export const useHealthStore = defineStore('health', () => {
  const app = useAppStore();
  const cluster = useClusterStore();
  const connections = useConnectionsStore();
  const labs = useLocalEnsemblesStore();
  const monitoring = useMonitoringStore();

  const byConnection = computed<ReadonlyMap<string, HealthView>>(() => {
    const out = new Map<string, HealthView>();
    // Without the app behind this page, nothing is known.
    if (app.link.kind !== 'open') return out;
    for (const { connectionId, profileId } of connections.list) {
      const { status, cameMs } = cluster.of(connectionId);
      if (status === null) continue;
      const facts = factsOfRound(
        status,
        labs.labs.find((lab) => lab.profileId === profileId),
      );
      const ensemble = deriveEnsembleStatus(facts);
      const alarms = (monitoring.of(connectionId)?.alarms ?? []).filter((alarm) => !hasRecovered(alarm, ensemble));
      out.set(connectionId, {
        ...ensemble,
        alarms,
        tone: rateTone(ensemble.health, alarms),
        oldSinceMs: app.nowMs - cameMs > OLD_AFTER_MS ? status.atMs : null,
      });
    }
    return out;
  });

  /** Null until its servers were asked, and while nobody can know. */
  const of = (connectionId: string): HealthView | null => byConnection.value.get(connectionId) ?? null;

  /** Of a saved connection: only when it is open, since nothing is connected to unasked. */
  function ofProfile(profileId: string): HealthView | null {
    const open = connections.list.find((state) => state.profileId === profileId);
    return open === undefined ? null : of(open.connectionId);
  }

  /** Of local servers, open or not; null when none of them runs. */
  function ofLab(lab: Lab): HealthView | null {
    const facts = app.link.kind === 'open' ? factsOfLab(lab) : null;
    if (facts === null) return null;
    const ensemble = deriveEnsembleStatus(facts);
    const alarms = ofProfile(lab.profileId)?.alarms.filter((alarm) => !hasRecovered(alarm, ensemble)) ?? [];
    return { ...ensemble, alarms, tone: rateTone(ensemble.health, alarms), oldSinceMs: null };
  }

  /** The state of one server of an open connection. */
  const stateOf = (profileId: string, server: string): ServerState =>
    ofProfile(profileId)?.states.get(server) ?? 'pending';

  return { byConnection, of, ofProfile, ofLab, stateOf };
});
