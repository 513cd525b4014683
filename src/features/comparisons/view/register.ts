/** Adds the comparisons feature to the UI. */

import { Scale } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerView } from '../../../app/view/base/views.ts';
import { canUsePlayground } from '../../playground/view/can-use-playground.ts';
import './messages.ts';

declare module '../../../app/view/base/views.ts' {
  interface Views {
    comparisons: true;
  }
}

registerView('comparisons', {
  title: 'comparisons.view.comparisons.name',
  commandTitle: 'comparisons.view.comparisons.show',
  order: 120,
  icon: Scale,
  place: 'tab',
  isAvailable: canUsePlayground,
  hasContent: () => false,
  component: defineAsyncComponent(() => import('./ComparisonsView.vue')),
});
