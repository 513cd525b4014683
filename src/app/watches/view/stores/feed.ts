/**
 * Stores the event feed of each connection. The feed lists watch events, session events and the user's own writes, and
 * marks the places where events were missed.
 */

import { useSessionStorage } from '@vueuse/core';
import { defineStore } from 'pinia';
import {
  getEntryValueBytes,
  omitEntryValues,
  MAX_EVENT_FEED_ENTRIES,
  MAX_RETAINED_VALUE_BYTES,
  type EventFeedEntry,
} from '../../contract/watches.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import {
  EMPTY_SEQUENCED_LOG,
  isSequencedLogGap,
  type SequencedLog,
  type SequencedLogGap,
} from '#app/shared/view/stores/entry-log.ts';
import { createConnectionLogTracker } from '#app/shared/view/stores/entry-tracker.ts';

export { isSequencedLogGap } from '#app/shared/view/stores/entry-log.ts';
export type { EventFeedEntry };
export type EventFeedRow = EventFeedEntry | SequencedLogGap;

const bytesOf = (row: EventFeedRow): number => (isSequencedLogGap(row) ? 0 : getEntryValueBytes(row));

/** Removes the values of the oldest entries, if all values together exceed the limit. */
function limitValueBytes(log: SequencedLog<EventFeedEntry>): SequencedLog<EventFeedEntry> {
  let excess = log.rows.reduce((sum, row) => sum + bytesOf(row), 0) - MAX_RETAINED_VALUE_BYTES;
  if (excess <= 0) return log;
  const rows = log.rows.map((row) => {
    if (excess <= 0 || isSequencedLogGap(row) || bytesOf(row) === 0) return row;
    excess -= bytesOf(row);
    return omitEntryValues(row);
  });
  return { ...log, rows };
}

/** Like `limitValueBytes`, but adds up the values only once some entry is larger than its share of the limit. */
function createValueLimiter(): (log: SequencedLog<EventFeedEntry>, added: readonly EventFeedEntry[]) => typeof log {
  let hasLargeEntry = false;
  return (log, added) => {
    hasLargeEntry ||= added.some((entry) => bytesOf(entry) > MAX_RETAINED_VALUE_BYTES / MAX_EVENT_FEED_ENTRIES);
    return hasLargeEntry ? limitValueBytes(log) : log;
  };
}

export const useEventFeedStore = defineStore('feed', () => {
  const tracker = createConnectionLogTracker<EventFeedEntry>(
    MAX_EVENT_FEED_ENTRIES,
    (connectionId, afterSeq) => getBackend().call('feed.history', { connectionId, afterSeq }),
    createValueLimiter(),
  );
  getBackend().on('feed.entries', tracker.addBatch);
  getBackend().onLinkState((link) => link.kind === 'open' && tracker.catchUp());
  onConnectionClosed(tracker.drop);

  /**
   * Starts receiving a connection's event feed. It first loads the earlier entries that the backend still has.
   *
   * @throws ApiError if the earlier entries cannot be loaded.
   */
  const track = (connectionId: string): Promise<void> => tracker.track(connectionId);

  const log = (connectionId: string): SequencedLog<EventFeedEntry> =>
    tracker.logs.value.get(connectionId) ?? EMPTY_SEQUENCED_LOG;

  /**
   * The sequence number up to which the user has cleared the feed, by connection. It must survive a reload, because the
   * backend keeps the entries for other windows.
   */
  const cleared = useSessionStorage('zooscope.clearedEvents', new Map<string, number>(), {
    writeDefaults: false,
    flush: 'sync',
  });
  const clearedSeq = (connectionId: string): number => cleared.value.get(connectionId) ?? 0;
  onConnectionClosed((connectionId) => void cleared.value.delete(connectionId));

  function clear(connectionId: string, upToSeq = log(connectionId).lastSeq): void {
    cleared.value.set(connectionId, upToSeq);
  }

  return { logs: tracker.logs, track, log, clearedSeq, clear };
});
