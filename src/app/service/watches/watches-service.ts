/** Handles the `watches.*`, `feed.*` and `requests.*` calls: the user's watches, the event feed and the request log. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import type { UserWatchStatus } from '../../contract/watches.ts';
import { UsageError, ZooError, isKeeperError } from '../../../core/model/errors.ts';
import { AddWatchMode, WatcherType } from '../../../core/model/watch.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { ActiveEnsembleConnection } from '../connections/open-connection.ts';
import type { CommandHandlersFor } from '../context.ts';
import type { PlatformAdapters } from '../ports.ts';
import { createCancelSource } from '../../../core/tasks/cancel.ts';
import { createRandomId } from '../util/ids.ts';
import { MAX_EVENT_FEED_VALUE_BYTES, type UserWatch } from './user-watches.ts';

export const MAX_USER_WATCHES = 1_000;

/**
 * Sets a watch for the user.
 *
 * @throws UsageError TooManyWatches or WatchConflict.
 * @throws KeeperError NoNode for a data or children watch, or Unimplemented for a persistent watch before 3.6.
 */
async function addWatch(
  connection: ActiveEnsembleConnection,
  watchId: string,
  path: string,
  kind: UserWatchStatus['kind'],
  signal: CancelSignal,
): Promise<UserWatchStatus> {
  const { watches, client } = connection;
  await rejectConflictingWatch(connection, path, kind);
  if (watches.size + watches.pendingCount >= MAX_USER_WATCHES) {
    throw new UsageError('TooManyWatches', `${MAX_USER_WATCHES} watches are set already: stop one of them`, {
      key: 'reason.limit.watches',
      params: { most: MAX_USER_WATCHES },
    });
  }
  const watch = watches.prepare(watchId, path, kind);
  watches.beginCoverage(watch);
  watches.pendingCount++;
  try {
    await setOnServer(connection, watch, signal);
  } catch (error) {
    if (client === connection.client) watches.endCoverage(watch);
    if (!watch.oneShot) connection.stale.onWatchRemoved(path);
    throw error;
  } finally {
    watches.pendingCount--;
  }
  // If the session was replaced in the meantime, the watch ended with the old session.
  if (client === connection.client) watches.add(watch);
  return watches.infoOf(watch);
}

/**
 * Sets the user's watches again after a new session has replaced the old one. The watches are set one at a time. If a
 * watch cannot be set, it stays in the list with the state "ended".
 */
export async function restoreUserWatches(connection: ActiveEnsembleConnection): Promise<void> {
  const { client } = connection;
  const { signal } = createCancelSource();
  try {
    await client.ready({ signal });
  } catch (error) {
    if (error instanceof ZooError) return;
    throw error;
  }
  for (const watch of connection.watches.takeEnded()) {
    try {
      await addWatch(connection, watch.watchId, watch.path, watch.kind, signal);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      connection.watches.restoreEnded(watch);
    }
  }
}

/**
 * Throws if a new watch would conflict with another at the same path. Before 3.9, a server stores only one watch mode
 * per session and path (ZOOKEEPER-4466).
 */
async function rejectConflictingWatch(
  connection: ActiveEnsembleConnection,
  path: string,
  kind: UserWatchStatus['kind'],
): Promise<void> {
  const conflictingKind = findConflictingKind(connection.watches.kindsAt(path), kind);
  if (conflictingKind === undefined || (await connection.client.identifyServer()).features.mixedWatchModes === 'yes')
    return;
  throw new UsageError(
    'WatchConflict',
    `a ${conflictingKind} watch stands at ${path}, and servers before 3.9 keep only one of it and a ${kind} one`,
  );
}

function findConflictingKind(
  existingKinds: ReadonlySet<UserWatchStatus['kind']>,
  kind: UserWatchStatus['kind'],
): UserWatchStatus['kind'] | undefined {
  const persistentKind = (['persistent', 'recursive'] as const).filter(
    (each) => each !== kind && existingKinds.has(each),
  )[0];
  return persistentKind ?? (kind === 'recursive' && existingKinds.has('children') ? 'children' : undefined);
}

