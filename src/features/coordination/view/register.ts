/** Adds the coordination feature to the UI. */

import { Lock, Server } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerView } from '#app/shared/view/base/views.ts';
import { pointInTimeChangedListeners } from '#app/sources/view/stores/source-events.ts';
import { lensReportToolbarSlot, missingApplicationSlot } from '../../lenses/view/extensions.ts';
import { locksAndServicesToolbarSlot } from './extensions.ts';
import { useCoordinationStore } from './store.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { coordinationMessages } from './i18n/en/coordination.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    coordination: typeof coordinationMessages;
  }
}

registerMessages('coordination', coordinationMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    locks: true;
    services: true;
  }
}

pointInTimeChangedListeners.add((connectionId) => {
  const coordination = useCoordinationStore();
  if (coordination.of(connectionId).report !== null) coordination.clearSearch(connectionId);
});

lensReportToolbarSlot.add(
  defineAsyncComponent(() => import('./OpenServicesButton.vue')),
  { when: ({ lens }) => lens === 'dubbo' },
);
missingApplicationSlot.add(defineAsyncComponent(() => import('./RecipeViewLinks.vue')));

registerView('locks', {
  title: 'coordination.view.locks.name',
  commandTitle: 'coordination.view.locks.show',
  keywords: ['mutex', 'election', 'curator', 'holder', '分布式锁', '选举', '持有者'],
  order: 100,
  icon: Lock,
  location: 'tab',
  sidebar: 'apps',
  component: defineAsyncComponent(() => locksAndServicesToolbarSlot.loadWith(import('./locks/LocksView.vue'))),
});

registerView('services', {
  title: 'coordination.view.services.name',
  commandTitle: 'coordination.view.services.show',
  keywords: ['registry', 'discovery', 'dubbo', 'provider', 'consumer', '注册中心', '服务发现', '提供者', '消费者'],
  order: 105,
  icon: Server,
  location: 'tab',
  sidebar: 'apps',
  component: defineAsyncComponent(() => locksAndServicesToolbarSlot.loadWith(import('./services/ServicesView.vue'))),
});
