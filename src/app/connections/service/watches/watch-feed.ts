/** Records the watch events of a connection in its feed. */

import type { WatchedEvent, ZooKeeper } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { EventType, getWatchEventName } from '#core/model/watch.ts';
import type { WatchEventValues } from './event-values.ts';
import { isWatchActive, type UserWatchRegistry } from './user-watches.ts';
import type { ConnectionEventFeed } from './activity-feed.ts';
import type { ConnectionCache } from '../connection-cache.ts';

export interface WatchFeedDeps {
  readonly client: ZooKeeper;
  readonly feed: ConnectionEventFeed;
  readonly watches: UserWatchRegistry;
  readonly watchValues: WatchEventValues;
  readonly notes: ConnectionCache;
}

/**
 * Adds a watch event to the feed.
 *
 * @param path The event's path. Events without a path are session events and must not be passed here.
 */
export function recordWatchEvent(connection: WatchFeedDeps, event: WatchedEvent, path: string): void {
  const { client } = connection;
  const watch = connection.watches.takeEventOwner(event);
  if (event.type === EventType.NodeDeleted) connection.notes.onNodeDeleted(path);
  // An emulated watch adds its own entries after it has read the znode again.
  if (watch?.emulation) return;
  const { known } = connection.watchValues;
  const type = getWatchEventName(event.type);
  if (watch !== null && known.deferToComparison(path, type)) return;
  const entry = {
    kind: 'watch' as const,
    type,
    path,
    zxid: event.zxid,
    server: client.server === null ? null : formatServer(client.server),
    watchId: watch?.watchId ?? null,
    ...(watch === null ? {} : { watchKind: watch.kind, ...known.onEvent(path, type, event.zxid) }),
  };
  if (watch === null || watch.kind === 'children' || event.type === EventType.NodeChildrenChanged)
    connection.feed.add(entry);
  else connection.watchValues.record(client, path, entry, () => isWatchActive(watch));
}
