/**
 * Lists the children of a znode with a single getChildren2. If the caller sets a limit on the number of children, the
 * count is checked first, from a recently cached stat or with one `exists`.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Children } from '../../contract/nodes.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import { readInfoOf } from '../connections/read-info.ts';
import type { ListWish } from '../sources/source.ts';
import { plainBytes } from '../util/plain-bytes.ts';

/** A cached child count that is older than this is read again before a listing relies on it. */
const COUNT_FRESH_MS = 30_000;

/**
 * Returns the children of a znode, or only their count if there are more than `wideAbove`.
 *
 * @throws KeeperError NoNode or NoAuth, or any other client error.
 */
export async function listChildren(
  connection: OpenConnection,
  path: string,
  { wideAbove, watch }: ListWish,
  nowMs: number,
  signal: CancelSignal,
): Promise<Children> {
  const { client, notes } = connection;
  const known = notes.counts.get(path);
  const surelyNarrow =
    wideAbove !== null && known !== undefined && known.count <= wideAbove && nowMs - known.atMs < COUNT_FRESH_MS;
  if (wideAbove !== null && !surelyNarrow) {
    const { stat, reply } = await client.exists(path, { signal });
    if (stat === null) throw new KeeperError(ErrorCode.NoNode, path);
    notes.counts.set(path, { count: stat.numChildren, atMs: nowMs });
    if (stat.numChildren > wideAbove) {
      return { kind: 'wide', count: stat.numChildren, stat, read: readInfoOf(reply) };
    }
  }
  const { names, count, stat, reply } = await client.getChildrenRaw(path, {
    signal,
    watch: connection.stale.watcherFor(path, watch),
  });
  notes.counts.set(path, { count, atMs: nowMs });
  return { kind: 'listed', count, names: plainBytes(names), stat, read: readInfoOf(reply) };
}
