/**
 * Asks a server whether it denies a write, with a request that cannot change anything. Apache checks the ACL before the
 * version (PrepRequestProcessor), so with an impossible version it answers NoAuth if it denies the write, and BadVersion
 * otherwise.
 */

import type { ZooKeeper } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import { WORLD_ANYONE_ID, type Acl } from '../../model/acl.ts';
import { isKeeperError, KeeperError } from '../../model/errors.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { WritePermission } from './denied-writes.ts';

/** A version starts at 0 and rises, and -1 matches every version. */
export const IMPOSSIBLE_VERSION = -2;

/**
 * The server's audit log shows this ACL, so it grants nothing. An empty list would be rejected as InvalidACL before the
 * permission is checked.
 */
const PROBE_ACL: readonly Acl[] = [{ perms: 0, id: WORLD_ANYONE_ID }];

function sendProbe(client: ZooKeeper, path: string, permission: WritePermission): Promise<unknown> {
  switch (permission) {
    case 'write':
      return client.setData(path, null, IMPOSSIBLE_VERSION);
    case 'admin':
      return client.setACL(path, PROBE_ACL, IMPOSSIBLE_VERSION);
    case 'delete':
      return client.delete(path, IMPOSSIBLE_VERSION);
    case 'create':
      // A create has no version, so it shares a transaction with a check that always fails.
      return client.multi([Op.create(path, null, { acl: PROBE_ACL }), Op.check(path, IMPOSSIBLE_VERSION)]);
  }
}

/** Only NoAuth is evidence of a denial. Any other reply leaves the decision to the real write. */
export async function probeDenial(
  endpoint: TransferEnsembleConnection,
  path: string,
  permission: WritePermission,
): Promise<boolean> {
  try {
    await endpoint.read((client) => sendProbe(client, path, permission));
    return false;
  } catch (error) {
    if (error instanceof KeeperError) return isKeeperError(error, 'NoAuth');
    throw error;
  }
}
