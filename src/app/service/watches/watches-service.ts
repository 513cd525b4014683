/** Handles the `watches.*`, `feed.*` and `requests.*` calls: the user's watches, the event feed and the request log. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import type { WatchInfo } from '../../contract/watches.ts';
import { UsageError, ZooError, isAnswer } from '../../../core/model/errors.ts';
import { AddWatchMode, WatcherType } from '../../../core/model/watch.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { HandlersOf } from '../context.ts';
import type { Ports } from '../ports.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import { newId } from '../util/ids.ts';
import { FEED_VALUE_BYTES_MAX, type PersonsWatch } from './persons-watches.ts';

export const WATCHES_MAX = 1_000;

/**
 * Sets a watch for the user.
 *
 * @throws UsageError TooManyWatches or WatchConflict.
 * @throws KeeperError NoNode for a data or children watch, or Unimplemented for a persistent watch before 3.6.
 */
async function addWatch(
  connection: OpenConnection,
  watchId: string,
  path: string,
  kind: WatchInfo['kind'],
  signal: CancelSignal,
): Promise<WatchInfo> {
  const { watches, client } = connection;
  await refuseConflict(connection, path, kind);
  if (watches.size + watches.asked >= WATCHES_MAX) {
    throw new UsageError('TooManyWatches', `${WATCHES_MAX} watches are set already: stop one of them`, {
      key: 'reason.limit.watches',
      params: { most: WATCHES_MAX },
    });
  }
  const watch = watches.prepare(watchId, path, kind);
  watches.begin(watch);
  watches.asked++;
  try {
    await setOnServer(connection, watch, signal);
  } catch (error) {
    if (client === connection.client) watches.end(watch);
    if (!watch.oneShot) connection.stale.uncovered(path);
    throw error;
  } finally {
    watches.asked--;
  }
  // If the session was replaced in the meantime, the watch ended with the old session.
  if (client === connection.client) watches.admit(watch);
  return watches.infoOf(watch);
}

/**
 * Sets the watches that ended with the previous session again, one at a time. A watch that cannot be set remains listed
 * as ended.
 */
export async function setWatchesAgain(connection: OpenConnection): Promise<void> {
  const { client } = connection;
  const { signal } = createCancel();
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
      connection.watches.putBack(watch);
    }
  }
}

/**
 * Before 3.9, a server stores only one watch mode per session and path (ZOOKEEPER-4466), so a second watch of another
 * kind would silently change the first.
 */
async function refuseConflict(connection: OpenConnection, path: string, kind: WatchInfo['kind']): Promise<void> {
  const clash = clashing(connection.watches.kindsAt(path), kind);
  if (clash === undefined || (await connection.client.identifyServer()).features.mixedWatchModes === 'yes') return;
  throw new UsageError(
    'WatchConflict',
    `a ${clash} watch stands at ${path}, and servers before 3.9 keep only one of it and a ${kind} one`,
  );
}

function clashing(present: ReadonlySet<WatchInfo['kind']>, kind: WatchInfo['kind']): WatchInfo['kind'] | undefined {
  const durable = (['persistent', 'recursive'] as const).filter((each) => each !== kind && present.has(each))[0];
  return durable ?? (kind === 'recursive' && present.has('children') ? 'children' : undefined);
}

async function setOnServer(connection: OpenConnection, watch: PersonsWatch, signal: CancelSignal): Promise<void> {
  const { client } = connection;
  const { path, kind, watcher } = watch;
  switch (kind) {
    case 'data': {
      const { data, stat } = await client.getData(path, { watch: watcher, signal });
      noteValue(connection, path, data, stat.mzxid);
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
 * Caches the current value, which the feed shows as the old value after a change. If it is unreadable, the watch is
 * flagged because it may receive no events.
 */
async function readOldValue(connection: OpenConnection, watch: PersonsWatch): Promise<void> {
  const { path } = watch;
  const value = await connection.watches.readValue(connection.client, path);
  if (value === 'refused') watch.unread = true;
  else if (value !== null) noteValue(connection, path, value.data, value.mzxid);
}

function noteValue({ notes }: OpenConnection, path: string, data: Uint8Array | null, mzxid: bigint): void {
  if ((data?.length ?? 0) <= FEED_VALUE_BYTES_MAX) notes.values.set(path, { data, mzxid });
}

/** Maps each kind of watch to the server's watcher type. */
const TYPES: Readonly<Record<WatchInfo['kind'], WatcherType>> = {
  data: WatcherType.Data,
  exists: WatcherType.Data,
  children: WatcherType.Children,
  persistent: WatcherType.Persistent,
  recursive: WatcherType.PersistentRecursive,
};

async function removeWatch(connection: OpenConnection, watchId: string, signal: CancelSignal): Promise<void> {
  const watch = connection.watches.find(watchId);
  if (watch === undefined) throw new UsageError('UnknownWatch', `there is no watch ${watchId}`);
  if (watch.ended === null && !connection.ended) await removeFromServer(connection.client, watch, signal);
  if (watch.ended === null) connection.watches.end(watch);
  connection.watches.remove(watchId);
  if (!watch.oneShot) connection.stale.uncovered(watch.path);
}

async function removeFromServer(
  client: ZooKeeper,
  { path, kind, watcher }: PersonsWatch,
  signal: CancelSignal,
): Promise<void> {
  try {
    // With `local`, the client removes the watch even if the server is unreachable, so it is not set again on
    // reconnect.
    await client.removeWatches(path, watcher, TYPES[kind], { local: true, signal });
  } catch (error) {
    if (!isAnswer(error, 'NoWatcher')) throw error;
  }
}

export function watchHandlers(
  connections: ConnectionsService,
  { random }: Pick<Ports, 'random'>,
): HandlersOf<'watches.add' | 'watches.remove' | 'watches.list' | 'feed.history' | 'requests.history'> {
  return {
    'watches.add': ({ connectionId, path, kind }, { signal }) =>
      addWatch(connections.get(connectionId), newId(random), path, kind, signal),
    'watches.remove': async ({ connectionId, watchId }, { signal }) => {
      await removeWatch(connections.get(connectionId), watchId, signal);
      return null;
    },
    'watches.list': ({ connectionId }) => connections.get(connectionId).watches.list(),
    'feed.history': ({ connectionId, afterSeq }) => connections.get(connectionId).feed.after(afterSeq),
    'requests.history': ({ connectionId, afterSeq }) => connections.get(connectionId).requests.after(afterSeq),
  };
}
