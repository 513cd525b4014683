/** Adds the health feature to the UI. */

import { ChartLine } from '@lucide/vue';
import { computed, defineAsyncComponent } from 'vue';
import { startHooks } from '../../../app/view/base/start-hooks.ts';
import { hasServers, registerView } from '../../../app/view/base/views.ts';
import { viewBadges } from '../../../app/view/components/workbench/extensions.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { alarmSources } from '../../../app/view/stores/status-store.ts';
import { listStatusAlarms } from './active-alarms.ts';
import { useHealthStore } from './store.ts';
import './messages.ts';

declare module '../../../app/view/base/views.ts' {
  interface Views {
    health: true;
  }
}

alarmSources.add(listStatusAlarms);

registerView('health', {
  title: 'health.view.health.name',
  commandTitle: 'health.view.health.show',
  order: 30,
  icon: ChartLine,
  place: 'tab',
  isAvailable: hasServers,
  component: defineAsyncComponent(() => import('./HealthView.vue')),
});

// The store shows notifications for new alerts, so it must exist before the view is opened.
startHooks.add(() => void useHealthStore());

viewBadges.add((connection) =>
  computed(() => {
    const figure = useHealthStore().of(connection().connectionId)?.alarms.length ?? 0;
    return figure > 0 ? { health: { figure, note: useText().count('status.alarmCount', figure), troubled: true } } : {};
  }),
);
