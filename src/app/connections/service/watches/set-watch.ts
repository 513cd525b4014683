/** Sets one of the user's watches on the server, and reads its baseline. */

import type { CancelSignal } from '#core/base/signal.ts';
import { formatCount } from '#core/base/units.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { isNoAuthError } from '#core/client/znode-existence.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { isKeeperError, UsageError, ZooError } from '#core/model/errors.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import { AddWatchMode } from '#core/model/watch.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ZnodeSubscriptions } from '#app/subscriptions/service/znode-subscriptions.ts';
import type { ConnectionEventFeed } from './activity-feed.ts';
import type { WatchEventValues } from './event-values.ts';
import type { GapComparison } from './gap-comparison.ts';
import { readSubtreeBaseline } from './baseline.ts';
import { EmulatedPersistentWatch } from './emulated-watch.ts';
import { isWatchActive, type UserWatch, type UserWatchRegistry } from './user-watches.ts';
import { readWatchedStat } from './watch-reads.ts';

/** The parts of an open connection that its watches use. */
export interface WatchedConnection {
  readonly client: ZooKeeper;
  readonly ended: boolean;
  readonly watches: UserWatchRegistry;
  readonly watchValues: WatchEventValues;
  readonly gapComparison: GapComparison;
  readonly feed: ConnectionEventFeed;
  readonly subscriptions: ZnodeSubscriptions;
}

/** Resolves when the watch is set and its own znode has been read. Descendants are read in the background. */
export async function setWatchOnServer(
  connection: WatchedConnection,
  watch: UserWatch,
  signal: CancelSignal,
): Promise<void> {
  const { client, watchValues: values } = connection;
  const { path, kind, watcher } = watch;
  if (kind === 'data') {
    await Promise.all([readWatchedStat(client, path, { watch: watcher, signal }), values.readBaseline(client, path)]);
    watch.baseline = { znodes: 1, state: 'complete' };
  } else if (kind === 'children') {
    await setChildWatch(connection, watch, signal);
  } else if (kind === 'exists') {
    await client.exists(path, { watch: watcher, signal });
    await readWatchBaseline(connection, watch);
  } else {
    // The server's product is unknown until the first handshake.
    if (client.sessionId === 0n) await client.ready({ signal });
    if (kind === 'recursive' && !client.capabilities.recursiveEventsHaveExactPath)
      return emulateWatch(connection, watch);
    const mode = kind === 'recursive' ? AddWatchMode.PERSISTENT_RECURSIVE : AddWatchMode.PERSISTENT;
    try {
      await client.addWatch(path, mode, watcher, { signal });
    } catch (error) {
      if (!isKeeperError(error, 'Unimplemented')) throw error;
      return emulateWatch(connection, watch);
    }
    await readWatchBaseline(connection, watch);
  }
}

/** Only a child list sets this watch, and it is set again in each new session. A wide parent is therefore refused. */
async function setChildWatch(
  { client, watchValues: { known } }: WatchedConnection,
  { path, watcher }: UserWatch,
  signal: CancelSignal,
): Promise<void> {
  const earlier = await readWatchedStat(client, path, { signal });
  if (isWideParent(earlier.numChildren))
    throw new UsageError(
      'TooManyNodes',
      serviceMessages.wideChildWatch({ path, count: formatCount(earlier.numChildren) }),
    );
  const bulk = client.forPurpose('watch');
  // The names are not needed, so they are not decoded. Only a later stat has every change that precedes the watch.
  await Promise.all([
    bulk.getChildrenRaw(path, { watch: watcher, signal, stat: earlier }),
    bulk.exists(path, { signal }).then(({ stat }) => {
      if (stat === null) return;
      // If another watch reports the znode's data, its read provides the Stat together with the value.
      if (known.isWatched(path, 'NodeDataChanged')) known.onChildren(path, [], stat.numChildren, stat.cversion);
      else known.onValue(path, { stat, data: undefined });
    }),
  ]);
}

/** If the session may not read the znode, the watch is marked `unread`, because the server may send no events for it. */
async function readWatchBaseline(connection: WatchedConnection, watch: UserWatch): Promise<void> {
  const { client, watches, watchValues: values } = connection;
  const onProgress = (baseline: UserWatch['baseline']): void => watches.update(watch, { baseline });
  let stat;
  try {
    stat = await values.readBaseline(client, watch.path);
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    watch.unread = isNoAuthError(error);
    return onProgress({ znodes: 0, state: isKeeperError(error, 'NoNode') ? 'complete' : 'incomplete' });
  }
  watch.unread = false;
  const hasDescendants = watch.kind === 'recursive' && stat.numChildren > 0;
  onProgress({ znodes: 1, state: hasDescendants ? 'reading' : 'complete' });
  if (hasDescendants)
    void readSubtreeBaseline({ client, values, isActive: () => isWatchActive(watch), onProgress }, watch.path, stat);
}

/** Reads the baselines of the watches that have unreadable znodes. Call this after adding credentials. */
export async function retryUnreadableWatches(connection: WatchedConnection): Promise<void> {
  for (const watch of connection.watches.listUnreadable()) await readWatchBaseline(connection, watch);
}

async function emulateWatch(connection: WatchedConnection, watch: UserWatch): Promise<void> {
  const { client, watches, feed, watchValues: values } = connection;
  // The UI needs its own one-time watches on this path again.
  watches.endCoverage(watch);
  connection.subscriptions.onWatchRemoved(watch.path);
  const emulation = new EmulatedPersistentWatch({
    client,
    values,
    root: watch.path,
    recursive: watch.kind === 'recursive',
    onServerEvent: (event) => watches.setEventOwner(event, watch),
    onProgress: (baseline) => watches.update(watch, { baseline }),
    onChildrenChanged() {
      const { path } = watch;
      const type = 'NodeChildrenChanged';
      if (values.known.deferToComparison(path, type)) return;
      const change = { type, path, ...values.known.onEvent(path, type, null) };
      const server = client.server === null ? null : formatServer(client.server);
      feed.add({ ...change, kind: 'watch', server, watchId: watch.watchId, watchKind: watch.kind });
      watches.countEvent(watch);
    },
  });
  watch.emulation = emulation;
  await emulation.start();
}
