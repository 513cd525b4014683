/** Adds subtree snapshots to the UI. */

import { Camera, RotateCcw, History } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { reviewNoticeSlot, reviewSourceSlot, type ReviewSlotProps } from '#app/compare/view/review/extensions.ts';
import { hasCommandTargetZnode } from '#app/shared/view/base/app-commands.ts';
import { registerNodeCommand } from '#app/shared/view/base/commands.ts';
import { registerDialog } from '#app/shared/view/stores/dialogs.ts';
import { znodeHistorySlot } from '#app/znodes/view/extensions.ts';
import { backupSectionSlot } from '../../backup/view/extensions.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { snapshotsMessages } from './i18n/en/snapshots.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    snapshots: typeof snapshotsMessages;
  }
}

registerMessages('snapshots', snapshotsMessages);

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureNodeCommands {
    snapshotNode: true;
    restoreSnapshot: true;
    showSnapshots: true;
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    nameSnapshot: { readonly id: string; readonly name: string };
  }
}

const NameSnapshotDialog = defineAsyncComponent(() => import('./NameSnapshotDialog.vue'));
const loadActions = async () => (await import('./use-snapshot-actions.ts')).useSnapshotActions();
const when = ({ work: { from } }: ReviewSlotProps): boolean => from.kind === 'file' && from.snapshot !== undefined;

registerDialog('nameSnapshot', NameSnapshotDialog);
znodeHistorySlot.add(defineAsyncComponent(() => import('./ZnodeSnapshots.vue')));
backupSectionSlot.add(defineAsyncComponent(() => import('./AllSnapshots.vue')));
reviewSourceSlot.add(
  defineAsyncComponent(() => import('./SnapshotPicker.vue')),
  { when },
);
reviewNoticeSlot.add(
  defineAsyncComponent(() => import('./SnapshotOriginNotice.vue')),
  { when },
);

registerNodeCommand('snapshotNode', {
  title: 'snapshots.command.snapshotNode',
  keywords: ['checkpoint', 'export', '检查点', '导出'],
  icon: Camera,
  menu: 'node:subtree',
  order: 5,
  live: true,
  when: hasCommandTargetZnode,
  run: ({ connectionId, path }) => void loadActions().then(({ take }) => take(connectionId, path)),
});

registerNodeCommand('restoreSnapshot', {
  title: 'snapshots.command.restoreSnapshot',
  keywords: ['revert', '还原'],
  icon: RotateCcw,
  menu: 'node:subtree',
  order: 6,
  live: true,
  when: hasCommandTargetZnode,
  run: ({ connectionId, path }) => void loadActions().then(({ restoreNewest }) => restoreNewest(connectionId, path)),
});
registerNodeCommand('showSnapshots', {
  title: 'snapshots.command.showSnapshots',
  keywords: ['list', '列表'],
  icon: History,
  menu: 'node:subtree',
  order: 7,
  live: true,
  when: hasCommandTargetZnode,
  run: ({ connectionId, path }) => void loadActions().then(({ showList }) => showList(connectionId, path)),
});
