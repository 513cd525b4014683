/** Adds the traffic feature to the UI. */

import { Activity, CircleDot } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { appStartHooks } from '#app/shared/view/base/start-hooks.ts';
import { hasLiveServers, isDataDirConnection, registerView } from '#app/shared/view/base/views.ts';
import { statusBarWarningProviders } from '#app/workbench/view/extensions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { healthTabExtensions } from '../../health/view/extensions.ts';
import { useHealthStore } from '../../health/view/store.ts';
import { useTrafficStore } from './store.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { trafficMessages } from './i18n/en/traffic.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    traffic: typeof trafficMessages;
  }
}

registerMessages('traffic', trafficMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    traffic: true;
  }
}

declare module '../../health/view/extensions.ts' {
  interface HealthSections {
    traffic: true;
  }
}

const keywords = [
  'top',
  'load',
  'hot',
  'polling',
  'clients',
  'tcpdump',
  'pcap',
  '流量',
  '负载',
  '热点',
  '轮询',
  '抓包',
];

healthTabExtensions.add({
  id: 'traffic',
  label: 'traffic.view.traffic.name',
  component: defineAsyncComponent(() => import('./TrafficTab.vue')),
  toolbar: defineAsyncComponent(() => import('./TrafficToolbar.vue')),
});

registerView('traffic', {
  title: 'traffic.view.traffic.name',
  commandTitle: 'traffic.command.openTraffic',
  keywords,
  order: 55,
  icon: Activity,
  location: 'tab',
  isAvailable: isDataDirConnection,
  component: defineAsyncComponent(() => import('./DataDirTrafficView.vue')),
});

// A live connection has its traffic in Health, which the same command opens.
appStartHooks.add(() => {
  const workbench = useWorkbenchStore();
  useCommandsStore().register('showTraffic', {
    run: () => useHealthStore().show(workbench.shownId ?? '', 'traffic'),
    enabled: () => workbench.shown !== undefined && hasLiveServers(workbench.shown),
  });
});

// A capture continues while its tab is hidden, so the status bar shows it.
statusBarWarningProviders.add(({ connectionId }) => {
  const store = useTrafficStore();
  const { live, capture } = store.of(connectionId);
  if (live.activity === null || capture === null) return undefined;
  const { t } = useText();
  return {
    icon: CircleDot,
    label: t('traffic.live.status', { host: capture.sshHost }),
    tooltip: t('traffic.command.openTraffic'),
    run() {
      store.put(connectionId, { source: 'live' });
      useHealthStore().show(connectionId, 'traffic');
    },
  };
});
