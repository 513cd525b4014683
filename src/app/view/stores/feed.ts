/** The live feed of each connection: watch events, session events, the user's own writes, and gaps. */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import { FEED_ENTRIES_MAX, type FeedEntry } from '../../contract/watches.ts';
import { backend } from './backend.ts';
import { onConnectionClosed } from './connection-state.ts';
import { EMPTY_LOG, type EntryLog, type Missing } from './entry-log.ts';
import { createEntryTracker } from './entry-tracker.ts';
import { setEntry } from './map-ref.ts';

export { isMissing } from './entry-log.ts';
export type { FeedEntry };
export type FeedRow = FeedEntry | Missing;

export const useFeedStore = defineStore('feed', () => {
  const tracker = createEntryTracker<FeedEntry>(FEED_ENTRIES_MAX, (connectionId, afterSeq) =>
    backend().call('feed.history', { connectionId, afterSeq }),
  );
  backend().on('feed.entries', tracker.take);
  backend().onLinkState((link) => link.kind === 'open' && tracker.catchUp());
  onConnectionClosed(tracker.drop);

  /**
   * Starts tracking a connection's feed, beginning with the entries that the host has retained.
   *
   * @throws ApiError if those entries cannot be loaded.
   */
  const track = (connectionId: string): Promise<void> => tracker.track(connectionId);

  const log = (connectionId: string): EntryLog<FeedEntry> => tracker.logs.value.get(connectionId) ?? EMPTY_LOG;

  /** The sequence number up to which the user has cleared the feed, by connection. */
  const cleared = shallowRef<ReadonlyMap<string, number>>(new Map());
  const clearedSeq = (connectionId: string): number => cleared.value.get(connectionId) ?? 0;

  function clear(connectionId: string): void {
    setEntry(cleared, connectionId, log(connectionId).lastSeq);
  }

  return { logs: tracker.logs, track, log, clearedSeq, clear };
});
