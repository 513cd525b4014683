/**
 * Holds the alerts and the latest health check report of each open connection. New alerts are shown as toasts, and
 * optionally as desktop notifications.
 */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import type { EventPayload } from '#app/shared/contract/contract.ts';
import type { HealthCheckReport, HealthTimeSeries, HealthMonitorState, TestDeliveryResult } from '../contract.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import type { HealthSection } from './extensions.ts';
import { formatConfidenceLabelSuffix, localizeHealthFinding } from './finding-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { activateWindow } from '#app/workbench/view/stores/activate-window.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

/**
 * Returns the permission to show desktop notifications. It is `denied` if the Notification API is missing, as on a page
 * that is served to another machine without TLS.
 */
export const getNotificationPermission = (): NotificationPermission =>
  'Notification' in globalThis ? Notification.permission : 'denied';

function notifyAboutAlert({
  connectionId,
  desktop,
  transition: { state, alert },
}: EventPayload<'health.alertChanged'>): void {
  const { t } = useText();
  const workbench = useWorkbenchStore();
  const connection = useConnectionsStore().byId.get(connectionId);
  if (connection === undefined) return;
  const { title: statement, why } = localizeHealthFinding(connectionId, alert, connection.servers);
  const title = statement + formatConfidenceLabelSuffix(alert.confidence);
  const text = t(`health.events.${state}`, { title });
  const show = (): void => {
    activateWindow();
    workbench.show(connectionId);
    useHealthStore().show(connectionId, 'alerts');
  };
  if (desktop && !document.hasFocus() && getNotificationPermission() === 'granted') {
    new Notification(escapeControlCharacters(connection.name), {
      body: state === 'firing' ? `${text}\n${why}` : text,
      tag: `${connectionId} ${alert.key} ${alert.sinceMs}`,
    }).onclick = show;
  }
  // The system may drop a notification silently, as macOS does for an unsigned app.
  if (state === 'firing') {
    useToastsStore().show(t('status.announcement', { name: connection.name, text: title }), alert.severity, {
      label: t('health.alerts.show'),
      run: show,
    });
  }
}

/** The health state of each open connection. Every action that calls the backend can throw ApiError. */
export const useHealthStore = defineStore('monitoring', () => {
  const states = shallowReactive(new Map<string, HealthMonitorState>());
  const checkReports = shallowReactive(new Map<string, HealthCheckReport>());
  const sections = shallowReactive(new Map<string, HealthSection>());

  getBackend().on('health.changed', (state) => states.set(state.connectionId, state));
  getBackend().on('health.alertChanged', notifyAboutAlert);
  onConnectionClosed((connectionId) => {
    states.delete(connectionId);
    checkReports.delete(connectionId);
    sections.delete(connectionId);
  });

  return {
    of: (connectionId: string): HealthMonitorState | undefined => states.get(connectionId),
    getCheckReport: (connectionId: string): HealthCheckReport | undefined => checkReports.get(connectionId),
    getSection: (connectionId: string): HealthSection => sections.get(connectionId) ?? 'metrics',
    setSection: (connectionId: string, section: HealthSection): void => void sections.set(connectionId, section),
    /** Opens the Health view on one of its sections. */
    show(connectionId: string, section: HealthSection): void {
      sections.set(connectionId, section);
      useWorkbenchStore().openView(connectionId, 'health');
    },
    async read(connectionId: string): Promise<void> {
      states.set(connectionId, await getBackend().call('health.state', { connectionId }));
    },
    async runChecks(connectionId: string, signal: AbortSignal): Promise<void> {
      checkReports.set(connectionId, await getBackend().call('health.check', { connectionId }, { signal }));
    },
    fetchTimeSeries: (
      connectionId: string,
      fromMs: number,
      toMs: number,
      pointsMax: number,
    ): Promise<HealthTimeSeries> => getBackend().call('health.span', { connectionId, fromMs, toMs, pointsMax }),
    saveRules: (connectionId: string, rules: string): Promise<null> =>
      getBackend().call('health.saveRules', { connectionId, rules }),
    testDelivery: (connectionId: string, rules: string): Promise<TestDeliveryResult> =>
      getBackend().call('health.testDelivery', { connectionId, rules }),
    silence: (connectionId: string, key: string, forMs: number): Promise<null> =>
      getBackend().call('health.silence', { connectionId, key, forMs }),
  };
});
