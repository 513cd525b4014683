/**
 * Keeps a list of each connection's paths for the path field, from the last complete search or from an automatic read
 * of a small ensemble. The app's own writes and the tree's child lists update it, but other changes do not, so it cannot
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
import { isViewer } from '#app/shared/view/base/viewer.ts';
import type { ChildNames } from '#app/shared/view/names/child-names.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { PathIndex } from '../path-field/path-index.ts';
import type { ChildListing } from '../rows/listing.ts';
import { useTreeStore } from './tree.ts';

/** The number of znodes of one write that are read from the undo journal. */
const MAX_FOLLOWED_ZNODES = 10_000;
const JOURNAL_PAGE_SIZE = 500;
const AUTOMATIC_READ_INTERVAL_MS = 5 * 60_000;
/** Enter may be waiting for the read, which an outage would hold up. */
const AUTOMATIC_READ_TIMEOUT_MS = 30_000;

export interface PathList {
  readonly root: string;
  /** The start of the search. */
  readonly atMs: number;
  readonly index: PathIndex;
  /** The child lists of the tree that have been applied, or that may be older than the search. */
  readonly applied: WeakSet<ChildNames>;
  /** Whether a subtree could not be read, or a write of the app was too large to follow. */
  hasGaps: boolean;
  /** Whether an automatic read has left out names that a search would find. */
  readonly isPartial: boolean;
  /** Whether the list was read although the user did not ask for it. */
  readonly isAutomatic: boolean;
}

export interface SearchedPaths {
  readonly paths?: PackedPaths | undefined;
  readonly unreadable: number;
  readonly unlistedPath?: string | undefined;
  readonly isPartial?: boolean;
  readonly isAutomatic?: boolean;
}

/** Whether a list has all names that a search of the whole tree could add to it, as of its time. */
export const coversTree = (list: PathList | undefined): boolean => list?.root === '/' && !list.isPartial;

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

/** A partial list must not replace a complete one, even of a subtree. */
const mayReplace = (current: PathList | undefined, { isPartial = false }: SearchedPaths): boolean =>
  !isPartial || current === undefined || current.isPartial;

const isInLargerList = (root: string, list: PathList | undefined): boolean =>
  list !== undefined &&
  !list.index.isTruncated &&
  !list.isPartial &&
  list.root !== root &&
  isInSubtree(root, list.root);

function createList(
  connectionId: string,
  result: SearchedPaths,
  read: Pick<PathList, 'root' | 'atMs' | 'index'>,
): PathList {
  const tree = useTreeStore().of(connectionId);
  const idle = listLoaded(connectionId).filter(({ path }) => tree.getChildList(path) === null);
  const isPartial = result.isPartial === true;
  const hasGaps = isPartial || result.unreadable > 0 || result.unlistedPath !== undefined;
  const isAutomatic = result.isAutomatic === true;
  return { ...read, hasGaps, isPartial, isAutomatic, applied: new WeakSet(idle.map(({ names }) => names)) };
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
    const search = { connectionId, writes: [] };
    const atMs = Date.now();
    searches.add(search);
    try {
      const result = await run(!isInLargerList(root, lists.get(connectionId)));
      const index = result.paths && (await runTimeSlicedTask(PathIndex.unpack(result.paths)));
      if (index === undefined || !searches.has(search) || !mayReplace(lists.get(connectionId), result)) return result;

      const list = createList(connectionId, result, { root, atMs, index });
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

  return { of, record, drop, getReadTime: (connectionId: string) => lists.get(connectionId)?.atMs };
});

/** Reads the list of a small ensemble when the user types a name. */
export const useAutomaticPathListsStore = defineStore('automaticPathLists', () => {
  const lists = usePathListsStore();
  const startedAtMs = new Map<string, number>();
  /** The connections whose list is being read. */
  const reading = shallowReactive(new Set<string>());
  onConnectionClosed((connectionId) => startedAtMs.delete(connectionId));

  function isDue(connectionId: string): boolean {
    if (isViewer() || !useConnectionsStore().liveSessions.has(connectionId)) return false;

    const list = lists.of(connectionId);
    const listedAtMs = coversTree(list) ? list?.atMs : undefined;
    const lastMs = Math.max(startedAtMs.get(connectionId) ?? -Infinity, listedAtMs ?? -Infinity);
    return Date.now() - lastMs >= AUTOMATIC_READ_INTERVAL_MS;
  }

  async function readIfDue(connectionId: string): Promise<void> {
    if (!isDue(connectionId)) return;

    startedAtMs.set(connectionId, Date.now());
    reading.add(connectionId);
    const signal = AbortSignal.timeout(AUTOMATIC_READ_TIMEOUT_MS);
    const read = async () => ({
      ...(await getBackend().call('tree.listPaths', { connectionId }, { signal })),
      isAutomatic: true,
    });
    // After a failure, the field offers to read the names, and shows the error of that read.
    await lists.record(connectionId, '/', read).catch(() => undefined);
    reading.delete(connectionId);
  }

  return { readIfDue, isReading: (connectionId: string): boolean => reading.has(connectionId) };
});
