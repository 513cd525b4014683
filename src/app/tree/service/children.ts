/**
 * Lists the children of a znode with a single getChildren2 request. If the caller sets a maximum number of children,
 * the child count is checked first. The count comes from a recently cached stat, or from one `exists` request.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ChildListResult } from '../../znodes/contract/nodes.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { getServerZxidAndTimeOfReply } from '../../connections/service/read-info.ts';
import type { ListChildrenOptions } from '../../shared/service/znodes/node-source.ts';
import { asArrayBufferBytes } from '../../shared/service/util/plain-bytes.ts';
import { toReadOptions, type WatcherProvider } from '../../subscriptions/service/subscription-watches.ts';

/** Before listing children, the cached child count is read again if it is older than this. */
const COUNT_CACHE_TTL_MS = 30_000;

/**
 * Returns the children of a znode, or only their count if there are more than `wideAbove`.
 *
 * @throws KeeperError NoNode or NoAuth, or any other client error.
 */
export async function listChildren(
  connection: Pick<ActiveEnsembleConnection, 'client' | 'notes'>,
  path: string,
  {
    wideAbove,
    stat: givenStat,
    getWatcher,
  }: ListChildrenOptions & { readonly getWatcher: WatcherProvider | undefined },
  nowMs: number,
  signal: CancelSignal,
): Promise<ChildListResult> {
  const { client, notes } = connection;
  const cached = notes.counts.get(path);
  const isKnownBelowLimit =
    wideAbove !== null && cached !== undefined && cached.count <= wideAbove && nowMs - cached.atMs < COUNT_CACHE_TTL_MS;
  let knownStat = givenStat;
  if (wideAbove !== null && (knownStat === undefined ? !isKnownBelowLimit : knownStat.numChildren > wideAbove)) {
    const { stat, reply } = await client.exists(path, { signal });
    if (stat === null) throw new KeeperError(ErrorCode.NoNode, path);
    knownStat = stat;
    notes.counts.set(path, { count: stat.numChildren, atMs: nowMs });
    if (stat.numChildren > wideAbove) {
      return { kind: 'wide', count: stat.numChildren, stat, read: getServerZxidAndTimeOfReply(reply) };
    }
  }
  const options = { ...toReadOptions(getWatcher?.(path), signal), stat: knownStat };
  const { names, count, stat, reply } = await client.getChildrenRaw(path, options);
  notes.counts.set(path, { count, atMs: nowMs });
  return { kind: 'listed', count, names: asArrayBufferBytes(names), stat, read: getServerZxidAndTimeOfReply(reply) };
}
