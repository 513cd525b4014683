/** Selects the znodes that a copy, move or rename has created, so that the next edit goes to them. */

import { nextTick, shallowRef } from 'vue';
import { getParentPath, isInSubtree } from '#core/model/znode-path.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import type { TreeTransfer } from '../paste-plan.ts';
import { useTreeStore } from './tree.ts';
import { isEditingValue, trackFocusChange } from '#app/workbench/view/editor-focus.ts';

/** Each function resolves when the open tabs have followed their moved znodes. */
export const tabMoveWaiters = defineExtensionPoint<() => Promise<void>>();

/** The rows that a tree should select. A single result needs none, because the cursor marks it. */
export const requestedSelection = shallowRef<{ connectionId: string; paths: readonly string[] } | null>(null);

/**
 * Call this before the write, and its result with the created paths afterwards. A user who has opened something else in
 * the meantime stays there. With `keepsTab`, only the rows are selected, so that a job's report stays in front.
 */
export function prepareToSelectResults({ kind, connectionId, mappings }: TreeTransfer) {
  const workbench = useWorkbenchStore();
  const tree = useTreeStore().of(connectionId);
  const before = workbench.activeTab(connectionId);
  const wasEditing = isEditingValue();
  const hasEnteredView = trackFocusChange();
  const hasMovedOn = (): boolean => {
    if (!useConnectionsStore().byId.has(connectionId) || workbench.shownId !== connectionId) return true;
    if (hasEnteredView()) return true;
    const active = workbench.activeTab(connectionId);
    // The user has clicked into the value, and may be in the middle of a word.
    if (active === before) return kind === 'copy' && !wasEditing && isEditingValue();
    return !mappings.some(({ to }) => isInSubtree(active ?? '', to));
  };

  return async (paths: readonly string[], keepsTab = false): Promise<void> => {
    const [first] = paths;
    if (first === undefined || hasMovedOn()) return;

    const onePerParent = new Map(paths.toReversed().map((path) => [getParentPath(path), path]));
    const listing = Promise.all([...onePerParent.values()].map((path) => tree.expandTo(path)));
    if (kind !== 'copy') await Promise.all(tabMoveWaiters.items.map((wait) => wait()));
    if (hasMovedOn()) return;

    // A user who renames children in their parent's table keeps that table.
    if (!keepsTab && (kind !== 'rename' || before !== getParentPath(first))) workbench.openNode(connectionId, first);
    requestedSelection.value = { connectionId, paths: [] };
    tree.moveCursor(first);

    await Promise.all([listing, nextTick()]);
    if (tree.cursor.value !== first) return;
    tree.selectIfListed(first);
    if (paths.length > 1 || keepsTab) requestedSelection.value = { connectionId, paths };
  };
}
