/** Adds stop checks and rolling restarts to the UI. */

import { ListRestart } from '@lucide/vue';
import { defineAsyncComponent, h } from 'vue';
import { appStartHooks } from '#app/shared/view/base/start-hooks.ts';
import { hasLiveServers, registerView } from '#app/shared/view/base/views.ts';
import { clusterActionSlot, memberColumnProviders } from '#app/ensemble/view/extensions.ts';
import { isStandalone } from '#app/ensemble/core/server-rows.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { statusBarWarningProviders } from '#app/workbench/view/extensions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { getStepNumber, isRunActive, isRunFinished } from '../contract/restart-run.ts';
import { useRestartStore } from './restart-store.ts';
import './members/register.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { maintenanceMessages } from './i18n/en/maintenance.ts';
import './members/messages.ts';
import './i18n/en/backend-wording.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    maintenance: typeof maintenanceMessages;
  }
}

registerMessages('maintenance', maintenanceMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    rollingRestart: true;
  }
}

registerView('rollingRestart', {
  title: 'maintenance.restart.name',
  commandTitle: 'maintenance.restart.show',
  keywords: ['reboot', 'upgrade', 'maintenance', 'servers', '重启', '升级', '维护'],
  order: 22,
  icon: ListRestart,
  location: 'tab',
  sidebar: 'none',
  worksDisconnected: true,
  isAvailable: (connection) =>
    hasLiveServers(connection) &&
    (!isStandalone(useClusterStore().of(connection.connectionId).status) ||
      useRestartStore().of(connection.connectionId).run !== null),
  component: defineAsyncComponent(() => import('./RollingRestartView.vue')),
});

clusterActionSlot.add(
  defineAsyncComponent(() => import('./RollingRestartButton.vue')),
  { order: 20 },
);
memberColumnProviders.add({
  title: 'maintenance.stop.column',
  help: 'maintenance.stop.help',
  cell: defineAsyncComponent({
    loader: () => import('./StopVerdictCell.vue'),
    loadingComponent: () => h('span', useText().t('maintenance.stop.checking')),
    delay: 0,
  }),
});

appStartHooks.add(() => void useRestartStore());

statusBarWarningProviders.add(({ connectionId }) => {
  const { run } = useRestartStore().of(connectionId);
  if (run === null || isRunFinished(run)) return undefined;
  const { t } = useText();
  const step = { step: getStepNumber(run), total: run.steps.length };
  const status = run.state === 'confirming' ? 'statusConfirming' : isRunActive(run) ? 'statusRunning' : 'statusStopped';
  return {
    icon: ListRestart,
    label: t(`maintenance.restart.${status}`, step),
    tooltip: t('maintenance.restart.show'),
    run: () => useWorkbenchStore().openView(connectionId, 'rollingRestart'),
  };
});
