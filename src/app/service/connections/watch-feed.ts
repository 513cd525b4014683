/** Records the watch events of a connection in its feed. */

import type { WatchedEvent, ZooKeeper } from '../../../core/client/api.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import { EventType, getWatchEventName } from '../../../core/model/watch.ts';
import { asArrayBufferBytesOrNull } from '../util/plain-bytes.ts';
import type { UserWatchRegistry } from '../watches/user-watches.ts';
import type { ConnectionEventFeed } from './activity-feed.ts';
import type { ConnectionCache } from './connection-cache.ts';

export interface WatchFeedDeps {
  readonly client: ZooKeeper;
  readonly feed: ConnectionEventFeed;
  readonly watches: UserWatchRegistry;
  readonly notes: ConnectionCache;
}

/**
 * Adds a watch event to the feed.
 *
 * @param path The event's path. Events without a path are session events and must not be passed here.
 */
export function recordWatchEvent(connection: WatchFeedDeps, event: WatchedEvent, path: string): void {
  const { server } = connection.client;
  const watch = connection.watches.takeEventOwner(event);
  const entry = {
    kind: 'watch' as const,
    type: getWatchEventName(event.type),
    path,
    zxid: event.zxid,
    server: server === null ? null : formatServer(server),
    watchId: watch?.watchId ?? null,
    ...(watch === null ? {} : { watchKind: watch.kind }),
  };
  if (watch !== null && event.type === EventType.NodeDataChanged) addDataChange(connection, path, entry);
  else connection.feed.add(entry);
  if (event.type === EventType.NodeDeleted) connection.notes.onNodeDeleted(path);
}

/**
 * Adds a data change to the event feed immediately. It then reads the znode's new value, and adds the old and new
 * values to the feed entry.
 */
function addDataChange(
  connection: WatchFeedDeps,
  path: string,
  entry: Parameters<ConnectionEventFeed['addHeld']>[0],
): void {
  const read = connection.watches.readValue(connection.client, path);
  if (read === null) {
    connection.feed.add(entry);
    return;
  }
  const added = connection.feed.addHeld(entry);
  const before = connection.notes.values.get(path);
  void read.then((value) => {
    if (value === null || value === 'refused') {
      connection.feed.complete(added);
      return;
    }
    connection.notes.values.set(path, value);
    connection.feed.complete({
      ...added,
      after: asArrayBufferBytesOrNull(value.data),
      ...(before === undefined ? {} : { before: asArrayBufferBytesOrNull(before.data) }),
    });
  });
}
