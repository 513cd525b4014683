/** Provides the firing alerts of a connection to the parts of the UI outside the Health view. */

import { useEnsembleStatusStore, type StatusAlarm } from '../../../app/view/stores/status-store.ts';
import type { HealthAlert } from '../contract.ts';
import { hasAlertRecovered, isCritical, isInVerdict } from '../core/alarm-status.ts';
import { useHealthStore } from './store.ts';

const listFiring = (connectionId: string): readonly HealthAlert[] => useHealthStore().of(connectionId)?.alarms ?? [];

export const listStatusAlarms = (connectionId: string): StatusAlarm[] =>
  listFiring(connectionId).map((alarm) => ({
    isCritical: isCritical(alarm),
    isInVerdict: isInVerdict(alarm),
    hasRecovered: (status) => hasAlertRecovered(alarm, status),
  }));

/**
 * Lists the firing alerts that add information to the ensemble's status. An alert is left out if the status already
 * reports its problem, or shows that the problem is over.
 */
export function listAlarmsBeyondVerdict(connectionId: string): HealthAlert[] {
  const status = useEnsembleStatusStore().of(connectionId);
  if (status === null) return [];
  return listFiring(connectionId).filter((alarm) => !hasAlertRecovered(alarm, status) && !isInVerdict(alarm));
}
