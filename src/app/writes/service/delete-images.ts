/** Reads the state of the znodes that a deletion is about to remove, for the undo journal. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { readDataInBatch } from '#core/client/batch-read.ts';
import { ZooError } from '#core/model/errors.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import {
  readAclBeforeImage,
  readBeforeImageInBulk,
  readBeforeImageWithKnownAcl,
  toImageWithKnownAcl,
  type KnownAcl,
} from '../../history/service/read-before-image.ts';
import type { NodeToDelete } from './change.ts';

/** Larger values are read separately, which limits the size of a batch's reply. */
const MAX_BATCHED_DATA_BYTES = 2_048;

/**
 * Returns one before-image for each znode, or null if the znode no longer exists. The ACLs come from the preview,
 * provided that the czxid and the ACL version are unchanged.
 *
 * @param useMultiRead Whether to read the small znodes in one request.
 */
export async function readImagesBeforeDelete(
  client: ZooKeeper,
  nodes: readonly NodeToDelete[],
  useMultiRead: boolean,
  signal: CancelSignal,
): Promise<(ZnodeBeforeImage | null)[]> {
  const found = useMultiRead ? await readSmallNodes(client, nodes, signal) : null;
  const known = nodes.map(toKnownAcl);
  const images = known.map((each) => {
    const value = each && found?.get(each.path);
    return each && value ? toImageWithKnownAcl(each, 'delete', value) : null;
  });
  const unread = [...images.keys()].filter((index) => images[index] === null);
  await client.scheduler.map(unread, signal, async (index) => {
    const each = known[index];
    images[index] = await (each
      ? readBeforeImageWithKnownAcl(client, each, 'delete', signal)
      : readBeforeImageInBulk(client, (nodes[index] as NodeToDelete).path, 'delete', signal));
  });
  return images;
}

/** Reads only what shows whether the znodes have changed since the preview, for a deletion without an undo. */
export const readStatesWithoutData = (
  client: ZooKeeper,
  nodes: readonly NodeToDelete[],
  signal: CancelSignal,
): Promise<(ZnodeBeforeImage | null)[]> =>
  client.scheduler.map(nodes, signal, ({ path }) => readAclBeforeImage(client, path, signal));

function toKnownAcl({ path, acl, aclMasked = false, czxid, aversion, dataLength }: NodeToDelete): KnownAcl | null {
  if (acl === undefined || czxid === null || aversion === undefined) return null;
  return { path, acl, aclMasked, czxid, aversion, dataLength };
}

/** Returns null if there is nothing to read, or if the server or the client refuses the request. */
async function readSmallNodes(client: ZooKeeper, nodes: readonly NodeToDelete[], signal: CancelSignal) {
  const small = nodes.filter(({ acl, dataLength }) => acl !== undefined && dataLength <= MAX_BATCHED_DATA_BYTES);
  const paths = small.map(({ path }) => path);
  const replyBytes = small.reduce((sum, { dataLength }) => sum + dataLength, 0);
  try {
    if (paths.length === 0 || (await client.identifyServer()).features.multiRead !== 'yes') return null;
    return await readDataInBatch(client, paths, { signal, replyBytes });
  } catch (error) {
    if (error instanceof ZooError && (error.category === 'server' || error.category === 'usage')) return null;
    throw error;
  }
}
