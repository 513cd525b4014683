/** Reads the data, stat and ACL of a znode together, for the journal or for a comparison. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { hasMaskedDigest } from '#core/model/acl.ts';
import { KeeperError } from '#core/model/errors.ts';
import { getKindFromStat, type Stat } from '#core/model/stat.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import type { TransferZnodeDetails } from '#app/jobs/contract/jobs.ts';
import { asArrayBufferBytesOrNull } from '../util/plain-bytes.ts';

export type NodeWithDataAndAcl = Pick<NodeRecord, 'data' | 'acl' | 'aclMasked' | 'kind' | 'ttlMs'> & {
  readonly stat: Stat;
};

/**
 * Reads the data, stat and ACL of a znode. If only the ACL is unreadable, `acl` is null. Container and TTL znodes
 * appear as persistent, because DataNode.copyStat hides their special ephemeralOwner.
 *
 * @returns null if the znode does not exist.
 * @throws KeeperError NoAuth if the data may not be read, a transient error, or CancelledError.
 */
export async function readNodeWithDataAndAcl(
  client: ZooKeeper,
  path: string,
  signal: CancelSignal,
): Promise<NodeWithDataAndAcl | null> {
  try {
    const [{ data, stat }, acl] = await Promise.all([
      client.getData(path, { signal }),
      client.getACL(path, { signal }).then(
        (result) => result.acl,
        (error: unknown) => {
          if (error instanceof KeeperError && error.code === 'NoAuth') return null;
          throw error;
        },
      ),
    ]);
    return {
      data,
      acl,
      aclMasked: acl !== null && hasMaskedDigest(acl),
      kind: getKindFromStat(stat),
      ttlMs: null,
      stat,
    };
  } catch (error) {
    if (error instanceof KeeperError && error.code === 'NoNode') return null;
    throw error;
  }
}

/** Converts a znode to the form that is sent to the UI. */
export function toZnodeDetails({
  data,
  acl,
  aclMasked,
  kind,
  ttlMs,
  stat,
}: Pick<NodeRecord, keyof NodeWithDataAndAcl>): TransferZnodeDetails {
  return {
    data: asArrayBufferBytesOrNull(data),
    acl: acl === null ? null : acl.map(({ perms, id }) => ({ perms, id: { ...id } })),
    aclMasked,
    kind,
    ttlMs,
    stat,
  };
}
