/**
 * Reports which znodes have unsaved edits, including text that the user typed a moment ago. The app uses this store to
 * ask for confirmation before it closes a tab, a connection or the window.
 */

import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { toTabKey, type TabRef } from '#app/workbench/view/editor-groups.ts';
import type { ZnodeDraft } from '#app/znodes/contract/drafts.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { isProblemStatus, toEditRef, type EditRef, type EditStatus } from '#app/znodes/core/save-state.ts';

/**
 * Features that edit a subtree inside a znode's tab register a function here. It returns the paths of the znodes with
 * unsaved edits in that tab.
 */
export const unsavedDescendantProviders =
  defineExtensionPoint<(connectionId: string, path: string) => readonly string[]>();

export interface DraftSnapshot {
  /** Values that are compared by identity. One of them changes whenever the draft must be stored again. */
  readonly revision: readonly unknown[];
  /** Null if the draft cannot be stored. */
  readonly draft: ZnodeDraft | null;
  readonly omitsPasswords?: boolean;
}

/** Lets the desktop app keep the edits of one of a znode's sub-tabs across a restart. */
export interface DraftKind {
  readonly kind: ZnodeDraft['kind'];
  /** The mode of the Children tab that shows the edits. */
  readonly childrenMode?: string;
  /** Returns null if the tab has no such edits. */
  readonly read: (tab: TabRef) => DraftSnapshot | null;
  /** Puts the edits back synchronously, and starts the check for conflicts. */
  readonly restore: (connectionId: string, draft: ZnodeDraft) => void;
}

/** A feature that provides unsaved descendants also registers how they are stored. */
export const draftKindProviders = defineExtensionPoint<DraftKind>();

export const listUnsavedDescendants = (connectionId: string, path: string): string[] =>
  unsavedDescendantProviders.items.flatMap((listPaths) => listPaths(connectionId, path));

export interface UnsavedEdit extends EditRef {
  readonly status: EditStatus;
}

/** Save all and a read can end the edits of a tab that has no view to update its mark. */
function unmarkFinishedTabs(
  workbench: ReturnType<typeof useWorkbenchStore>,
  edits: readonly EditRef[],
  before: readonly EditRef[],
): void {
  const toKey = ({ connectionId, tabPath }: EditRef): string => toTabKey({ connectionId, path: tabPath });
  const editedTabs = new Set(edits.map(toKey));
  for (const edit of before)
    if (!editedTabs.has(toKey(edit))) workbench.setDirty(edit.connectionId, edit.tabPath, false);
}

export const useUnsavedEditsStore = defineStore('unsaved', () => {
  const nodes = useNodeStore();
  const saves = useSavesStore();
  const acls = useAclStore();
  const workbench = useWorkbenchStore();
  const connections = useConnectionsStore();

  function listUnsavedInTab(connectionId: string, path: string): string[] {
    const isEdited = nodes.isNodeDirty(connectionId, path) || acls.isAclDirty(connectionId, path);
    return [...new Set([...(isEdited ? [path] : []), ...listUnsavedDescendants(connectionId, path)])];
  }

  function isUnsaved(connectionId: string, path: string): boolean {
    flushPendingEdits();
    const dirty = listUnsavedInTab(connectionId, path).length > 0;
    // Update the tab's dirty flag now. Otherwise the flag would only change on the next render, and the caller could
    // read a stale value.
    workbench.setDirty(connectionId, path, dirty);
    return dirty;
  }

  const of = (connectionId: string, includesTab = (_tab: TabRef): boolean => true): readonly string[] =>
    workbench
      .tabsOf(connectionId)
      .filter((tab) => isUnsaved(connectionId, tab.path) && includesTab(tab))
      .flatMap(({ path }) => listUnsavedInTab(connectionId, path));

  const hasAny = (): boolean => connections.list.some(({ connectionId }) => of(connectionId).length > 0);

  /** The number of tabs that are marked as having unsaved edits. */
  const count = computed(
    () =>
      connections.list.flatMap(({ connectionId }) => workbench.tabsOf(connectionId)).filter(({ dirty }) => dirty)
        .length,
  );

  /** All edits of all connections. The list keeps its identity while the user browses or types. */
  const all = computed<readonly UnsavedEdit[]>((previous = []) => {
    const current = connections.list
      .flatMap(({ connectionId }) => workbench.tabsOf(connectionId))
      .flatMap(({ connectionId, path: tabPath }): EditRef[] => [
        ...(nodes.isNodeDirty(connectionId, tabPath) ? [toEditRef('data', connectionId, tabPath)] : []),
        ...listUnsavedDescendants(connectionId, tabPath).map((path) => ({
          kind: 'children' as const,
          connectionId,
          tabPath,
          path,
        })),
        ...(acls.isAclDirty(connectionId, tabPath) ? [toEditRef('acl', connectionId, tabPath)] : []),
      ])
      .map((edit) => ({ ...edit, status: saves.getStatus(edit) }));
    return JSON.stringify(current) === JSON.stringify(previous) ? previous : current;
  });

  watch(all, (edits, before) => unmarkFinishedTabs(workbench, edits, before));

  const list = (connectionId: string): UnsavedEdit[] => all.value.filter((edit) => edit.connectionId === connectionId);

  /** If a znode has several edits, a problem takes precedence. */
  function getZnodeStatus(connectionId: string, path: string): EditStatus | undefined {
    const statuses = list(connectionId).flatMap((edit) => (edit.path === path ? edit.status : []));
    return statuses.find(isProblemStatus) ?? statuses[0];
  }

  return { list, getZnodeStatus, isUnsaved, of, hasAny, count };
});
