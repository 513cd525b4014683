/** Adds the lab feature to the UI. */

import { Microscope } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerView } from '#app/shared/view/base/views.ts';
import { statusBarWarningProviders } from '#app/workbench/view/extensions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { canUsePlayground } from '../../playground/view/can-use-playground.ts';
import { findWritableLocalEnsemble } from './find-lab-ensemble.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { labMessages } from './i18n/en/lab.ts';
import './i18n/en/backend-wording.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    lab: typeof labMessages;
  }
}

registerMessages('lab', labMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    lab: true;
  }
}

registerView('lab', {
  title: 'lab.view.lab.name',
  commandTitle: 'lab.view.lab.show',
  keywords: ['tutorial', 'walkthrough', 'partition', 'fault', 'zab', '教程', '导览', '故障'],
  order: 90,
  icon: Microscope,
  location: 'tab',
  // Any writable local connection can run the protocol comparison, but only a local ensemble gets a button in the rail.
  isAvailable: (state) => findWritableLocalEnsemble(state) !== undefined || canUsePlayground(state),
  hasContent: (connectionId) => findWritableLocalEnsemble(useConnectionsStore().byId.get(connectionId)) !== undefined,
  component: defineAsyncComponent(() => import('./LabView.vue')),
});

statusBarWarningProviders.add((connection) => {
  if (findWritableLocalEnsemble(connection)?.usedByLab !== true) return undefined;
  const { t } = useText();
  const run = (): void => useWorkbenchStore().openView(connection.connectionId, 'lab');
  return { icon: Microscope, label: t('lab.isOpen'), tooltip: t('lab.isOpenAbout'), run };
});
