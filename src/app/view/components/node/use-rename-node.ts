/** Renames a znode, updates its open tabs and the tree, and offers an undo. */

import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { isInSubtree, getZnodeName, getParentPath } from '../../../../core/model/znode-path.ts';
import { isNonZnodeTabPath } from '../../base/tab-set.ts';
import type { ViewName } from '../../i18n/command-name.ts';
import { useText } from '../../i18n/use-text.ts';
import { useZnodeOperationsStore } from '../../stores/node-jobs.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useTreeStore } from '../../stores/tree.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';

/**
 * Returns a function that renames a znode in one transaction. `to` is the full new path. The function throws ApiError
 * on failure.
 */
export function useRenameNode(): (connectionId: string, path: string, to: string) => Promise<void> {
  const { t } = useText();
  const jobs = useZnodeOperationsStore();
  const toasts = useToastsStore();
  const tree = useTreeStore();
  const workbench = useWorkbenchStore();

  /** Reopens the tabs of the old subtree under the new path. */
  function moveOpenTabs(connectionId: string, path: string, to: string): void {
    const toNewPath = (old: string): string => to + old.slice(path.length);
    const active = workbench.activeTab(connectionId);
    const moved = workbench
      .tabsOf(connectionId)
      .filter((tab) => !isNonZnodeTabPath(tab.path) && isInSubtree(tab.path, path) && !tab.dirty);
    for (const tab of moved) {
      workbench.openNode(connectionId, toNewPath(tab.path), !tab.preview);
      workbench.closeTab(connectionId, tab.path);
    }
    if (moved.length === 0 || active === null) return;
    if (isNonZnodeTabPath(active)) workbench.openView(connectionId, active as ViewName);
    else workbench.openNode(connectionId, moved.some((tab) => tab.path === active) ? toNewPath(active) : active);
  }

  async function undo(connectionId: string, path: string, to: string): Promise<void> {
    try {
      await rename(connectionId, to, path, false);
    } catch (thrown) {
      toasts.showError(t('rename.failed'), thrown, connectionId);
    }
  }

  async function rename(connectionId: string, path: string, to: string, undoable: boolean): Promise<void> {
    await jobs.rename(connectionId, path, to);
    moveOpenTabs(connectionId, path, to);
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

  return (connectionId, path, to) => rename(connectionId, path, to, true);
}
