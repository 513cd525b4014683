/**
 * Makes tabs and drafts follow their znodes. It listens to the undo journal, which reports every rename, move job and
 * `mv` command, and each undo of them.
 */

import { defineStore } from 'pinia';
import { isInSubtree, joinPath, rebasePath } from '#core/model/znode-path.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import type { TabRef } from '#app/workbench/view/editor-groups.ts';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { tabMoveWaiters } from '#app/tree/view/stores/select-results.ts';
import { useUnsavedEditsStore, listUnsavedDescendants } from './unsaved.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { focusEditor } from '#app/workbench/view/editor-focus.ts';

export interface ZnodeMove {
  readonly from: TabRef;
  readonly to: TabRef;
}

/**
 * A feature that holds drafts in a znode's tab registers a function here. It gives the drafts of the `moved` subtree to
 * the tab `to`, which is the same tab if only a descendant has moved.
 */
export const draftMovers = defineExtensionPoint<(from: TabRef, to: TabRef, moved: ZnodeMove) => void>();

/** Lists the subtrees that an operation tried to move. */
function listMoves({ profileId, path, renamedTo, moved, jobId }: HistoryOperation): ZnodeMove[] {
  const locate = (profile: string | undefined, root: string, name = ''): TabRef => ({
    connectionId: useConnectionsStore().list.find((state) => state.profileId === profile)?.connectionId ?? '',
    path: name === '' ? root : joinPath(root, name),
  });
  const paths = renamedTo === undefined ? moved : [{ from: path, to: renamedTo }];
  if (paths !== undefined)
    return paths.map(({ from, to }) => ({ from: locate(profileId, from), to: locate(profileId, to) }));
  const { work, profiles } = useJobsStore().byId.get(jobId ?? '') ?? {};
  if (work?.kind !== 'move') return [];
  return (work.mappings ?? (work.children ?? ['']).map((name) => ({ from: name, to: name }))).map(({ from, to }) => ({
    from: locate(profiles?.[work.from.connectionId], work.from.path, from),
    to: locate(profiles?.[work.connectionId], work.path, to),
  }));
}

/** Returns the error code of a read, or null. It syncs first, because a job may have written through another server. */
const probe = (znode: TabRef): Promise<string | null> =>
  getBackend()
    .call('node.read', { ...znode, newest: true })
    .then(
      () => null,
      (thrown: unknown) => toUiFailure(thrown).code,
    );

/** A move can fail or leave znodes behind, so the server decides for each znode. */
async function hasMoved({ from, to }: ZnodeMove): Promise<boolean> {
  const [oldError, newError] = await Promise.all([probe(from), probe(to)]);
  return oldError === 'NoNode' && newError === null;
}

/** Returns the moves of those paths that are in the moved subtree. */
const narrowMove = ({ from, to }: ZnodeMove, paths: readonly string[]): ZnodeMove[] =>
  paths
    .filter((path) => isInSubtree(path, from.path))
    .map((path) => ({ from: { ...from, path }, to: { ...to, path: rebasePath(path, from.path, to.path) } }));

/** Moves the drafts that a tab holds for its descendants, if they are still its descendants. */
async function followWithinTab(tab: TabRef, move: ZnodeMove): Promise<void> {
  const { from, to } = move;
  const isBelowTab = ({ connectionId, path }: TabRef): boolean =>
    connectionId === tab.connectionId && path !== tab.path && isInSubtree(path, tab.path);
  if (!isBelowTab(from) || !isBelowTab(to)) return;
  flushPendingEdits();
  for (const moved of narrowMove(move, listUnsavedDescendants(tab.connectionId, tab.path)))
    if (await hasMoved(moved)) for (const moveDrafts of draftMovers.items) moveDrafts(tab, tab, moved);
}

async function followTab({ from, to }: ZnodeMove): Promise<void> {
  if (!(await hasMoved({ from, to }))) return;
  const target = useConnectionsStore().byId.get(to.connectionId);
  if (target === undefined) return;
  const workbench = useWorkbenchStore();
  const unsaved = useUnsavedEditsStore();
  // One draft must not replace another. The old tab then stays, and says that its znode no longer exists.
  if ([from, to].every(({ connectionId, path }) => unsaved.isUnsaved(connectionId, path))) return;
  // A connection that was never shown cannot hold tabs yet.
  workbench.ensureWorkspace(target);
  for (const moveDraft of [useNodeStore().moveDraft, useAclStore().moveDraft, ...draftMovers.items])
    moveDraft(from, to, { from, to });
  const isActive = workbench.shownId === from.connectionId && workbench.activePath(from.connectionId) === from.path;
  workbench.retargetTab(from, to);
  if (isActive && from.connectionId === to.connectionId) focusEditor({ isOnlyKept: true, isRenamed: true });
}

/** By the time the row is listed, the user or the move itself may have opened another znode. */
async function selectIfStillOpen({ connectionId, path }: ZnodeMove['to']): Promise<void> {
  const tree = useTreeStore().of(connectionId);
  await tree.expandTo(path);
  if (useWorkbenchStore().activePath(connectionId) === path) tree.selectIfListed(path);
}

async function followMoves(moves: readonly ZnodeMove[]): Promise<void> {
  const workbench = useWorkbenchStore();
  const listTabs = ({ from }: ZnodeMove): string[] => workbench.tabsOf(from.connectionId).map(({ path }) => path);
  const tabMoves = moves.flatMap((move) => narrowMove(move, listTabs(move)));
  await Promise.all(tabMoves.map(followTab));
  const shown = tabMoves.find(({ to }) => workbench.activePath(to.connectionId) === to.path)?.to;
  if (shown !== undefined) void selectIfStillOpen(shown);
  for (const move of moves) for (const path of listTabs(move)) await followWithinTab({ ...move.from, path }, move);
}

export const useMovedTabsStore = defineStore('movedTabs', () => {
  /** An undo reports the operation that it reverts before it reports itself. */
  const movesByOperation = new Map<string, readonly ZnodeMove[]>();
  let queue = Promise.resolve();

  getBackend().on('history.operation', (operation) => {
    const reverted = movesByOperation.get(operation.undoes ?? '');
    const moves = reverted?.map(({ from, to }) => ({ from: to, to: from })) ?? listMoves(operation);
    if (moves.length === 0) return;
    movesByOperation.set(operation.operationId, moves);
    if (operation.state === 'done') queue = queue.finally(() => followMoves(moves));
  });
  getBackend().on('history.forgotten', ({ operationIds }) => {
    for (const id of operationIds ?? movesByOperation.keys()) movesByOperation.delete(id);
  });

  /** Resolves when the tabs have followed all moves that were reported so far. */
  const waitForTabs = (): Promise<void> => queue;

  tabMoveWaiters.add(waitForTabs);

  return { waitForTabs };
});
