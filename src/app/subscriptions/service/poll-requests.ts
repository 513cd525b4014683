/** Chooses the znodes for one round of polling within a request budget, and reads their stats. */

import type { ZooKeeper } from '#core/client/api.ts';
import { multiReadData, type DataAndStat } from '#core/client/batch-read.ts';
import { getStatWithAclFallback, isNoAuthError } from '#core/client/znode-existence.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { SubscriptionPolicy, TrackedZnode, ZnodeObservation } from './tracked-read.ts';

export const POLL_ROUND_MS = 2_000;
/** This leaves one of a connection's five requests per second for the status of the servers. */
export const MAX_REQUESTS_PER_ROUND = 8;
/** A round starts no further batch beyond this size, so that the visible rows do not wait long for the next one. */
export const MAX_ROUND_BYTES = 128 * 1_024;
/** The longest time between two observations. A znode is due if the next round would come too late. */
const POLL_INTERVALS_MS: Readonly<Record<SubscriptionPolicy['priority'], number>> = {
  openZnode: POLL_ROUND_MS,
  visibleRow: 7_000,
  background: 9_000,
};
/** A multiRead returns a stat only together with the data, so a znode with more data gets its own `exists`. */
export const MAX_BATCHED_DATA_BYTES = 1_024;
const MAX_BATCH_ZNODES = 100;
export const MAX_BATCH_PATH_LENGTH = 64 * 1_024;

/** Returns the shortest interval that a read of the znode needs, or Infinity if none can become outdated. */
function getPollIntervalMs({ reads }: TrackedZnode): number {
  let intervalMs = Infinity;
  for (const { policy, observed, isOutdated } of reads)
    if (observed !== null && !isOutdated) intervalMs = Math.min(intervalMs, POLL_INTERVALS_MS[policy.priority]);
  return intervalMs;
}

/** Returns whether a read may have succeeded with only ADMIN permission, which `getACL` accepts but `exists` does not. */
const needsAclFallback = ({ reads }: TrackedZnode): boolean =>
  [...reads].some(({ aspect, observed }) => aspect === 'acl' || observed !== 'denied');

const needsOwnRequest = (znode: TrackedZnode): boolean =>
  znode.batchProblem === 'failed' || (znode.batchProblem === 'denied' && needsAclFallback(znode));

const getDataBytes = ({ lastStat }: TrackedZnode): number => lastStat?.dataLength ?? 0;

export interface PollRoundOptions {
  /** The current monotonic time, or Infinity to make every znode due. */
  readonly nowMs: number;
  readonly maxRequests: number;
  readonly hasMultiRead: boolean;
}

/** Returns the znodes of each request of a round. Within a priority, the znodes that have waited longest come first. */
export function planPollRound(znodes: Iterable<TrackedZnode>, options: PollRoundOptions): TrackedZnode[][] {
  const candidates = Array.from(znodes, (znode) => ({ znode, intervalMs: getPollIntervalMs(znode) }))
    .filter(({ intervalMs }) => intervalMs !== Infinity)
    .sort((a, b) => a.intervalMs - b.intervalMs || a.znode.observedAtMs - b.znode.observedAtMs);
  const fitsBatch = (znode: TrackedZnode): boolean =>
    options.hasMultiRead && !needsOwnRequest(znode) && getDataBytes(znode) <= MAX_BATCHED_DATA_BYTES;

  const rows = candidates.filter(({ intervalMs }) => intervalMs === POLL_INTERVALS_MS.visibleRow);
  // Rows that need several rounds must start early, or the last of them would be late.
  const rowsStartEarly = rows.filter(({ znode }) => !fitsBatch(znode)).length > options.maxRequests;
  const isDue = ({ znode, intervalMs }: (typeof candidates)[number]): boolean =>
    (rowsStartEarly && intervalMs === POLL_INTERVALS_MS.visibleRow) ||
    options.nowMs - znode.observedAtMs >= intervalMs - POLL_ROUND_MS;

  // One request is reserved, so that many visible rows cannot prevent the polling of everything else.
  const reserved = candidates.some((each) => each.intervalMs === POLL_INTERVALS_MS.background && isDue(each)) ? 1 : 0;

  const requests: TrackedZnode[][] = [];
  let batch: { readonly znodes: TrackedZnode[]; pathLength: number } | null = null;
  let spent = 0;
  let bytes = 0;
  let hasBackgroundRequest = false;

  for (const candidate of candidates) {
    const { znode } = candidate;
    const isBackground = candidate.intervalMs === POLL_INTERVALS_MS.background;
    if (isBackground && !isDue(candidate)) continue;
    const isBatchable = fitsBatch(znode);
    // A visible row joins a batch even before it is due, because that costs no request.
    if (isBatchable && batch && batch.znodes.length < MAX_BATCH_ZNODES && batch.pathLength < MAX_BATCH_PATH_LENGTH) {
      batch.znodes.push(znode);
      batch.pathLength += znode.path.length;
      bytes += znode.path.length + getDataBytes(znode);
      continue;
    }
    const cost = needsOwnRequest(znode) && needsAclFallback(znode) ? 2 : 1;
    if (!isDue(candidate) || spent + cost > options.maxRequests - (isBackground ? 0 : reserved)) continue;
    if (isBatchable && bytes >= MAX_ROUND_BYTES && (!isBackground || hasBackgroundRequest)) continue;
    hasBackgroundRequest ||= isBackground;
    spent += cost;
    const request = [znode];
    requests.push(request);
    if (isBatchable) batch = { znodes: request, pathLength: znode.path.length };
  }
  return requests;
}

/**
 * Sends one request of a round.
 *
 * @param values Receives the values that the reply contains.
 * @returns An observation for each znode. `dataDenied` means that its stat or ACL may still be readable.
 * @throws A transient error, such as ConnectionLostError.
 */
export async function sendPollRequest(
  client: ZooKeeper,
  znodes: readonly TrackedZnode[],
  values: Map<string, DataAndStat>,
): Promise<(ZnodeObservation | 'dataDenied' | 'failed')[]> {
  const single = znodes.length === 1 ? znodes[0] : undefined;
  try {
    if (single !== undefined) {
      const { path } = single;
      const { stat } = await (needsAclFallback(single) ? getStatWithAclFallback(client, path) : client.exists(path));
      return [stat ?? 'missing'];
    }
    const results = await multiReadData(
      client,
      znodes.map(({ path }) => path),
      { replyBytes: znodes.reduce((sum, znode) => sum + getDataBytes(znode), 0) },
    );
    return znodes.map((znode, index) => {
      const result = results[index];
      if (typeof result === 'object') {
        values.set(znode.path, result);
        return result.stat;
      }
      if (result === ErrorCode.NoNode) return 'missing';
      if (result !== ErrorCode.NoAuth) return 'failed';
      return needsAclFallback(znode) ? 'dataDenied' : 'denied';
    });
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error;
    return znodes.map(() => (single !== undefined && isNoAuthError(error) ? 'denied' : 'failed'));
  }
}
