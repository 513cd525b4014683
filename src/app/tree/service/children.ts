/** Lists the children of a znode after checking their number, which comes from a recent stat or an `exists` request. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ChildListResult } from '../../znodes/contract/nodes.ts';
import { ReadWithheldError } from '#core/client/read-policy.ts';
import { isWideParent, type ReadPurpose } from '#core/model/read-cost.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { getServerZxidAndTimeOfReply } from '../../connections/service/read-info.ts';
import type { ListChildrenOptions } from '../../shared/service/znodes/node-source.ts';
import { asArrayBufferBytes } from '../../shared/service/util/plain-bytes.ts';
import { toReadOptions, type WatcherProvider } from '../../subscriptions/service/subscription-watches.ts';

/** Before listing children, the cached child count is read again if it is older than this. */
const COUNT_CACHE_TTL_MS = 30_000;
/** The names of an earlier list say little about a list that has grown by more than this factor. */
const MAX_PREDICTED_GROWTH = 2;

type ListReader = Pick<ActiveEnsembleConnection, 'client' | 'notes'>;

interface LiveListOptions extends ListChildrenOptions {
  readonly purpose: ReadPurpose;
  readonly getWatcher: WatcherProvider | undefined;
}

function predictListBytes({ notes }: ListReader, path: string, count: number): number | undefined {
  const earlier = notes.listSizes.get(path);
  if (earlier === undefined || count >= earlier.count * MAX_PREDICTED_GROWTH) return undefined;
  return (earlier.bytes / earlier.count) * count;
}

/**
 * Returns the children of a znode, or only their count if there are more than `wideAbove`.
 *
 * @throws KeeperError NoNode or NoAuth, or any other client error.
 */
export async function listChildren(
  connection: ListReader,
  path: string,
  { wideAbove, stat: knownStat, countsInstead, purpose, getWatcher }: LiveListOptions,
  nowMs: number,
  signal: CancelSignal,
): Promise<ChildListResult> {
  const { client, notes } = connection;
  const countChildren = async (): Promise<ChildListResult> => {
    const { stat, reply } = await client.exists(path, { signal });
    if (stat === null) throw new KeeperError(ErrorCode.NoNode, path);
    notes.counts.set(path, { count: stat.numChildren, atMs: nowMs });
    return { kind: 'wide', count: stat.numChildren, stat, read: getServerZxidAndTimeOfReply(reply) };
  };
  const limit = wideAbove ?? Infinity;
  // Only a click saves the round trip. The policy needs a current stat for any other list.
  const cached = purpose === 'interactive' ? notes.counts.get(path) : undefined;
  const isCacheUsable = cached !== undefined && nowMs - cached.atMs < COUNT_CACHE_TTL_MS && !isWideParent(cached.count);
  const knownCount = knownStat?.numChildren ?? (isCacheUsable ? cached.count : undefined);
  const counted = knownCount === undefined || knownCount > limit ? await countChildren() : undefined;
  if (counted !== undefined && counted.count > limit) return counted;
  const childCount = counted?.count ?? knownCount ?? 0;
  // The scheduler sends a wide list alone.
  const reader = purpose === 'interactive' && isWideParent(childCount) ? client.bulk.forPurpose(purpose) : client;
  try {
    const { names, count, stat, reply } = await reader.getChildrenRaw(path, {
      ...toReadOptions(getWatcher?.(path), signal),
      stat: counted?.stat ?? knownStat,
      childCount,
      replyBytes: predictListBytes(connection, path, childCount),
    });
    notes.counts.set(path, { count, atMs: nowMs });
    notes.listSizes.set(path, { count, bytes: names.length });
    return { kind: 'listed', count, names: asArrayBufferBytes(names), stat, read: getServerZxidAndTimeOfReply(reply) };
  } catch (error) {
    if (error instanceof ReadWithheldError && countsInstead?.(error) === true) return counted ?? countChildren();
    throw error;
  }
}
