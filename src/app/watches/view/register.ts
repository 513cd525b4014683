/** Registers the Watches view, its docked panel, its count in the rail, and the offer to resume watches. */

import { Eye } from '@lucide/vue';
import { computed, defineAsyncComponent, watch } from 'vue';
import { appStartHooks } from '../../shared/view/base/start-hooks.ts';
import { usePacedValue } from '../../shared/view/base/update-pacer.ts';
import { hasLiveServers, registerView } from '../../shared/view/base/views.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useBookmarksStore } from '../../workbench/view/stores/bookmarks.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWatchesStore } from './stores/watches.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { viewListBadgeProviders } from '../../workbench/view/extensions.ts';
import { resumeWatches, showWatchEvents } from './use-start-watch.ts';
import { useUnseenEventsStore } from './stores/unseen-events.ts';

registerView('watches', {
  title: 'view.watches.name',
  commandTitle: 'view.watches.show',
  keywords: ['addWatch', 'removewatches', 'watcher', 'events', '订阅', '事件'],
  order: 30,
  icon: Eye,
  location: 'tab',
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./WatchesView.vue')),
});

registerView('feed', {
  title: 'view.feed.name',
  commandTitle: 'view.feed.show',
  keywords: ['printwatches', 'notifications', '通知'],
  order: 160,
  icon: Eye,
  location: 'panel',
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./WatchEventsPanel.vue')),
});

viewListBadgeProviders.addForAll((connection) => {
  const watches = useWatchesStore();
  const figure = computed(() => watches.of(connection().connectionId).filter(({ ended }) => ended === null).length);
  const unseen = useUnseenEventsStore();
  const getUnseenCount = (): number => unseen.of(connection().connectionId);
  const unseenCount = usePacedValue(getUnseenCount, {
    getKey: () => getUnseenCount() > 0 && connection().connectionId,
  });
  return computed(() => {
    const { count } = useText();
    const events = unseenCount.value;
    if (events > 0)
      return {
        watches: { text: events > 99 ? '99+' : String(events), isNews: true, note: count('watches.unseen', events) },
      };
    return figure.value === 0 ? {} : { watches: { figure: figure.value, note: count('watches.active', figure.value) } };
  });
});

async function offerToResume(connectionId: string): Promise<void> {
  const { t, count } = useText();
  const watches = useWatchesStore();
  const bookmarks = useBookmarksStore();
  await bookmarks.waitUntilLoaded(connectionId);
  if (bookmarks.of(connectionId).watches.length === 0) return;
  await watches.track(connectionId);
  const { length } = watches.getResumable(connectionId);
  // The Watches view makes the same offer in a banner.
  if (length === 0 || useWorkbenchStore().activeTab(connectionId) === 'watches') return;
  const run = (): void => void resumeWatches(connectionId).then(() => showWatchEvents(connectionId));
  useToastsStore().show(
    count('watches.resume.offer', length),
    'info',
    { label: t('watches.resume.action'), run },
    connectionId,
  );
}

appStartHooks.add(() => {
  const connections = useConnectionsStore();
  const offered = new Set<string>();
  connections.onClosed((connectionId) => offered.delete(connectionId));
  watch(
    () => connections.liveSessions,
    (sessions) => {
      for (const { connectionId } of connections.list) {
        if (!sessions.has(connectionId) || offered.has(connectionId)) continue;
        offered.add(connectionId);
        // If the list cannot be loaded now, the Watches view makes the offer when it is opened.
        offerToResume(connectionId).catch(() => undefined);
      }
    },
    { immediate: true },
  );
});
