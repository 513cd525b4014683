/** The UI's copy of each connection's request log, which is kept by the backend. */

import { defineStore } from 'pinia';
import { MAX_REQUEST_LOG_ENTRIES, type RequestLogEntry } from '../../contract/watches.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import {
  EMPTY_SEQUENCED_LOG,
  isSequencedLogGap,
  type SequencedLog,
  type SequencedLogGap,
} from '#app/shared/view/stores/entry-log.ts';
import { createConnectionLogTracker } from '#app/shared/view/stores/entry-tracker.ts';

export type { RequestLogEntry };
export type RequestLogRow = RequestLogEntry | SequencedLogGap;

export interface RequestLogTotals {
  readonly requests: number;
  readonly failed: number;
  readonly bytesOut: number;
  readonly bytesIn: number;
  /** The average latency of the requests that got a reply, or null if none did. */
  readonly averageMs: number | null;
  readonly slowestMs: number | null;
}

/** Computes the totals of the given rows of the request log. Rows that only mark missing entries are ignored. */
export function computeRequestTotals(rows: readonly RequestLogRow[]): RequestLogTotals {
  let requests = 0;
  let failed = 0;
  let bytesOut = 0;
  let bytesIn = 0;
  let timed = 0;
  let sumMs = 0;
  let slowestMs: number | null = null;
  for (const row of rows) {
    if (isSequencedLogGap(row)) continue;
    requests++;
    if (row.result !== 'Ok') failed++;
    bytesOut += row.bytesOut;
    bytesIn += row.bytesIn;
    if (row.latencyMs === null) continue;
    timed++;
    sumMs += row.latencyMs;
    slowestMs = Math.max(slowestMs ?? 0, row.latencyMs);
  }
  return { requests, failed, bytesOut, bytesIn, averageMs: timed === 0 ? null : sumMs / timed, slowestMs };
}

export const useRequestsStore = defineStore('requests', () => {
  const tracker = createConnectionLogTracker<RequestLogEntry>(MAX_REQUEST_LOG_ENTRIES, (connectionId, afterSeq) =>
    getBackend().call('requests.history', { connectionId, afterSeq }),
  );
  getBackend().on('requests.entries', tracker.addBatch);
  getBackend().onLinkState((link) => link.kind === 'open' && tracker.catchUp());
  onConnectionClosed(tracker.drop);

  /**
   * Starts tracking a connection's requests.
   *
   * @throws ApiError if the earlier requests cannot be loaded.
   */
  const track = (connectionId: string): Promise<void> => tracker.track(connectionId);

  const log = (connectionId: string): SequencedLog<RequestLogEntry> =>
    tracker.logs.value.get(connectionId) ?? EMPTY_SEQUENCED_LOG;

  return { logs: tracker.logs, track, log };
});
