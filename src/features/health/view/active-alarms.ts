/** The firing alarms of a connection, for the places outside the Health view that show them. */

import { useHealthStore, type StatusAlarm } from '../../../app/view/stores/status-store.ts';
import type { Alarm } from '../contract.ts';
import { hasRecovered, isCritical, isInVerdict } from '../core/alarm-status.ts';
import { useMonitoringStore } from './store.ts';

const listFiring = (connectionId: string): readonly Alarm[] => useMonitoringStore().of(connectionId)?.alarms ?? [];

export const listStatusAlarms = (connectionId: string): StatusAlarm[] =>
  listFiring(connectionId).map((alarm) => ({
    isCritical: isCritical(alarm),
    isInVerdict: isInVerdict(alarm),
    hasRecovered: (status) => hasRecovered(alarm, status),
  }));

/** The alarms that the status of the ensemble neither contradicts nor already reports. */
export function listAlarmsBeyondVerdict(connectionId: string): Alarm[] {
  const status = useHealthStore().of(connectionId);
  if (status === null) return [];
  return listFiring(connectionId).filter((alarm) => !hasRecovered(alarm, status) && !isInVerdict(alarm));
}
