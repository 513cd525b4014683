/** Adds the bulk-edit feature to the UI. */

import { KeyRound, Replace } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { nodeSelectionActions } from '#app/explorer/view/use-bulk-node-commands.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { registerDialog, useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { bulkEditMessages } from './i18n/en/bulk-edit.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    bulkEdit: typeof bulkEditMessages;
  }
}

registerMessages('bulkEdit', bulkEditMessages);

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    changeAcls: {
      readonly connectionId: string;
      readonly paths: readonly string[];
      readonly found?: ZnodesSelectedFromSearch | undefined;
    };
  }
}

const ValuesDialog = defineAsyncComponent(() => import('./BulkValueDialog.vue'));
const AclsDialog = defineAsyncComponent(() => import('./BulkAclDialog.vue'));

registerDialog('changeValues', ValuesDialog);
registerDialog('changeAcls', AclsDialog);

for (const [kind, icon, order] of [
  ['changeValues', Replace, 10],
  ['changeAcls', KeyRound, 20],
] as const) {
  nodeSelectionActions.add(({ connectionId, paths, supportsWrites, found }) => {
    if (!supportsWrites) return undefined;
    const run = (): void => useDialogsStore().open({ kind, connectionId, paths, found: found?.() });
    return { id: kind, icon, label: useText().t(`bulkEdit.${kind}`), run };
  }, order);
}
