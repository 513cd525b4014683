/** Adds the health feature to the UI. */

import { Bell, ChartLine } from '@lucide/vue';
import { computed, defineAsyncComponent } from 'vue';
import { appStartHooks } from '#app/shared/view/base/start-hooks.ts';
import { hasLiveServers, registerView } from '#app/shared/view/base/views.ts';
import { clusterSectionSlot } from '#app/ensemble/view/extensions.ts';
import { viewListBadgeProviders } from '#app/workbench/view/extensions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { firingAlertProviders } from '#app/ensemble/view/stores/status-store.ts';
import { backupNoticeSlot } from '../../backup/view/extensions.ts';
import { listStatusIndicatorAlerts } from './active-alerts.ts';
import { useHealthStore } from './store.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { healthMessages } from './i18n/en/health.ts';
import './i18n/en/backend-wording.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    health: typeof healthMessages;
  }
}

registerMessages('health', healthMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    health: true;
  }
}

firingAlertProviders.add(listStatusIndicatorAlerts);
backupNoticeSlot.add(defineAsyncComponent(() => import('./BackupAlertNotices.vue')));
clusterSectionSlot.add(defineAsyncComponent(() => import('./LeaderElections.vue')));

registerView('health', {
  title: 'health.view.health.name',
  commandTitle: 'health.view.health.show',
  keywords: [
    'monitor',
    'metrics',
    'alerts',
    'checks',
    'mntr',
    'ruok',
    'prometheus',
    'forecast',
    'rollover',
    'overflow',
    '预测',
    '健康',
    '指标',
    '告警',
    '巡检',
  ],
  order: 50,
  icon: ChartLine,
  location: 'tab',
  worksDisconnected: true,
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./HealthView.vue')),
});

// Create the health store when the app starts. The store shows notifications for new alerts, even if the Health view
// has never been opened.
appStartHooks.add(() => void useHealthStore());

viewListBadgeProviders.add((connection) =>
  computed(() => {
    const alertCount = useHealthStore().of(connection().connectionId)?.alerts.length ?? 0;
    return alertCount > 0
      ? {
          health: {
            figure: alertCount,
            icon: Bell,
            note: useText().count('status.alarmCount', alertCount),
            troubled: true,
          },
        }
      : {};
  }),
);
