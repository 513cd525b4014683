/**
 * Holds the tree of each open connection. A tree is created when its connection is first shown, and dropped when the
 * connection closes.
 */

import { defineStore } from 'pinia';
import { effectScope, watch, type EffectScope } from 'vue';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { DEFAULT_WORKBENCH_LAYOUT } from '#app/workbench/view/stores/layout.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { resolveTypedPath } from './existence.ts';
import { findNextPathAfterDelete } from './next-after-delete.ts';
import { ZnodeTreeController } from './tree-session.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

export { findNearestExistingAncestor } from './existence.ts';
export { getZnodePathFromRowKey } from './row-keys.ts';
export type { ZnodeTreeController } from './tree-session.ts';
import { beginNavigation, trackFocusChange } from '#app/workbench/view/editor-focus.ts';

/** Creates the tree of a connection, which starts once it is connected. The tree ends with the current effect scope. */
function createTreeSession(connectionId: string): ZnodeTreeController {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const { expanded, roots, order } = workbench.getWorkspace(connectionId) ?? DEFAULT_WORKBENCH_LAYOUT;
  const tree = new ZnodeTreeController({
    connectionId,
    order,
    saveState(state) {
      const workspace = workbench.getWorkspace(connectionId);
      if (workspace !== undefined) Object.assign(workspace, state);
    },
  });
  watch(
    () => connections.liveSessions.has(connectionId),
    (isConnected) => isConnected && tree.start(expanded, roots),
    { immediate: true },
  );
  return tree;
}

/**
 * Called before a deletion, while the tree still has the rows of the znodes to delete. It chooses the znodes that will
 * be opened and selected instead. Returns a function that switches to those znodes after the deletion.
 */
function planCleanupAfterDelete(
  workbench: ReturnType<typeof useWorkbenchStore>,
  tree: ZnodeTreeController,
  connectionId: string,
  paths: readonly string[],
): () => void {
  const isDeleted = (path: string): boolean => path.startsWith('/') && paths.some((top) => isInSubtree(path, top));
  const nextOf = (path: string | null): string | null =>
    path !== null && isDeleted(path) ? findNextPathAfterDelete(tree.model, path, paths) : null;
  const open = workbench.activePath(connectionId);
  const next = { open: nextOf(open), cursor: nextOf(tree.cursor.value) };
  return () => {
    const tabsToClose = workbench.tabsOf(connectionId).filter(({ path, dirty }) => isDeleted(path) && !dirty);
    if (
      next.open !== null &&
      workbench.activePath(connectionId) === open &&
      tabsToClose.some(({ path }) => path === open)
    )
      workbench.openNode(connectionId, next.open);
    for (const { path } of tabsToClose) workbench.closeTab(connectionId, path);
    if (next.cursor !== null) tree.selectIfListed(next.cursor);
  };
}

export const useTreeStore = defineStore('tree', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const sessions = new Map<string, { readonly tree: ZnodeTreeController; readonly scope: EffectScope }>();

  /** Returns the tree of an open connection, creating it on first use. */
  function of(connectionId: string): ZnodeTreeController {
    const existing = sessions.get(connectionId);
    if (existing !== undefined) return existing.tree;
    // Use a detached scope, because the tree outlives the component that first requests it.
    const scope = effectScope(true);
    const tree = scope.run(() => createTreeSession(connectionId)) as ZnodeTreeController;
    sessions.set(connectionId, { tree, scope });
    return tree;
  }

  /** Opens the znode at a path that the user entered, and reveals it in the tree. */
  async function goTo(connectionId: string, typedPath: string): Promise<void> {
    const endNavigation = typedPath === workbench.activePath(connectionId) ? null : beginNavigation();
    const hasEnteredView = trackFocusChange();
    const path = await resolveTypedPath(connectionId, connections.byId.get(connectionId)?.chroot ?? '', typedPath);
    if (!hasEnteredView()) workbench.openNode(connectionId, path);
    endNavigation?.();
    await of(connectionId).reveal(path);
  }

  /**
   * Prepares the UI for the deletion of subtrees. Call this function before deleting them.
   *
   * @returns A function to call after the deletion. That function closes the tabs of the deleted znodes, except tabs
   *   with unsaved edits. If the open znode was deleted, it selects the next sibling.
   */
  function prepareForDelete(connectionId: string, paths: readonly string[]): () => void {
    return planCleanupAfterDelete(workbench, of(connectionId), connectionId, paths);
  }

  onConnectionClosed((connectionId) => {
    sessions.get(connectionId)?.scope.stop();
    sessions.delete(connectionId);
  });

  return { of, goTo, prepareForDelete };
});
