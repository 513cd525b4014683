/** Provides the firing alerts of a connection to the parts of the UI outside the Health view. */

import { useEnsembleStatusStore, type FiringHealthAlert } from '#app/ensemble/view/stores/status-store.ts';
import type { HealthAlert } from '../contract.ts';
import { hasAlertRecovered, isCriticalAlert, isAlertImpliedByEnsembleHealth } from '../core/alert-status.ts';
import { useHealthStore } from './store.ts';

const listFiring = (connectionId: string): readonly HealthAlert[] => useHealthStore().of(connectionId)?.alerts ?? [];

export const listStatusIndicatorAlerts = (connectionId: string): FiringHealthAlert[] =>
  listFiring(connectionId).map((alert) => ({
    isCritical: isCriticalAlert(alert),
    isInVerdict: isAlertImpliedByEnsembleHealth(alert),
    hasRecovered: (status) => hasAlertRecovered(alert, status),
  }));

/**
 * Lists the firing alerts that must be shown in addition to the ensemble's status. An alert is omitted if the status
 * already reports the same problem, or if the status shows that the problem has ended.
 */
export function listAlertsNotShownInStatus(connectionId: string): HealthAlert[] {
  const status = useEnsembleStatusStore().of(connectionId);
  if (status === null) return [];
  return listFiring(connectionId).filter(
    (alert) => !hasAlertRecovered(alert, status) && !isAlertImpliedByEnsembleHealth(alert),
  );
}
