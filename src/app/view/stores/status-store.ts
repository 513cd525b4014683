/** The health of each ensemble that is open or runs here: one judgement, for every place that tells it. */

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
  /** The firing alarms, without those whose servers have already recovered. */
  readonly alarms: readonly StatusAlarm[];
  /** The colour for quorum and alarms together. `health.tone` covers only the quorum. */
  readonly tone: EnsembleHealth['tone'];
  /** When the servers were asked, where that is longer ago than it should be: nobody asks any more. */
  readonly oldSinceMs: number | null;
}

/** Three slow rounds. */
const OLD_AFTER_MS = 60_000;

/** The colour of an ensemble. It is never green while an alarm is active. */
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
    // Without the app behind this page, nothing is known.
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

  /** Null until its servers were asked, and while nobody can know. */
  const of = (connectionId: string): HealthView | null => byConnection.value.get(connectionId) ?? null;

  /** Of a saved connection: only when it is open, since nothing is connected to unasked. */
  function ofProfile(profileId: string): HealthView | null {
    const open = connections.list.find((state) => state.profileId === profileId);
    return open === undefined ? null : of(open.connectionId);
  }

  /** Of local servers, open or not; null when none of them runs. */
  function ofLab(lab: LocalEnsembleInfo): HealthView | null {
    const facts = app.link.kind === 'open' ? factsOfLab(lab) : null;
    if (facts === null) return null;
    const ensemble = deriveEnsembleStatus(facts);
    const alarms = ofProfile(lab.profileId)?.alarms.filter((alarm) => !alarm.hasRecovered(ensemble)) ?? [];
    return { ...ensemble, alarms, tone: rateTone(ensemble.health, alarms), oldSinceMs: null };
  }

  /** The state of one server of an open connection. */
  const stateOf = (profileId: string, server: string): ServerState =>
    ofProfile(profileId)?.states.get(server) ?? 'pending';

  return { byConnection, of, ofProfile, ofLab, stateOf };
});
