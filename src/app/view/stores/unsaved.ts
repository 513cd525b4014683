/**
 * Reports which znodes have unsaved edits, including text that was only just typed. The confirmations before closing a
 * tab, connection or window use it.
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

/** Returns the paths with unsaved edits in a view's tab, or undefined if the tab is not a view that edits znodes. */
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
    // Update the tab's flag now. It would otherwise change on the next render, and may be checked before that.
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
