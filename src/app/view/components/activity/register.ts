/** Registers the Activity view, whose jobs open as tabs, and the Compare view. */

import { GitCompare, History } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerView } from '../../base/views.ts';
import { useText } from '../../i18n/use-text.ts';

const JobTab = defineAsyncComponent(() => import('../jobs/JobTab.vue'));

registerView('activity', {
  title: 'view.activity.name',
  commandTitle: 'view.activity.show',
  order: 80,
  icon: History,
  place: 'tab',
  component: defineAsyncComponent(() => import('./ActivityView.vue')),
  each: { component: JobTab, title: () => useText().t('view.activity.name') },
});

registerView('compare', {
  title: 'view.compare.name',
  commandTitle: 'view.compare.show',
  order: 85,
  icon: GitCompare,
  place: 'tab',
  hasContent: () => false,
  component: JobTab,
  each: { component: JobTab, title: () => useText().t('view.compare.name') },
});
