/** Caches the ACLs of znodes, so that a deleted znode can be recreated with its previous ACL. */

import { OPEN_ACL, equalAcls, type Acl } from '#core/model/acl.ts';
import type { Stat } from '#core/model/stat.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';

export function cacheNodeAcl(
  { notes }: Pick<ActiveEnsembleConnection, 'notes'>,
  path: string,
  acl: readonly Acl[],
  stat: Stat,
): void {
  // Most znodes have the open ACL, and sharing one array for them keeps the cache small.
  notes.acls.set(path, { acl: equalAcls(acl, OPEN_ACL) ? OPEN_ACL : acl, czxid: stat.czxid, aversion: stat.aversion });
}
