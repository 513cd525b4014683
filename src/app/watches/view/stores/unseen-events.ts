/** Counts the events of the user's watches that no list has shown, and sends their desktop notifications. */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { activateWindow } from '#app/workbench/view/stores/activate-window.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import type { EventFeedEntry } from '../../contract/watches.ts';
import { showWatchEvents } from '../use-start-watch.ts';

const NOTIFICATION_INTERVAL_MS = 30_000;

/** A notification never has the value, because the system may keep it, or show it on the lock screen. */
function notify(latest: EventFeedEntry, total: number): boolean {
  const { connectionId, path } = latest;
  const connection = useConnectionsStore().byId.get(connectionId);
  const isWanted = useAppStore().settings.notifyOfWatchEvents && !document.hasFocus();
  if (connection === undefined || !isWanted || globalThis.Notification?.permission !== 'granted') return false;
  const body = useText().count('watches.notification.body', total, { path: path ?? '/' });
  const show = (): void => {
    activateWindow();
    useWorkbenchStore().show(connectionId);
    showWatchEvents(connectionId);
  };
  new Notification(escapeControlCharacters(connection.name), { body }).onclick = show;
  // The system may drop a notification silently, as macOS does for an unsigned app.
  const { t } = useText();
  const text = t('status.announcement', { name: connection.name, text: body });
  useToastsStore().show(text, 'info', { label: t('jobs.job.show'), run: show });
  return true;
}

/** Notifies of a connection's first event at once, and sums up the later ones after each interval. */
function createNotifier() {
  const held = new Map<string, { latest: EventFeedEntry; total: number }>();
  return function add(latest: EventFeedEntry, total = 1): void {
    const { connectionId } = latest;
    const waiting = held.get(connectionId);
    if (waiting !== undefined) return void Object.assign(waiting, { latest, total: waiting.total + total });
    if (!notify(latest, total)) return;
    const next = { latest, total: 0 };
    held.set(connectionId, next);
    setTimeout(() => {
      held.delete(connectionId);
      if (next.total > 0) add(next.latest, next.total);
    }, NOTIFICATION_INTERVAL_MS);
  };
}

export const useUnseenEventsStore = defineStore('unseenWatchEvents', () => {
  const counts = shallowReactive(new Map<string, number>());
  const of = (connectionId: string): number => counts.get(connectionId) ?? 0;
  const markSeen = (connectionId: string): void => void counts.delete(connectionId);
  const addToNotification = createNotifier();

  getBackend().on('feed.entries', (entries) => {
    for (const entry of entries) {
      if (entry.watchId === null || !entry.type.startsWith('Node')) continue;
      counts.set(entry.connectionId, of(entry.connectionId) + 1);
      addToNotification(entry);
    }
  });
  useConnectionsStore().onClosed(markSeen);
  return { of, markSeen };
});
