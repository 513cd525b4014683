/** Adds the transfer feature to the UI. */

import { Download, FolderInput, GitCompare, MoveRight, Upload } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { hasCommandTargetZnode, isBelowRoot } from '#app/shared/view/base/app-commands.ts';
import { registerNodeCommand, type ZnodeCommandTarget } from '#app/shared/view/base/commands.ts';
import { groupUnderCommonParent } from '#app/shared/view/base/common-parent.ts';
import { registerSelectionCommand, type SelectedZnodes } from '#app/explorer/view/use-bulk-node-commands.ts';
import { registerDialog, useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import type { TransferFormKind } from './transfer-form.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { transferMessages } from './i18n/en/transfer.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    transfer: typeof transferMessages;
  }
}

registerMessages('transfer', transferMessages);

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureNodeCommands {
    exportNode: true;
    importNode: true;
    copyNode: true;
    moveNode: true;
    compareNode: true;
  }
}

const TransferDialog = defineAsyncComponent(() => import('./TransferDialog.vue'));
const DeleteJobDialog = defineAsyncComponent(() => import('./DeleteJobDialog.vue'));

registerDialog('transfer', TransferDialog);

registerDialog('deleteJob', DeleteJobDialog);

const openForNode =
  (what: TransferFormKind) =>
  (node: ZnodeCommandTarget): void =>
    useDialogsStore().open({ kind: 'transfer', what, ...node });

const openForSelection =
  (what: TransferFormKind) =>
  ({ connectionId, paths, found }: SelectedZnodes): void =>
    useDialogsStore().open({
      kind: 'transfer',
      what,
      connectionId,
      exact: found !== undefined,
      ...groupUnderCommonParent(paths),
    });

registerNodeCommand('exportNode', {
  title: 'transfer.command.exportNode',
  keywords: ['backup', 'dump', 'download', 'folder', '备份', '下载'],
  icon: Download,
  menu: 'node:subtree',
  order: 10,
  live: true,
  fileFormats: ['dataDir'],
  when: hasCommandTargetZnode,
  run: openForNode('export'),
});

registerNodeCommand('importNode', {
  title: 'transfer.command.importNode',
  keywords: ['restore', 'upload', 'load', '恢复', '还原', '上传'],
  icon: Upload,
  menu: 'node:subtree',
  order: 20,
  live: true,
  destroys: true,
  when: hasCommandTargetZnode,
  run: openForNode('import'),
});

registerNodeCommand('copyNode', {
  title: 'transfer.command.copyNode',
  menuTitle: 'transfer.menu.copyNode',
  keywords: ['cp', 'clone', 'duplicate', 'migrate', 'mirror', '克隆', '迁移', '同步'],
  icon: FolderInput,
  menu: 'node:subtree',
  order: 30,
  when: hasCommandTargetZnode,
  run: openForNode('copy'),
});

registerNodeCommand('moveNode', {
  title: 'transfer.command.moveNode',
  menuTitle: 'transfer.menu.moveNode',
  keywords: ['mv', '迁移'],
  icon: MoveRight,
  menu: 'node:subtree',
  order: 40,
  live: true,
  destroys: true,
  when: isBelowRoot,
  run: openForNode('move'),
});

registerNodeCommand('compareNode', {
  title: 'transfer.command.compareNode',
  menuTitle: 'transfer.menu.compareNode',
  keywords: ['diff', 'compare subtrees', '对比', '差异'],
  icon: GitCompare,
  menu: 'node:subtree',
  order: 50,
  when: hasCommandTargetZnode,
  run: openForNode('compare'),
});

registerSelectionCommand('exportNode', 40, openForSelection('export'));
registerSelectionCommand('copyNode', 50, openForSelection('copy'));
