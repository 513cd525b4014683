/** Adds the sessions feature to the UI. */

import { Users } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { hasLiveServers, registerView } from '#app/shared/view/base/views.ts';
import { ephemeralOwnerLinkExtensions } from '#app/znodes/view/extensions.ts';
import { useSessionsStore } from './store.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { sessionsMessages } from './i18n/en/sessions.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    sessions: typeof sessionsMessages;
  }
}

registerMessages('sessions', sessionsMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    sessions: true;
  }
}

ephemeralOwnerLinkExtensions.add({
  label: 'sessions.owner',
  open: (connectionId, sessionId) => void useSessionsStore().show(connectionId, sessionId),
});

registerView('sessions', {
  title: 'sessions.view.sessions.name',
  commandTitle: 'sessions.view.sessions.show',
  keywords: ['clients', 'connections', 'ephemeral', 'cons', 'dump', 'wchc', 'getEphemerals', '客户端', '临时节点'],
  order: 60,
  icon: Users,
  location: 'tab',
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./SessionsView.vue')),
});
