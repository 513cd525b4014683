/** Renames a znode, selects it in the tree, and offers an undo. */

import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useZnodeOperationsStore } from '#app/jobs/view/stores/node-jobs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useMovedTabsStore } from '../stores/moved-tabs.ts';

/**
 * Returns a function that renames a znode in one transaction. `to` is the full new path, and `ephemerals` the number of
 * ephemeral descendants that the user has seen. The function throws ApiError on failure.
 */
export function useRenameNode(): (connectionId: string, path: string, to: string, ephemerals: number) => Promise<void> {
  const { t } = useText();
  const jobs = useZnodeOperationsStore();
  const toasts = useToastsStore();
  const tree = useTreeStore();
  const movedTabs = useMovedTabsStore();

  async function undo(connectionId: string, path: string, to: string): Promise<void> {
    try {
      await rename(connectionId, to, path, 0, false);
    } catch (thrown) {
      toasts.showError(t('rename.failed'), thrown, connectionId);
    }
  }

  async function rename(
    connectionId: string,
    path: string,
    to: string,
    ephemerals: number,
    undoable: boolean,
  ): Promise<void> {
    await jobs.rename(connectionId, path, to, ephemerals);
    await movedTabs.waitForTabs();
    void tree
      .of(connectionId)
      .refresh(getParentPath(to) ?? '/')
      .then(() => tree.of(connectionId).selectIfListed(to));
    const action = undoable ? { label: t('history.undo'), run: () => void undo(connectionId, path, to) } : undefined;
    toasts.show(
      t('rename.done', { from: escapeForDisplay(getZnodeName(path)), to: escapeForDisplay(getZnodeName(to)) }),
      'success',
      action,
      connectionId,
    );
  }

  return (connectionId, path, to, ephemerals) => rename(connectionId, path, to, ephemerals, true);
}
