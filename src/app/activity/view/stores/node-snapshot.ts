/**
 * Reads the current state of a znode once, for comparison with another version. No watch is set, and the znode is not
 * opened in the editor.
 */

import { getKindFromStat } from '#core/model/stat.ts';
import type { TransferZnodeDetails } from '#app/jobs/contract/jobs.ts';
import { ApiError } from '#app/shared/view/api/api-client.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';

/**
 * Reads a znode's data, stat and ACL.
 *
 * @returns Null if the znode does not exist.
 * @throws ApiError if the read fails for another reason.
 */
export async function readZnodeDetails(connectionId: string, path: string): Promise<TransferZnodeDetails | null> {
  try {
    const { data, stat } = await getBackend().call('node.read', { connectionId, path });
    const aclResult = await getBackend()
      .call('acl.read', { connectionId, path })
      .catch(() => null);
    const kind = getKindFromStat(stat);
    return { data, acl: aclResult?.acl ?? null, aclMasked: aclResult?.masked ?? false, kind, ttlMs: null, stat };
  } catch (error) {
    if (error instanceof ApiError && error.failure.code === 'NoNode') return null;
    throw error;
  }
}
