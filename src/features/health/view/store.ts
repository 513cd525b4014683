/**
 * Holds the alerts and the latest health check report of each open connection. New alerts are shown as toasts or
 * desktop notifications.
 */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import type { EventPayload } from '../../../app/contract/contract.ts';
import type { Checkup, HealthSpan, MonitorState } from '../contract.ts';
import { harmless } from '../../../core/model/visible-text.ts';
import { wordConfidence, wordFinding } from './monitoring-text.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { activateWindow } from '../../../app/view/stores/activate-window.ts';
import { backend } from '../../../app/view/stores/backend.ts';
import { onConnectionClosed } from '../../../app/view/stores/connection-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';

/** Returns `denied` if the Notification API is missing, as on a page that is served to another machine without TLS. */
export const notificationPermission = (): NotificationPermission =>
  'Notification' in globalThis ? Notification.permission : 'denied';

function announce({ connectionId, desktop, news: { state, alarm } }: EventPayload<'health.news'>): void {
  const { t } = useText();
  const workbench = useWorkbenchStore();
  const connection = useConnectionsStore().byId.get(connectionId);
  if (connection === undefined) return;
  const { title: statement, why } = wordFinding(alarm, connection.servers);
  const title = statement + wordConfidence(alarm.confidence);
  const text = t(`health.events.${state}`, { title });
  const show = (): void => {
    activateWindow();
    workbench.show(connectionId);
    workbench.openView(connectionId, 'health');
  };
  if (desktop && !document.hasFocus() && notificationPermission() === 'granted') {
    new Notification(harmless(connection.name), {
      body: state === 'firing' ? `${text}\n${why}` : text,
      tag: `${connectionId} ${alarm.key} ${alarm.sinceMs}`,
    }).onclick = show;
  } else if (state === 'firing') {
    useToastsStore().say(t('status.news', { name: connection.name, text: title }), 'info', {
      label: t('health.alarms.show'),
      run: show,
    });
  }
}

/** Every action that calls the backend can throw ApiError. */
export const useMonitoringStore = defineStore('monitoring', () => {
  const states = shallowReactive(new Map<string, MonitorState>());
  const checkups = shallowReactive(new Map<string, Checkup>());

  backend().on('health.changed', (state) => states.set(state.connectionId, state));
  backend().on('health.news', announce);
  onConnectionClosed((connectionId) => {
    states.delete(connectionId);
    checkups.delete(connectionId);
  });

  return {
    of: (connectionId: string): MonitorState | undefined => states.get(connectionId),
    checkupOf: (connectionId: string): Checkup | undefined => checkups.get(connectionId),
    async read(connectionId: string): Promise<void> {
      states.set(connectionId, await backend().call('health.state', { connectionId }));
    },
    async check(connectionId: string, signal: AbortSignal): Promise<void> {
      checkups.set(connectionId, await backend().call('health.check', { connectionId }, { signal }));
    },
    span: (connectionId: string, fromMs: number, toMs: number, pointsMax: number): Promise<HealthSpan> =>
      backend().call('health.span', { connectionId, fromMs, toMs, pointsMax }),
    saveRules: (connectionId: string, rules: string): Promise<null> =>
      backend().call('health.saveRules', { connectionId, rules }),
    testDelivery: (connectionId: string, rules: string): Promise<string[]> =>
      backend().call('health.testDelivery', { connectionId, rules }),
    silence: (connectionId: string, key: string, forMs: number): Promise<null> =>
      backend().call('health.silence', { connectionId, key, forMs }),
  };
});
