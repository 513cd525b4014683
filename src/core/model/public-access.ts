/** Says what a client without credentials may do under an ACL. The access report and the guards of writes share it. */

import { getGrantedPerms } from './acl-comparison.ts';
import { Perms, WORLD_ANYONE_ID, type Acl, type Id } from './acl.ts';
import { parseIpNetwork } from './ip-address.ts';

const CHANGE_PERMS = Perms.WRITE | Perms.CREATE | Perms.DELETE;

/** A client with ADMIN can grant itself the other permissions. */
export const expandAdmin = (perms: number): number => ((perms & Perms.ADMIN) === 0 ? perms : Perms.ALL);

const isEveryAddress = ({ scheme, id }: Id): boolean => scheme === 'ip' && parseIpNetwork(id)?.bits === 0;

/** Returns what a client without credentials may do, or may allow itself. `ip:0.0.0.0/0` counts as everyone. */
export function getPublicPerms(acl: readonly Acl[]): number {
  const ids = [WORLD_ANYONE_ID, ...acl.map(({ id }) => id).filter(isEveryAddress)];
  return expandAdmin(ids.reduce((perms, id) => perms | getGrantedPerms(acl, id), 0));
}

/**
 * Returns the most that everyone may do with a new child before that opens its parent's subtree. Only a protected
 * parent sets a limit: one that hides its data from everyone else, or lets them change nothing, as in a secured Kafka
 * tree.
 *
 * @param parent Null if the session may not read the ACL.
 */
export function getPublicPermsLimit(parent: readonly Acl[] | null): number {
  const perms = parent === null ? 0 : getPublicPerms(parent);
  const isProtected = (perms & Perms.READ) === 0 || (perms & CHANGE_PERMS) === 0;
  return isProtected ? perms : Perms.ALL;
}

/** See `getPublicPermsLimit`. */
export const isProtectedParent = (acl: readonly Acl[] | null): boolean => getPublicPermsLimit(acl) !== Perms.ALL;
