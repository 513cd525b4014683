/** Decides which ACL a new znode and its missing parents inherit from their nearest existing ancestor. */

import { getGrantedPerms, widensAccess } from './acl-comparison.ts';
import { isAuthenticatedIdentity } from './acl-rights.ts';
import {
  WORLD_ANYONE_ID,
  OPEN_ACL,
  Perms,
  equalIds,
  formatUserName,
  hasMaskedDigest,
  type Acl,
  type Id,
} from './acl.ts';

/**
 * The ACL that a new znode inherits from its ancestor, or the reason why that ACL is not known.
 *
 * `masked` means that the server hid the password hashes of digest entries. `unreadable` means that the server refused
 * to show the ACL. In both cases, `fallback` is a suggested ACL without the unknown entries. It may lock other users
 * out, so use it only after the user has agreed.
 */
export type InheritedAcl =
  | { readonly kind: 'known'; readonly acl: readonly Acl[] }
  | { readonly kind: 'masked' | 'unreadable'; readonly fallback: readonly Acl[] | null };

/**
 * Returns the ACL to inherit from the nearest existing ancestor. This ACL is the default for the new znode, and it is
 * always used for missing parents.
 *
 * Missing parents never get a custom ACL that the user chose for the new znode, because other clients may need to
 * create their own znodes below those parents.
 *
 * @param ancestor The ancestor's ACL as this session read it, or null if the session may not read it.
 * @param identities The identities that the session is known to have. Each digest identity includes its hash.
 */
export function inheritAcl(ancestor: readonly Acl[] | null, identities: readonly Id[]): InheritedAcl {
  if (ancestor === null) return { kind: 'unreadable', fallback: suggestAcl([], identities) };
  // The session could read this ACL, so it has the READ permission. Assume that it also has CREATE, because without
  // CREATE the create request fails anyway.
  const acl = restoreOwnMaskedDigestsInAcl(ancestor.length === 0 ? OPEN_ACL : ancestor, identities, [
    Perms.READ,
    Perms.CREATE,
  ]);
  return hasMaskedDigest(acl) ? { kind: 'masked', fallback: suggestAcl(acl, identities) } : { kind: 'known', acl };
}

export interface ParentAcl {
  readonly path: string;
  readonly acl: readonly Acl[];
}

/**
 * When a deleted znode is recreated, some of its parents may be missing too. Returns the ACL for each missing parent,
 * topmost first.
 *
 * A missing parent normally gets its previous ACL back. It gets the ACL of its own parent instead if the previous ACL
 * has masked digests, or if the previous ACL grants more access than that parent's ACL.
 */
export function chooseAclsForRecreatedParents(
  missing: readonly string[],
  inherited: readonly Acl[],
  previousParents: readonly ParentAcl[],
): ParentAcl[] {
  let acl = inherited;
  return missing.map((path) => {
    const previous = previousParents.find((parent) => parent.path === path)?.acl;
    if (previous !== undefined && !hasMaskedDigest(previous) && !widensAccess(acl, previous)) acl = previous;
    return { path, acl };
  });
}

/** The reasons to warn before missing parents are created. Superusers, who bypass ACLs, are not considered. */
export interface ParentAclRisks {
  /**
   * The users, as `digest:name`, who would have no access to the new parents. The server masked their password hashes,
   * so their ACL entries cannot be copied. The list is empty if the ancestor's ACL is unreadable.
   */
  readonly droppedUsers: readonly string[];
  /** True if the ACL grants ADMIN to no one, so that the ACL of the new parents could never be changed. */
  readonly lacksAdmin: boolean;
  /**
   * True if the ACL grants DELETE to no one, so that children of the new parents could not be deleted. If `lacksAdmin`
   * is also true, the ACL can never be corrected.
   */
  readonly lacksDelete: boolean;
}

/**
 * Finds the problems that the user should be warned about before missing parents are created with `parentAcl`.
 *
 * @param parentAcl The ACL for the missing parents. It is the `acl` or the `fallback` in the result of
 *   `inheritAcl(ancestor)`.
 */
export function findAclRisksForMissingParents(
  ancestor: readonly Acl[] | null,
  parentAcl: readonly Acl[],
  identities: readonly Id[],
): ParentAclRisks {
  const dropped = (ancestor ?? [])
    .filter((entry) => hasMaskedDigest([entry]) && findOwnDigests(entry.id, identities).length === 0)
    .filter(({ id, perms }) => (perms & ~getGrantedPerms(parentAcl, id)) !== 0);
  const granted = parentAcl.reduce((all, { perms }) => all | perms, 0);
  return {
    droppedUsers: [...new Set(dropped.map(({ id }) => formatUserName(id)))],
    lacksAdmin: (granted & Perms.ADMIN) === 0,
    lacksDelete: (granted & Perms.DELETE) === 0,
  };
}

