/** Adds subtree snapshots to the UI. */

import { Camera } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { storedSideProviders } from '#app/compare/view/extensions.ts';
import { reviewNoticeSlot, reviewSourceSlot, type ReviewSlotProps } from '#app/compare/view/review/extensions.ts';
import { pointProviders } from '#app/history/view/extensions.ts';
import { hasCommandTargetZnode } from '#app/shared/view/base/app-commands.ts';
import { registerNodeCommand, type ZnodeCommandTarget } from '#app/shared/view/base/commands.ts';
import { registerDialog } from '#app/shared/view/stores/dialogs.ts';
import { historyButtonExtensions } from '#app/znodes/view/extensions.ts';
import { backupSectionSlot } from '../../backup/view/extensions.ts';
import { useActivityStore } from '#app/jobs/view/stores/activity.ts';
import { writeGuards, type WriteScope } from '#app/shared/view/stores/write-guards.ts';
import type { SubtreeSnapshot } from '../contract.ts';
import { listPointActions, loadActions } from './point-actions.ts';
import { describeProgress, findRunningSnapshots } from './running-snapshots.ts';
import { useSnapshotsStore } from './store.ts';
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
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    nameSnapshot: { readonly id: string; readonly name: string };
    deleteSnapshot: { readonly snapshot: SubtreeSnapshot };
    openExportLocally: { readonly file: string; readonly below: string; readonly path: string };
    openSnapshotLocally: { readonly snapshot: SubtreeSnapshot };
    waitForSnapshot: {
      readonly connectionId: string;
      readonly scope: WriteScope;
      readonly completion: Promise<boolean>;
      readonly accept: () => void;
    };
  }
}

const NameSnapshotDialog = defineAsyncComponent(() => import('./NameSnapshotDialog.vue'));
const WaitForSnapshotDialog = defineAsyncComponent(() => import('./WaitForSnapshotDialog.vue'));
const when = ({ work: { from } }: ReviewSlotProps): boolean => from.kind === 'file' && from.snapshot !== undefined;

registerDialog('nameSnapshot', NameSnapshotDialog);
registerDialog(
  'openSnapshotLocally',
  defineAsyncComponent(() => import('./OpenInLocalEnsembleDialog.vue')),
);
registerDialog(
  'deleteSnapshot',
  defineAsyncComponent(() => import('./DeleteSnapshotDialog.vue')),
);
registerDialog(
  'openExportLocally',
  defineAsyncComponent(() => import('./OpenExportLocallyDialog.vue')),
);
registerDialog('waitForSnapshot', WaitForSnapshotDialog);
// A snapshot that holds the new value could not undo the change for which the user has taken it.
writeGuards.add((connectionId, scope, signal) => {
  const running = findRunningSnapshots(connectionId, scope);
  if (running.length === 0) return undefined;
  return import('./wait-for-snapshots.ts').then(({ waitForSnapshots }) =>
    waitForSnapshots(connectionId, scope, running, signal),
  );
});
storedSideProviders.add(async (connectionId, path) => (await loadActions()).listSides(connectionId, path));
backupSectionSlot.add(defineAsyncComponent(() => import('./AllSnapshots.vue')));
reviewSourceSlot.add(
  defineAsyncComponent(() => import('./SnapshotPicker.vue')),
  { when },
);
reviewNoticeSlot.add(
  defineAsyncComponent(() => import('./SnapshotOriginNotice.vue')),
  { when },
);

pointProviders.add({ getRevision: () => useSnapshotsStore().all, listActions: listPointActions });

const takeSnapshot = ({ connectionId, path }: ZnodeCommandTarget): void =>
  void loadActions().then(({ take }) => take(connectionId, path));

historyButtonExtensions.add({ label: 'snapshots.command.snapshotNode', icon: Camera, run: takeSnapshot }, -1);
registerNodeCommand('snapshotNode', {
  title: 'snapshots.command.snapshotNode',
  keywords: ['checkpoint', 'export', '检查点', '导出'],
  icon: Camera,
  menu: 'node:subtree',
  order: 5,
  live: true,
  when: hasCommandTargetZnode,
  run: takeSnapshot,
  getProgress({ connectionId, path }) {
    const [running] = findRunningSnapshots(connectionId, { znodes: [path] });
    return (
      running && { label: describeProgress(running), run: () => useActivityStore().showJob(running.job?.jobId ?? null) }
    );
  },
});
