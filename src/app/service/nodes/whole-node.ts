/** A node with all that a session can read of it, at once: to be kept, or to be set beside another. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { isMasked } from '../../../core/model/acl.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import type { Stat } from '../../../core/model/stat.ts';
import type { NodeRecord } from '../../../core/transfer/record.ts';

export type WholeNode = Pick<NodeRecord, 'data' | 'acl' | 'aclMasked' | 'kind' | 'ttlMs'> & { readonly stat: Stat };

/**
 * Data, Stat and ACL. Without the ACL the data is still worth having: one that is refused is null. Container and TTL nodes
 * look persistent: DataNode.copyStat hides what their owner says.
 *
 * @returns null when it is not there
 * @throws KeeperError NoAuth where the data may not be read; weather; CancelledError
 */
export async function readWhole(client: ZooKeeper, path: string, signal: CancelSignal): Promise<WholeNode | null> {
  try {
    const [{ data, stat }, acl] = await Promise.all([
      client.getData(path, { signal }),
      client.getACL(path, { signal }).then(
        (got) => got.acl,
        (error: unknown) => {
          if (error instanceof KeeperError && error.code === 'NoAuth') return null;
          throw error;
        },
      ),
    ]);
    return {
      data,
      acl,
      aclMasked: acl !== null && isMasked(acl),
      kind: stat.ephemeralOwner === 0n ? 'persistent' : 'ephemeral',
      ttlMs: null,
      stat,
    };
  } catch (error) {
    if (error instanceof KeeperError && error.code === 'NoNode') return null;
    throw error;
  }
}
