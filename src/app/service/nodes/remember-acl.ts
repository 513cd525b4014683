/** Caches the ACLs of znodes, so that a deleted znode can be recreated with its previous ACL. */

import { OPEN_ACL, equalAcls, hasMaskedDigest, type Acl } from '../../../core/model/acl.ts';
import type { Stat } from '../../../core/model/stat.ts';
import type { ActiveEnsembleConnection } from '../connections/open-connection.ts';

export function cacheNodeAcl({ notes }: ActiveEnsembleConnection, path: string, acl: readonly Acl[], stat: Stat): void {
  // Most znodes have the open ACL, and sharing one array for them keeps the cache small.
  notes.acls.set(path, { acl: equalAcls(acl, OPEN_ACL) ? OPEN_ACL : acl, czxid: stat.czxid, aversion: stat.aversion });
}

/**
 * Reads a znode's ACL into the cache in the background. Does nothing if the cached ACL is current and has no masked
 * digests.
 */
export function refreshCachedNodeAcl(
  connection: ActiveEnsembleConnection,
  path: string,
  { czxid, aversion }: Stat,
): void {
  const known = connection.notes.acls.get(path);
  if (known?.czxid === czxid && known.aversion === aversion && !hasMaskedDigest(known.acl)) return;
  connection.client.getACL(path).then(
    ({ acl, stat }) => cacheNodeAcl(connection, path, acl, stat),
    // Ignore the error. Without a cached ACL, the user is asked to choose one if the znode is deleted and recreated.
    () => undefined,
  );
}
