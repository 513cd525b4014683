/**
 * Reports which znodes have unsaved edits, including text that the user typed a moment ago. The app uses this store to
 * ask for confirmation before it closes a tab, a connection or the window.
 */

import { defineStore } from 'pinia';
import { computed } from 'vue';
import { defineExtensionPoint } from '../base/extension-point.ts';
import { flushPendingEdits } from '../base/pending-edits.ts';
import { useAclStore } from './acl.ts';
import { useConnectionsStore } from './connections.ts';
import { useNodeStore } from './node.ts';
import { useWorkbenchStore } from './workbench.ts';

/** The views in which the user can edit znodes. Closing the tab of such a view can lose unsaved edits. */
export const viewsWithUnsavedEdits = defineExtensionPoint<{
  readonly view: string;
  readonly listUnsavedPaths: (connectionId: string) => readonly string[];
}>();

/**
 * Returns the paths of the znodes that have unsaved edits in the given tab. Returns undefined if the tab does not show
 * one of the `viewsWithUnsavedEdits`.
 */
const listUnsavedInView = (connectionId: string, tab: string): readonly string[] | undefined =>
  viewsWithUnsavedEdits.items.find(({ view }) => view === tab)?.listUnsavedPaths(connectionId);

export const useUnsavedEditsStore = defineStore('unsaved', () => {
  const nodes = useNodeStore();
  const acls = useAclStore();
  const workbench = useWorkbenchStore();
  const connections = useConnectionsStore();

  function isUnsaved(connectionId: string, path: string): boolean {
    flushPendingEdits();
    const inView = listUnsavedInView(connectionId, path);
    if (inView !== undefined) return inView.length > 0;
    const dirty = nodes.isNodeDirty(connectionId, path) || acls.isAclDirty(connectionId, path);
    // Update the tab's dirty flag now. Otherwise the flag would only change on the next render, and the caller could
    // read a stale value.
    workbench.setDirty(connectionId, path, dirty);
    return dirty;
  }

  const of = (connectionId: string): readonly string[] =>
    workbench
      .tabsOf(connectionId)
      .filter(({ path }) => isUnsaved(connectionId, path))
      .flatMap(({ path }) => listUnsavedInView(connectionId, path) ?? [path]);

  const hasAny = (): boolean => connections.list.some(({ connectionId }) => of(connectionId).length > 0);

  /** The number of tabs that are marked as having unsaved edits. */
  const count = computed(
    () =>
      connections.list.flatMap(({ connectionId }) => workbench.tabsOf(connectionId)).filter(({ dirty }) => dirty)
        .length,
  );

  return { isUnsaved, of, hasAny, count };
});
