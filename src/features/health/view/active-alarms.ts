/** The firing alarms of a connection, for the places outside the Health view that show them. */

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

/** The alarms that the status of the ensemble neither contradicts nor already reports. */
export function listAlarmsBeyondVerdict(connectionId: string): HealthAlert[] {
  const status = useEnsembleStatusStore().of(connectionId);
  if (status === null) return [];
  return listFiring(connectionId).filter((alarm) => !hasAlertRecovered(alarm, status) && !isInVerdict(alarm));
}
