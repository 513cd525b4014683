/**
 * Keeps the paths that the last complete search of each connection has visited, for the path field. A list never
 * causes a scan. The app's own writes and the tree's child lists update it, but other changes do not, so it cannot
 * prove that a znode exists or that none does.
 */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import { MAX_PACKED_PATHS, type PackedPaths } from '#core/model/packed-paths.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { runTimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import type { ChildNames } from '#app/shared/view/names/child-names.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { PathIndex } from '../path-field/path-index.ts';
import type { ChildListing } from '../rows/listing.ts';
import { checkWhichZnodesMayExist } from './existence.ts';
import { useTreeStore } from './tree.ts';

/** The number of znodes of one write that are read from the undo journal. */
const MAX_FOLLOWED_ZNODES = 10_000;
const JOURNAL_PAGE_SIZE = 500;

export interface PathList {
  readonly root: string;
  /** The start of the search. */
  readonly atMs: number;
  readonly index: PathIndex;
  /** The child lists of the tree that have been applied, or that may be older than the search. */
  readonly applied: WeakSet<ChildNames>;
  /** Whether a subtree could not be read, or a write of the app was too large to follow. */
  hasGaps: boolean;
}

export interface SearchedPaths {
  readonly paths?: PackedPaths | undefined;
  readonly unreadable: number;
  readonly unlistedPath?: string | undefined;
}

const listLoaded = (connectionId: string): ChildListing[] => [...useTreeStore().of(connectionId).model.listings()];

/** Applies the child lists that the tree has read since the last call. */
function followTree(connectionId: string, { index, applied }: PathList): void {
  const lists = listLoaded(connectionId).filter(
    ({ names, note }) => !applied.has(names) && (note === null || note.kind === 'empty'),
  );
  for (const { names } of lists) applied.add(names);
  index.isTruncated ||= lists.some(({ names }) => names.length > MAX_PACKED_PATHS);
  index.setChildren(lists.filter(({ names }) => names.length <= MAX_PACKED_PATHS));
}

/** Applies a write by any route, since the undo journal names the znodes that each one has created or deleted. */
async function followWrite(connectionId: string, list: PathList, { operationId }: HistoryOperation): Promise<void> {
  const paths = { create: [] as string[], delete: [] as string[] };
  for (let from = 0, total = 1; from < Math.min(total, MAX_FOLLOWED_ZNODES); from += JOURNAL_PAGE_SIZE) {
    const page = await getBackend().call('history.entries', { operationId, from, count: JOURNAL_PAGE_SIZE });
    for (const { action, path } of page.entries)
      if (action === 'create' || action === 'delete') paths[action].push(path);
    total = page.total;
    list.hasGaps ||= total > MAX_FOLLOWED_ZNODES;
  }
  if (!useConnectionsStore().byId.has(connectionId)) return;
  followTree(connectionId, list);
  list.index.remove(paths.delete);
  list.index.add(paths.create);
}

/** Calls `listener` when a connection may show other znodes than before. */
function onTreeReplaced(listener: (connectionId: string) => void): void {
  onConnectionClosed(listener);
  getBackend().on('subscriptions.invalidated', (event) => event.isNewIdentity === true && listener(event.connectionId));
  getBackend().on('connections.changed', (state) => state.replaced === true && listener(state.connectionId));
}

export const usePathListsStore = defineStore('pathLists', () => {
  const connections = useConnectionsStore();
  const lists = shallowReactive(new Map<string, PathList>());
  /** The running searches, each with the writes that it may have missed. */
  const searches = new Set<{ readonly connectionId: string; readonly writes: HistoryOperation[] }>();
  let following = Promise.resolve();

  function drop(connectionId: string): void {
    lists.delete(connectionId);
    for (const search of searches) if (search.connectionId === connectionId) searches.delete(search);
  }
  onTreeReplaced(drop);

  function enqueueWrite(connectionId: string, list: PathList, operation: HistoryOperation): void {
    following = following
      .then(() => followWrite(connectionId, list, operation))
      .catch(() => void (list.hasGaps = true));
  }
  getBackend().on('history.operation', (operation) => {
    if (operation.state !== 'done' || operation.kind === 'setData' || operation.kind === 'setAcl') return;
    const isWritten = (id: string): boolean => connections.byId.get(id)?.profileId === operation.profileId;
    for (const { connectionId, writes } of searches) if (isWritten(connectionId)) writes.push(operation);
    for (const [connectionId, list] of lists) if (isWritten(connectionId)) enqueueWrite(connectionId, list, operation);
  });

  /** Runs a search that visits all of `root`, and keeps its paths. It does not replace the list of a larger subtree. */
  async function record<Result extends SearchedPaths>(
    connectionId: string,
    root: string,
    run: (withPaths: boolean) => Promise<Result>,
  ): Promise<Result> {
    const current = lists.get(connectionId);
    const isCovered = current?.index.isTruncated === false && current.root !== root && isInSubtree(root, current.root);
    const search = { connectionId, writes: [] };
    const atMs = Date.now();
    searches.add(search);
    try {
      const result = await run(!isCovered);
      const index = result.paths && (await runTimeSlicedTask(PathIndex.unpack(result.paths)));
      if (index === undefined || !searches.has(search)) return result;
      const tree = useTreeStore().of(connectionId);
      const idle = listLoaded(connectionId).filter(({ path }) => tree.getChildList(path) === null);
      const hasGaps = result.unreadable > 0 || result.unlistedPath !== undefined;
      const list = { root, atMs, index, hasGaps, applied: new WeakSet(idle.map(({ names }) => names)) };
      lists.set(connectionId, list);
      for (const operation of search.writes) enqueueWrite(connectionId, list, operation);
      return result;
    } finally {
      searches.delete(search);
    }
  }

  /** Returns the list, with the latest changes of the tree. */
  function of(connectionId: string): PathList | undefined {
    const list = lists.get(connectionId);
    if (list !== undefined) followTree(connectionId, list);
    return list;
  }

  async function forgetIfMissing(connectionId: string, path: string): Promise<void> {
    const index = lists.get(connectionId)?.index;
    if (index?.has(path) !== true) return;
    const [mayExist] = await checkWhichZnodesMayExist(connectionId, [path]);
    if (mayExist === false) index.remove([path]);
  }

  return { of, record, drop, forgetIfMissing };
});
