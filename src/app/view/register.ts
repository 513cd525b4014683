/** Registers the app's own views. */

import { Activity, Eye, Gauge, ScrollText } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { hasLiveServers, isDataDirConnection, registerView } from './base/views.ts';
import './components/activity/register.ts';
import './components/cluster/register.ts';

registerView('overview', {
  title: 'view.overview.name',
  commandTitle: 'view.overview.show',
  order: 10,
  icon: Gauge,
  place: 'tab',
  isAvailable: (state) => hasLiveServers(state) || isDataDirConnection(state),
  component: defineAsyncComponent(() => import('./components/workbench/ConnectionHomeView.vue')),
});

registerView('watches', {
  title: 'view.watches.name',
  commandTitle: 'view.watches.show',
  order: 30,
  icon: Eye,
  place: 'tab',
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./components/watches/WatchesView.vue')),
});

registerView('feed', {
  title: 'view.feed.name',
  commandTitle: 'view.feed.show',
  order: 130,
  icon: Activity,
  place: 'panel',
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./components/panels/FeedPanel.vue')),
});

registerView('requests', {
  title: 'view.requests.name',
  commandTitle: 'view.requests.show',
  order: 150,
  icon: ScrollText,
  place: 'panel',
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./components/panels/RequestsPanel.vue')),
});
