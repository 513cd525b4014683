/** Adds the console feature to the UI. */

import { Terminal } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { hasLiveServers, registerView } from '#app/shared/view/base/views.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { consoleMessages } from './i18n/en/console.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    console: typeof consoleMessages;
  }
}

registerMessages('console', consoleMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    console: true;
  }
}

registerView('console', {
  title: 'console.view.console.name',
  commandTitle: 'console.view.console.show',
  keywords: [
    'zkCli',
    'terminal',
    'shell',
    'cli',
    'ls',
    'get',
    'set',
    'create',
    'delete',
    'deleteall',
    'rmr',
    'stat',
    'getAcl',
    'setAcl',
    'addauth',
    'whoami',
    'sync',
    'reconfig',
    'multi',
    '终端',
    '命令行',
  ],
  order: 130,
  icon: Terminal,
  location: 'panel',
  keys: ['Mod+Shift+Y'],
  isAvailable: hasLiveServers,
  component: defineAsyncComponent(() => import('./ConsolePanel.vue')),
});
