/** Reads the state of the znodes that a deletion is about to remove, for the undo journal. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { readDataInBatch } from '#core/client/batch-read.ts';
import { ZooError } from '#core/model/errors.ts';
import { getKindFromStat } from '#core/model/stat.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { readBeforeImageOrPlaceholder } from '../../history/service/read-before-image.ts';
import type { NodeToDelete } from './change.ts';

/** Reading a znode separately takes two concurrent requests, one for its data and one for its ACL. */
const MAX_CONCURRENT_NODES = 16;
/** Larger values are read separately, which limits the size of a batch's reply. */
const MAX_BATCHED_DATA_BYTES = 2_048;

/**
 * Returns one before-image for each znode, or null if the znode no longer exists.
 *
 * @param useMultiRead Whether to read the small znodes in one request. Their ACLs then come from the preview, provided
 *   that the czxid and the ACL version are unchanged.
 */
export async function readImagesBeforeDelete(
  client: ZooKeeper,
  nodes: readonly NodeToDelete[],
  useMultiRead: boolean,
  signal: CancelSignal,
): Promise<(ZnodeBeforeImage | null)[]> {
  const found = useMultiRead ? await readSmallNodes(client, nodes, signal) : null;
  const images = nodes.map(({ path, acl, aclMasked = false, czxid, aversion }): ZnodeBeforeImage | null => {
    const node = found?.get(path);
    if (node === undefined || acl === undefined || node.stat.czxid !== czxid || node.stat.aversion !== aversion)
      return null;
    const { data, stat } = node;
    const kind = getKindFromStat(stat);
    return { path, action: 'delete', data, acl, aclMasked, kind, ttlMs: null, stat };
  });
  const unread = [...images.keys()].filter((index) => images[index] === null);
  await mapWithConcurrency(unread, MAX_CONCURRENT_NODES, signal, async (index) => {
    images[index] = await readBeforeImageOrPlaceholder(client, (nodes[index] as NodeToDelete).path, 'delete', signal);
  });
  return images;
}

/** Returns null if there is nothing to read, or if the server or the client refuses the request. */
async function readSmallNodes(client: ZooKeeper, nodes: readonly NodeToDelete[], signal: CancelSignal) {
  const paths = nodes
    .filter(({ acl, dataLength }) => acl !== undefined && dataLength <= MAX_BATCHED_DATA_BYTES)
    .map(({ path }) => path);
  try {
    if (paths.length === 0 || (await client.identifyServer()).features.multiRead !== 'yes') return null;
    return await readDataInBatch(client, paths, { signal });
  } catch (error) {
    if (error instanceof ZooError && (error.kind === 'answer' || error.kind === 'usage')) return null;
    throw error;
  }
}