/**
 * A server hides the password hashes in an ACL (`user:x`) from sessions without ADMIN. This function restores the hash
 * in each entry that provably belongs to this session.
 *
 * A matching user name is no proof, because any client can log in under any name with its own password. The proof is a
 * permission that the session is known to have, and that no other entry could have granted.
 *
 * @param provenPerms The permissions that the session is known to have on the znode.
 */
export function restoreOwnMaskedDigestsInAcl(
  acl: readonly Acl[],
  identities: readonly Id[],
  provenPerms: readonly number[],
): Acl[] {
  const candidates = acl.filter(({ id }) => id.scheme !== 'digest' || findOwnDigests(id, identities).length > 0);
  const isOnlySource = (entry: Acl, perm: number): boolean =>
    (entry.perms & perm) !== 0 && candidates.every((other) => other === entry || (other.perms & perm) === 0);
  return acl.map((entry) => {
    if (!hasMaskedDigest([entry]) || !provenPerms.some((perm) => isOnlySource(entry, perm))) return entry;
    const [own, ...others] = findOwnDigests(entry.id, identities);
    return own === undefined || others.length > 0 ? entry : { perms: entry.perms, id: own };
  });
}

/**
 * Replaces `auth` entries with the session's authenticated identities, as the server does. The entries stay if no such
 * identity is known.
 */
export function expandAuthEntries(acl: readonly Acl[], identities: readonly Id[]): Acl[] {
  const logins = identities.filter(isAuthenticatedIdentity);
  return acl.flatMap((entry) =>
    entry.id.scheme === 'auth' && logins.length > 0 ? logins.map((id) => ({ perms: entry.perms, id })) : [entry],
  );
}

/**
 * Returns whether this ACL lets every client delete the znode's children. The ACLs of the children do not matter,
 * because ZooKeeper checks DELETE on the parent.
 */
export function letsEveryoneDelete(acl: readonly Acl[]): boolean {
  return (getGrantedPerms(acl, WORLD_ANYONE_ID) & Perms.DELETE) !== 0;
}

/** Returns whether this ACL lets every client read the znode. */
export function letsEveryoneRead(acl: readonly Acl[]): boolean {
  return (getGrantedPerms(acl, WORLD_ANYONE_ID) & Perms.READ) !== 0;
}

/** The entries that grant only what both ACLs grant. The result may be empty, which is not a valid ACL. */
export function intersectAcls(first: readonly Acl[], second: readonly Acl[]): Acl[] {
  const entries: Acl[] = [];
  for (const { id } of [...first, ...second]) {
    const perms = getGrantedPerms(first, id) & getGrantedPerms(second, id);
    const granted = entries.length === 0 ? 0 : getGrantedPerms(entries, id);
    if ((perms & ~granted) !== 0) entries.push({ perms, id });
  }
  return entries;
}

/**
 * Builds an ACL to use when the inherited ACL is not fully known. Entries of other users with masked password hashes
 * are left out. If the remaining entries do not grant CREATE to this session, entries with all permissions are added
 * for the session's authenticated identities.
 */
function suggestAcl(acl: readonly Acl[], identities: readonly Id[]): readonly Acl[] | null {
  const entries = acl.flatMap((entry) =>
    hasMaskedDigest([entry]) ? findOwnDigests(entry.id, identities).map((id) => ({ perms: entry.perms, id })) : [entry],
  );
  if ((getSessionPerms(entries, identities) & Perms.CREATE) === 0) {
    entries.push(...identities.filter(isAuthenticatedIdentity).map((id) => ({ perms: Perms.ALL, id })));
  }
  return entries.length === 0 ? null : entries;
}

/**
 * Returns the permissions that the ACL is known to grant to the session. This function treats an empty ACL as granting
 * nothing, whereas a server treats it as granting everything.
 */
function getSessionPerms(acl: readonly Acl[], identities: readonly Id[]): number {
  return acl.length === 0
    ? 0
    : [WORLD_ANYONE_ID, ...identities].reduce((perms, id) => perms | getGrantedPerms(acl, id), 0);
}

/** Returns the session's digest identities that have the same user name as `id`, without duplicates. */
function findOwnDigests(id: Id, identities: readonly Id[]): Id[] {
  const prefix = id.id.slice(0, id.id.indexOf(':') + 1);
  const matches = identities.filter((own) => own.scheme === 'digest' && own.id.startsWith(prefix));
  return matches.filter((own, index) => matches.findIndex((other) => equalIds(own, other)) === index);
}
