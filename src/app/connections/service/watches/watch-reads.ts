/**
 * The reads of the user's watches. Each counts towards the limits before it is sent. Results go to callbacks, because
 * only the code that directly awaits the client resumes before the event that follows the reply.
 */

import type { ReadOptions, ZooKeeper } from '#core/client/api.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { TYPICAL_NAME_BYTES } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { MAX_WATCH_VALUE_BYTES } from '#app/watches/contract/watches.ts';
import type { UnsizedReadKind, WatchReadScheduler } from './read-scheduler.ts';
import { toWatchedValue, type WatchedValue } from './value-cache.ts';

type WatchReadOptions = Pick<ReadOptions, 'signal' | 'watch' | 'isWithdrawn'>;

export interface WatchedValueOptions extends WatchReadOptions {
  /**
   * The size at the znode's previous read, or `new` if it has none. With it, a few reads at a time skip the stat. That
   * saves a round trip, during which the value could be overwritten, or a queue item consumed.
   */
  readonly lastBytes?: number | 'new' | undefined;
  /** An earlier value, which is not read again if the znode is unchanged. */
  readonly cached?: WatchedValue | undefined;
  /** Takes the size of the value from the caller's limit, and returns whether it fitted. */
  readonly takeBytes?: ((bytes: number) => boolean) | undefined;
  readonly onValue: (value: WatchedValue) => void;
  readonly onError?: (error: unknown) => void;
}

function requireStat(path: string, { stat }: { readonly stat: Stat | null }): Stat {
  if (stat === null) throw new KeeperError(ErrorCode.NoNode, path);
  return stat;
}

function classifyRead(lastBytes: number | 'new'): UnsizedReadKind | null {
  if (lastBytes === 'new') return 'new';
  return lastBytes <= MAX_WATCH_VALUE_BYTES ? 'small' : null;
}

/** @throws KeeperError NoNode if the znode does not exist. */
export const readWatchedStat = async (client: ZooKeeper, path: string, options?: WatchReadOptions): Promise<Stat> =>
  requireStat(path, await client.forPurpose('watch').exists(path, options));

/**
 * Reads a znode as of the last reply. Of a value that would not be retained, it reads only the stat.
 *
 * @throws ZooError if a read fails.
 */
export async function readWatchedValue(
  client: ZooKeeper,
  reads: WatchReadScheduler,
  path: string,
  { lastBytes = Infinity, cached, takeBytes, watch, onValue, onError, ...options }: WatchedValueOptions,
): Promise<WatchedValue> {
  const bulk = client.forPurpose('watch');
  const kind = classifyRead(lastBytes);
  const isUnsized = kind !== null && reads.beginUnsizedRead(kind);
  let replyBytes = lastBytes === 'new' ? 0 : lastBytes;
  let value: WatchedValue | undefined;
  try {
    if (!isUnsized) {
      // This stat sets no watch, because the server would keep one on a missing znode.
      let stat = requireStat(path, await bulk.exists(path, options));
      replyBytes = stat.dataLength;
      const isUnchanged = cached?.stat.mzxid === stat.mzxid && cached.stat.aversion === stat.aversion;
      if (isUnchanged && cached.data !== undefined && watch === undefined) value = { stat, data: cached.data };
      else if (replyBytes > MAX_WATCH_VALUE_BYTES || takeBytes?.(replyBytes) === false) {
        if (watch !== undefined) stat = requireStat(path, await bulk.exists(path, { ...options, watch }));
        value = { stat, data: undefined };
      }
    }
    if (value === undefined) {
      const delay = reads.reserveBytes(replyBytes);
      if (delay !== null) await delay;
      value = toWatchedValue(await bulk.getData(path, { ...options, watch, replyBytes }));
      reads.countBytes(Math.max(0, value.stat.dataLength - replyBytes));
    }
  } catch (error) {
    onError?.(error);
    throw error;
  } finally {
    if (isUnsized) reads.endUnsizedRead(kind);
  }
  if (kind !== null) reads.recordValueSize(kind, value.stat.dataLength);
  onValue(value);
  return value;
}

/** Lists a znode's children. The listed stat may be the one that was passed. @throws ZooError if the read fails. */
export async function listWatchedChildren(
  client: ZooKeeper,
  reads: WatchReadScheduler,
  path: string,
  options: WatchReadOptions & { readonly stat: Stat },
  onListed: (children: readonly string[], stat: Stat) => void,
): Promise<void> {
  const expectedBytes = options.stat.numChildren * TYPICAL_NAME_BYTES;
  const delay = reads.reserveBytes(expectedBytes);
  if (delay !== null) await delay;
  const { children, stat } = await client.forPurpose('watch').getChildren(path, options);
  reads.countBytes(Math.max(0, children.reduce((sum, name) => sum + name.length, 0) - expectedBytes));
  onListed(children, stat);
}
