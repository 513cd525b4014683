/** Registers the Cluster view and its count of online servers in the rail. */

import { Network } from '@lucide/vue';
import { computed, defineAsyncComponent } from 'vue';
import { hasLiveServers, registerView } from '../../shared/view/base/views.ts';
import { useEnsembleStatusStore } from './stores/status-store.ts';
import { useHealthTextFormatter } from './status/use-health-text-formatter.ts';
import { viewListBadgeProviders, type BadgesByViewName } from '../../workbench/view/extensions.ts';

registerView('cluster', {
  title: 'view.cluster.name',
  commandTitle: 'view.cluster.show',
  keywords: [
    'ensemble',
    'servers',
    'leader',
    'follower',
    'quorum',
    'zxid',
    'epoch',
    'stat',
    'srvr',
    'mntr',
    'conf',
    'config',
    'reconfig',
    '服务器',
    '成员',
    '选举',
  ],
  order: 20,
  icon: Network,
  location: 'tab',
  worksDisconnected: true,
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./ClusterView.vue')),
});

viewListBadgeProviders.addForAll((connection) =>
  computed((): BadgesByViewName => {
    const summary = useEnsembleStatusStore().of(connection().connectionId);
    if (summary === null || summary.isStopped || summary.health.all < 2) return {};
    const { up, all } = summary.health;
    const { severity } = summary.health.severity === 'error' ? summary : summary.health;
    const note = useHealthTextFormatter().formatSentence(summary);
    return {
      cluster: {
        text: `${['none', 'adrift'].includes(summary.health.verdict) ? '?' : up}/${all}`,
        note,
        warning: severity === 'warning',
        troubled: severity === 'error',
      },
    };
  }),
);
