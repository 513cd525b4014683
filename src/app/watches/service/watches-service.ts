/** Adds, removes and restores the user's watches. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { UserWatchStatus } from '../contract/watches.ts';
import { UsageError, ZooError, isKeeperError } from '#core/model/errors.ts';
import { WatcherType } from '#core/model/watch.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { tryAcrossReconnects } from '../../connections/service/watches/gap-comparison.ts';
import { setWatchOnServer, type WatchedConnection } from '../../connections/service/watches/set-watch.ts';
import type { UserWatch } from '../../connections/service/watches/user-watches.ts';

export const MAX_USER_WATCHES = 1_000;
export const MAX_VIEWER_WATCHES = 50;

/**
 * Sets a watch for the user.
 *
 * @throws UsageError TooManyWatches or WatchConflict.
 * @throws KeeperError NoNode for a data or children watch.
 */
export async function addWatch(
  connection: WatchedConnection,
  watchId: string,
  path: string,
  kind: UserWatchStatus['kind'],
  signal: CancelSignal,
  max = MAX_USER_WATCHES,
): Promise<UserWatchStatus> {
  const { watches, client } = connection;
  await rejectConflictingWatch(connection, path, kind);
  if (watches.size + watches.pendingCount >= max) {
    throw new UsageError('TooManyWatches', serviceMessages.tooManyWatches({ max }), {
      key: 'reason.limit.watches',
      params: { most: max },
    });
  }
  const watch = watches.prepare(watchId, path, kind);
  connection.watchValues.known.track(watch);
  watches.beginCoverage(watch);
  watches.pendingCount++;
  try {
    await setWatchOnServer(connection, watch, signal);
  } catch (error) {
    // If the watch was being restored, the comparison still lists what happened to its znodes.
    watch.ended = 'expired';
    if (client === connection.client) watches.endCoverage(watch);
    // Even a failed call can have set a one-time watch, as `exists` does for a missing znode.
    if (watch.oneShot) removeFromServer(client, watch).catch(() => undefined);
    else connection.subscriptions.onWatchRemoved(path);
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
export async function restoreUserWatches(connection: WatchedConnection): Promise<void> {
  const { client } = connection;
  const { signal } = createCancelSource();
  try {
    await client.ready({ signal });
  } catch (error) {
    if (error instanceof ZooError) return;
    throw error;
  }
  await connection.gapComparison.onNewSession(async () => {
    for (const watch of connection.watches.takeEnded()) {
      const isSet = await tryAcrossReconnects(() =>
        addWatch(connection, watch.watchId, watch.path, watch.kind, signal),
      );
      if (!isSet) connection.watches.restoreEnded(watch);
    }
  });
}

/**
 * Throws if a new watch would conflict with another at the same path. Before 3.9, a server stores only one watch mode
 * per session and path (ZOOKEEPER-4466).
 */
async function rejectConflictingWatch(
  connection: WatchedConnection,
  path: string,
  kind: UserWatchStatus['kind'],
): Promise<void> {
  const conflictingKind = findConflictingKind(connection.watches.kindsAt(path), kind);
  if (conflictingKind === undefined || (await connection.client.identifyServer()).features.mixedWatchModes === 'yes')
    return;
  throw new UsageError(
    'WatchConflict',
    serviceMessages.watchConflict({ path, existing: conflictingKind, added: kind }),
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

/** Maps each kind of watch to the server's watcher type. */
const WATCHER_TYPES: Readonly<Record<UserWatchStatus['kind'], WatcherType>> = {
  data: WatcherType.Data,
  exists: WatcherType.Data,
  children: WatcherType.Children,
  persistent: WatcherType.Persistent,
  recursive: WatcherType.PersistentRecursive,
};

export async function removeWatch(connection: WatchedConnection, watchId: string, signal: CancelSignal): Promise<void> {
  const watch = connection.watches.find(watchId);
  if (watch === undefined) throw new UsageError('UnknownWatch', serviceMessages.watchNotFound({ id: watchId }));
  watch.isRemoving = true;
  try {
    if (watch.emulation !== null) watch.emulation.stop();
    else if (watch.ended === null && !connection.ended) await removeFromServer(connection.client, watch, signal);
  } catch (error) {
    watch.isRemoving = false;
    throw error;
  }
  if (watch.ended === null) connection.watches.endCoverage(watch);
  connection.watches.remove(watchId);
  connection.watchValues.known.untrack(watch);
  if (!watch.oneShot) connection.subscriptions.onWatchRemoved(watch.path);
}

async function removeFromServer(
  client: ZooKeeper,
  { path, kind, watcher }: UserWatch,
  signal?: CancelSignal,
): Promise<void> {
  try {
    // With `local: true`, the client drops the watch even if the server is unreachable. The client then does not set
    // the watch again when it reconnects.
    await client.removeWatches(path, watcher, WATCHER_TYPES[kind], { local: true, signal });
  } catch (error) {
    if (!isKeeperError(error, 'NoWatcher')) throw error;
  }
}
