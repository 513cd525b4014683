/** Adds the playground feature to the UI. */

import { FlaskConical } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerView } from '#app/shared/view/base/views.ts';
import { locksAndServicesToolbarSlot } from '../../coordination/view/extensions.ts';
import { canUsePlayground } from './can-use-playground.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { playgroundMessages } from './i18n/en/playground.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    playground: typeof playgroundMessages;
  }
}

registerMessages('playground', playgroundMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    practice: true;
  }
}

locksAndServicesToolbarSlot.addLazy(() => import('./OpenPlaygroundButton.vue'));

registerView('practice', {
  title: 'playground.view.playground.name',
  commandTitle: 'playground.view.playground.show',
  keywords: ['playground', 'demo', 'try', '演练', '体验'],
  order: 170,
  icon: FlaskConical,
  location: 'panel',
  isAvailable: canUsePlayground,
  component: defineAsyncComponent(() => import('./PlaygroundPanel.vue')),
});
