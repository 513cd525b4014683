/** Reverts a write that the job has just made, unless another client has changed the znode since. */

import type { ZooKeeper } from '../../client/api.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { isKeeperError, KeeperError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import { isSameNodeData } from '../record.ts';

export type Reversal =
  | { readonly kind: 'delete'; readonly path: string; readonly czxid: bigint }
  /** `stat` and `data` are the state that the job's one setData has replaced. */
  | { readonly kind: 'restore'; readonly path: string; readonly stat: Stat; readonly data: Uint8Array | null };

/**
 * Returns whether the znode is as it was before the write. The checks of the versions make it safe to repeat the
 * requests after a connection loss.
 *
 * @throws The error of a connection that stays down.
 */
export async function revertWrite(endpoint: TransferEnsembleConnection, reversal: Reversal): Promise<boolean> {
  let attempts = 0;
  try {
    return await endpoint.read(async (client) => {
      // The new server may lag behind the one that received the previous attempt.
      if (attempts++ > 0) await client.sync('/');
      return reversal.kind === 'delete' ? deleteCreated(client, reversal) : restoreData(client, reversal);
    });
  } catch (error) {
    if (!(error instanceof KeeperError) || isRetryableError(error)) throw error;
    return reversal.kind === 'delete' && isKeeperError(error, 'NoNode');
  }
}

async function deleteCreated(client: ZooKeeper, { path, czxid }: Reversal & { kind: 'delete' }): Promise<boolean> {
  const now = await getStatIfReadable(client, path);
  if (now === null) return true;
  // A session that may not read the znode can rely only on the version.
  if (now !== undefined && (now.czxid !== czxid || now.aversion !== 0)) return false;

  await client.delete(path, 0);
  return true;
}

async function restoreData(client: ZooKeeper, { path, stat, data }: Reversal & { kind: 'restore' }): Promise<boolean> {
  const now = await client.getData(path);
  if (isSameNodeData(now.data, data)) return true;
  // A new ACL may have readers who must not see the old value.
  if (now.stat.czxid !== stat.czxid || now.stat.aversion !== stat.aversion) return false;

  await client.setData(path, data, stat.version + 1);
  return true;
}
