/** Adds the quotas feature to the UI. */

import { Ruler } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerNodeCommand } from '#app/shared/view/base/commands.ts';
import { registerDialog, useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { mayHaveQuota, resolveQuotaTargetPath } from '#core/model/quota-nodes.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { quotasMessages } from './i18n/en/quotas.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    quotas: typeof quotasMessages;
  }
}

registerMessages('quotas', quotasMessages);

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureNodeCommands {
    editQuota: true;
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    quota: { readonly connectionId: string; readonly path: string };
  }
}

const QuotaDialog = defineAsyncComponent(() => import('./QuotaDialog.vue'));

registerDialog('quota', QuotaDialog);

registerNodeCommand('editQuota', {
  title: 'quotas.command.editQuota',
  keywords: ['setquota', 'listquota', 'delquota', 'limit', '限额', '限制'],
  icon: Ruler,
  menu: 'node:subtree',
  order: 70,
  live: true,
  when: ({ path }) => path !== null && mayHaveQuota(resolveQuotaTargetPath(path)),
  run: ({ connectionId, path }) =>
    useDialogsStore().open({ kind: 'quota', connectionId, path: resolveQuotaTargetPath(path) }),
});
