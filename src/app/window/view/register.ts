/** Registers the app's own views and start-up work. */

import { Gauge, ScrollText } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { hasLiveServers, isDataDirConnection, registerView } from '../../shared/view/base/views.ts';
import { appStartHooks } from '../../shared/view/base/start-hooks.ts';
import { useMovedTabsStore } from '../../explorer/view/stores/moved-tabs.ts';
import { useBookmarksStore } from '../../workbench/view/stores/bookmarks.ts';
import { useUnreadStore } from '../../znodes/view/stores/unread.ts';
import '../../activity/view/register.ts';
import '../../watches/view/register.ts';
import '../../ensemble/view/register.ts';

appStartHooks.add(() => void useMovedTabsStore());
appStartHooks.add(() => useBookmarksStore().start());
appStartHooks.addForAll(() => useUnreadStore().start());

registerView('overview', {
  title: 'view.overview.name',
  commandTitle: 'view.overview.show',
  keywords: ['home', 'dashboard', 'status', 'ruok', '首页', '总览', '状态'],
  order: 10,
  icon: Gauge,
  location: 'tab',
  isAvailable: (state) => hasLiveServers(state) || isDataDirConnection(state),
  component: defineAsyncComponent(() => import('./ConnectionHomeView.vue')),
});

registerView('requests', {
  title: 'view.requests.name',
  commandTitle: 'view.requests.show',
  keywords: ['trace', 'traffic', 'latency', 'debug', '流量', '延迟'],
  order: 140,
  icon: ScrollText,
  location: 'panel',
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('../../watches/view/RequestsPanel.vue')),
});