async function setOnServer(
  connection: ActiveEnsembleConnection,
  watch: UserWatch,
  signal: CancelSignal,
): Promise<void> {
  const { client } = connection;
  const { path, kind, watcher } = watch;
  switch (kind) {
    case 'data': {
      const { data, stat } = await client.getData(path, { watch: watcher, signal });
      cacheValue(connection, path, data, stat.mzxid);
      return;
    }
    case 'children':
      // Only the watch is needed, so use the raw call, which does not decode the names.
      await client.getChildrenRaw(path, { watch: watcher, signal });
      return;
    case 'exists':
      await client.exists(path, { watch: watcher, signal });
      break;
    case 'persistent':
      await client.addWatch(path, AddWatchMode.PERSISTENT, watcher, { signal });
      break;
    case 'recursive':
      await client.addWatch(path, AddWatchMode.PERSISTENT_RECURSIVE, watcher, { signal });
      break;
  }
  await readOldValue(connection, watch);
}

/**
 * Caches the znode's current data, so that the activity feed can show the old value after a change. If the session may
 * not read the znode, the watch is marked `unread`, because the server may send no events for it.
 */
async function readOldValue(connection: ActiveEnsembleConnection, watch: UserWatch): Promise<void> {
  const { path } = watch;
  const value = await connection.watches.readValue(connection.client, path);
  if (value === 'refused') watch.unread = true;
  else if (value !== null) cacheValue(connection, path, value.data, value.mzxid);
}

function cacheValue({ notes }: ActiveEnsembleConnection, path: string, data: Uint8Array | null, mzxid: bigint): void {
  if ((data?.length ?? 0) <= MAX_EVENT_FEED_VALUE_BYTES) notes.values.set(path, { data, mzxid });
}

/** Maps each kind of watch to the server's watcher type. */
const WATCHER_TYPES: Readonly<Record<UserWatchStatus['kind'], WatcherType>> = {
  data: WatcherType.Data,
  exists: WatcherType.Data,
  children: WatcherType.Children,
  persistent: WatcherType.Persistent,
  recursive: WatcherType.PersistentRecursive,
};

async function removeWatch(connection: ActiveEnsembleConnection, watchId: string, signal: CancelSignal): Promise<void> {
  const watch = connection.watches.find(watchId);
  if (watch === undefined) throw new UsageError('UnknownWatch', `there is no watch ${watchId}`);
  if (watch.ended === null && !connection.ended) await removeFromServer(connection.client, watch, signal);
  if (watch.ended === null) connection.watches.endCoverage(watch);
  connection.watches.remove(watchId);
  if (!watch.oneShot) connection.stale.onWatchRemoved(watch.path);
}

async function removeFromServer(
  client: ZooKeeper,
  { path, kind, watcher }: UserWatch,
  signal: CancelSignal,
): Promise<void> {
  try {
    // With `local: true`, the client drops the watch even if the server is unreachable. The client then does not set
    // the watch again when it reconnects.
    await client.removeWatches(path, watcher, WATCHER_TYPES[kind], { local: true, signal });
  } catch (error) {
    if (!isKeeperError(error, 'NoWatcher')) throw error;
  }
}

export function createWatchHandlers(
  connections: ConnectionsService,
  { random }: Pick<PlatformAdapters, 'random'>,
): CommandHandlersFor<'watches.add' | 'watches.remove' | 'watches.list' | 'feed.history' | 'requests.history'> {
  return {
    'watches.add': ({ connectionId, path, kind }, { signal }) =>
      addWatch(connections.get(connectionId), createRandomId(random), path, kind, signal),
    'watches.remove': async ({ connectionId, watchId }, { signal }) => {
      await removeWatch(connections.get(connectionId), watchId, signal);
      return null;
    },
    'watches.list': ({ connectionId }) => connections.get(connectionId).watches.list(),
    'feed.history': ({ connectionId, afterSeq }) => connections.get(connectionId).feed.after(afterSeq),
    'requests.history': ({ connectionId, afterSeq }) => connections.get(connectionId).requests.after(afterSeq),
  };
}
