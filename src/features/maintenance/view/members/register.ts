/** Adds the Change members dialog to the Cluster view and to the command palette. */

import { defineAsyncComponent } from 'vue';
import { registerCommand } from '#app/shared/view/base/commands.ts';
import { clusterActionSlot } from '#app/ensemble/view/extensions.ts';
import { registerDialog } from '#app/shared/view/stores/dialogs.ts';

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureCommands {
    changeMembers: true;
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    changeMembers: { readonly connectionId: string };
  }
}

const MemberChangeDialog = defineAsyncComponent(() => import('./MemberChangeDialog.vue'));

registerDialog('changeMembers', MemberChangeDialog);
registerCommand('changeMembers', {
  title: 'maintenanceMembers.open',
  keywords: ['reconfig', 'membership', 'promote', 'observer', 'migrate', '扩容', '缩容', '迁移'],
  menu: 'file:connection',
});
clusterActionSlot.add(
  defineAsyncComponent(() => import('./ChangeMembersButton.vue')),
  { order: 10 },
);
