/** The actions for a point of History that is in a data directory or a backup archive. */

import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { PointContext } from '#app/history/view/extensions.ts';
import type { MenuAction } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { useDataDirStore } from './store.ts';

interface OpenedZnode {
  readonly connectionId: string;
  readonly path: string;
}

/** Shows the znode in the files. Returns null if they could not be moved to the compared state. */
async function browse(file: string, { connectionId, path, evidence }: PointContext): Promise<OpenedZnode | null> {
  const connections = useConnectionsStore();
  const dataDirs = useDataDirStore();
  const workbench = useWorkbenchStore();
  const live = connections.byId.get(connectionId);

  const { connectionId: openedId } = await connections.openFile(
    file,
    false,
    () => undefined,
    new AbortController().signal,
  );
  dataDirs.of(openedId).targetProfileId ??= live?.profileId ?? null;
  const hasMoved = evidence?.zxid === undefined || (await dataDirs.seek(openedId, { to: 'zxid', zxid: evidence.zxid }));

  const pathInFile = evidence ? `/${evidence.below}` : toAbsolutePath(live?.chroot || '/', path.slice(1));
  workbench.show(openedId);
  workbench.openNode(openedId, pathInFile);
  return hasMoved ? { connectionId: openedId, path: pathInFile } : null;
}

export function listPointActions(context: PointContext): MenuAction[] {
  const { kind, file } = context.point;
  if (file === undefined || (kind !== 'logs' && kind !== 'backup')) return [];

  const { t } = useText();
  const item = (id: 'browse' | 'save' | 'openLocally', next?: (opened: OpenedZnode) => unknown): MenuAction => ({
    id,
    label: t(`timeline.point.${id}`),
    run: () =>
      void browse(file, context)
        .then((opened) => opened && next?.(opened))
        .catch((error: unknown) => useToastsStore().showError(t('timeline.point.failed'), error)),
  });
  if (context.evidence?.zxid === undefined) return [item('browse')];

  return [
    item('browse'),
    item('openLocally', ({ connectionId }) => useDataDirStore().startLocalServer(connectionId)),
    item('save', (opened) => useDialogsStore().open({ kind: 'transfer', what: 'export', ...opened })),
  ];
}
