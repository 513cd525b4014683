/** Records the watch events of a connection in its feed. */

import type { WatchedEvent, ZooKeeper } from '../../../core/client/api.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import { EventType, eventName } from '../../../core/model/watch.ts';
import { plainData } from '../util/plain-bytes.ts';
import type { PersonsWatches } from '../watches/persons-watches.ts';
import type { Feed } from './feed.ts';
import type { ConnectionNotes } from './notes.ts';

export interface WatchFeedDeps {
  readonly client: ZooKeeper;
  readonly feed: Feed;
  readonly watches: PersonsWatches;
  readonly notes: ConnectionNotes;
}

/**
 * Adds a watch event to the feed.
 *
 * @param path The event's path. Events without a path are session events and must not be passed here.
 */
export function recordWatchEvent(connection: WatchFeedDeps, event: WatchedEvent, path: string): void {
  const { server } = connection.client;
  const watch = connection.watches.takeFired(event);
  const entry = {
    kind: 'watch' as const,
    type: eventName(event.type),
    path,
    zxid: event.zxid,
    server: server === null ? null : formatServer(server),
    watchId: watch?.watchId ?? null,
    ...(watch === null ? {} : { watchKind: watch.kind }),
  };
  if (watch !== null && event.type === EventType.NodeDataChanged) addDataChange(connection, path, entry);
  else connection.feed.add(entry);
  if (event.type === EventType.NodeDeleted) connection.notes.deleted(path);
}

/** Adds the entry now, and fills in the old and new values once the new one has been read. */
function addDataChange(connection: WatchFeedDeps, path: string, entry: Parameters<Feed['addHeld']>[0]): void {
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
      after: plainData(value.data),
      ...(before === undefined ? {} : { before: plainData(before.data) }),
    });
  });
}
