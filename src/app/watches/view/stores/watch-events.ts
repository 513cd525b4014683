/** The state of the Watch events list, which the Watches view and the docked panel share, and its restore calls. */

import { defineStore } from 'pinia';
import type { NodeReadResult, NodeWriteOutcome } from '#app/znodes/contract/nodes.ts';
import { DEFAULT_WATCH_EVENT_FILTER, type WatchEventFilter } from '../event-filter.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import { usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import type { SequencedLog } from '#app/shared/view/stores/entry-log.ts';
import type { EventFeedEntry } from './feed.ts';

export type { NodeReadResult };

export interface WatchEventListState extends WatchEventFilter {
  /** The log at the time when the user paused the list, or null while it is live. */
  readonly pausedLog: SequencedLog<EventFeedEntry> | null;
}

/** Reads the current value of a znode, or returns null if it does not exist. @throws ApiError */
async function readCurrentValue(connectionId: string, path: string): Promise<NodeReadResult | null> {
  if ((await getBackend().call('node.stat', { connectionId, path })) === null) return null;
  return getBackend().call('node.read', { connectionId, path });
}

/** Replaces the value that the user has reviewed. Nothing is written if the znode has changed since. @throws ApiError */
function replaceValue(
  connectionId: string,
  { path, stat: { version, czxid, ctime } }: NodeReadResult,
  data: NodeReadResult['data'],
): Promise<NodeWriteOutcome> {
  return callWrite('node.write', { connectionId, path, data, version, shown: { czxid, ctime } }, { znodes: [path] });
}

export const useWatchEventsStore = defineStore('watchEvents', () => {
  const { of, put } = usePerConnectionState<WatchEventListState>({ ...DEFAULT_WATCH_EVENT_FILTER, pausedLog: null });
  return { of, update: put, readCurrentValue, replaceValue };
});
