/** Adds the coordination feature to the UI. */

import { Lock, Server } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerView } from '../../../app/view/base/views.ts';
import { pointInTimeChangedListeners } from '../../../app/view/stores/source-events.ts';
import { locksAndServicesToolbarSlot } from './extensions.ts';
import { useCoordinationStore } from './store.ts';
import './messages.ts';

declare module '../../../app/view/base/views.ts' {
  interface Views {
    locks: true;
    services: true;
  }
}

pointInTimeChangedListeners.add((connectionId) => {
  const coordination = useCoordinationStore();
  if (coordination.of(connectionId).report !== null) coordination.clearSearch(connectionId);
});

registerView('locks', {
  title: 'coordination.view.locks.name',
  commandTitle: 'coordination.view.locks.show',
  order: 60,
  icon: Lock,
  place: 'tab',
  component: defineAsyncComponent(() => locksAndServicesToolbarSlot.loadWith(import('./locks/LocksView.vue'))),
});

registerView('services', {
  title: 'coordination.view.services.name',
  commandTitle: 'coordination.view.services.show',
  order: 70,
  icon: Server,
  place: 'tab',
  component: defineAsyncComponent(() => locksAndServicesToolbarSlot.loadWith(import('./services/ServicesView.vue'))),
});
