/** The actions for a snapshot or an export on the time strip of History. */

import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { PointContext } from '#app/history/view/extensions.ts';
import type { MenuAction } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { useSnapshotsStore } from './store.ts';

export const loadActions = async () => (await import('./use-snapshot-actions.ts')).useSnapshotActions();

function createItem(
  id: 'browse' | 'rehearse' | 'save' | 'rename' | 'delete',
  run: (actions: Awaited<ReturnType<typeof loadActions>>) => void,
): MenuAction {
  return { id, label: useText().t(`snapshots.actions.${id}`), run: () => void loadActions().then(run) };
}

function listExportActions({ connectionId, path, evidence }: PointContext): MenuAction[] {
  if (evidence === undefined) return [];

  const { file, below } = evidence;
  const chroot = useConnectionsStore().byId.get(connectionId)?.chroot || '/';
  const request = { kind: 'openExportLocally', file, below, path: toAbsolutePath(chroot, path.slice(1)) } as const;
  return [createItem('rehearse', () => useDialogsStore().open(request))];
}

export function listPointActions(context: PointContext): MenuAction[] {
  const { point, path } = context;
  if (point.kind === 'export') return listExportActions(context);

  const snapshot = useSnapshotsStore().all.find(({ id }) => id === point.snapshotId);
  if (snapshot === undefined) return [];
  return [
    createItem('browse', (actions) => actions.browse(snapshot, path)),
    createItem('rehearse', (actions) => actions.offerLocalEnsemble(snapshot)),
    createItem('save', (actions) => actions.save(snapshot)),
    createItem('rename', (actions) => actions.rename(snapshot)),
    { ...createItem('delete', (actions) => actions.offerRemoval(snapshot)), danger: true },
  ];
}
