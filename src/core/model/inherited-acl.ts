/** Decides which ACL a new znode and its missing parents inherit from their nearest existing ancestor. */

import { getGrantedPerms, widensAccess } from './acl-comparison.ts';
import { isAuthenticatedIdentity } from './acl-rights.ts';
import { WORLD_ANYONE_ID, OPEN_ACL, Perms, equalIds, hasMaskedDigest, type Acl, type Id } from './acl.ts';

/**
 * The ACL that a new znode inherits, or the reason why it is not known.
 *
 * `masked` means that the server hid digest hashes. `unreadable` means that the server refused to show the ACL. The
 * `fallback` ACL omits the unknown entries, so it may lock other users out. Write it only after the user has agreed.
 */
export type InheritedAcl =
  | { readonly kind: 'known'; readonly acl: readonly Acl[] }
  | { readonly kind: 'masked' | 'unreadable'; readonly fallback: readonly Acl[] | null };

/**
 * Returns the ACL of the nearest existing ancestor. Missing parents are created with it, and it is the default for the
 * new znode.
 *
 * Missing parents do not depend on the ACL of the new znode, because other clients may need them for their own znodes.
 *
 * @param ancestor The ancestor's ACL as this session read it, or null if the session may not read it.
 * @param identities The identities that the session certainly has, including every digest with its hash.
 */
export function inheritAcl(ancestor: readonly Acl[] | null, identities: readonly Id[]): InheritedAcl {
  if (ancestor === null) return { kind: 'unreadable', fallback: suggestAcl([], identities) };
  // The session must have READ, because it could read this ACL. It must also have CREATE, or the create request will
  // fail anyway.
  const acl = unmaskAcl(ancestor.length === 0 ? OPEN_ACL : ancestor, identities, [Perms.READ, Perms.CREATE]);
  return hasMaskedDigest(acl) ? { kind: 'masked', fallback: suggestAcl(acl, identities) } : { kind: 'known', acl };
}

export interface ParentAcl {
  readonly path: string;
  readonly acl: readonly Acl[];
}

/**
 * Returns the ACL for each missing parent of a znode that is being recreated, topmost first.
 *
 * A parent gets its previous ACL back, unless that ACL has masked digests or grants more access than the ACL one level
 * up. In those cases it inherits the ACL one level up.
 */
export function restoreParentAcls(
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
  /** The users, as `digest:name`, who lose access because their hashes are masked. Empty if the ACL is unreadable. */
  readonly droppedUsers: readonly string[];
  /** Whether no client could change the ACL of the new parents. */
  readonly lacksAdmin: boolean;
  /**
   * Whether no client could delete the children of the new parents. If `lacksAdmin` is also true, this can never be
   * fixed.
   */
  readonly lacksDelete: boolean;
}

/**
 * Finds the risks of creating missing parents with `parentAcl`.
 *
 * @param parentAcl The ACL or the fallback that `inheritAcl` returns for `ancestor`.
 */
export function findParentAclRisks(
  ancestor: readonly Acl[] | null,
  parentAcl: readonly Acl[],
  identities: readonly Id[],
): ParentAclRisks {
  const dropped = (ancestor ?? [])
    .filter((entry) => hasMaskedDigest([entry]) && findOwnDigests(entry.id, identities).length === 0)
    .filter(({ id, perms }) => (perms & ~getGrantedPerms(parentAcl, id)) !== 0);
  const granted = parentAcl.reduce((all, { perms }) => all | perms, 0);
  return {
    droppedUsers: [...new Set(dropped.map(({ id }) => `digest:${id.id.slice(0, id.id.indexOf(':'))}`))],
    lacksAdmin: (granted & Perms.ADMIN) === 0,
    lacksDelete: (granted & Perms.DELETE) === 0,
  };
}

/**
 * Replaces a masked digest (`user:x`) with the session's own digest if the two are certainly the same.
 *
 * A matching user name is not enough, because any client can log in under any name with its own password. The entry
 * must also be the only possible source of a permission that the session is known to have.
 *
 * @param provenPerms The permissions that the session is known to have on the znode.
 */
export function unmaskAcl(acl: readonly Acl[], identities: readonly Id[], provenPerms: readonly number[]): Acl[] {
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

/** Whether every client may delete the children of a znode with this ACL, whatever their own ACLs are. */
export function letsEveryoneDelete(acl: readonly Acl[]): boolean {
  return (getGrantedPerms(acl, WORLD_ANYONE_ID) & Perms.DELETE) !== 0;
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
 * Builds a fallback ACL without the masked entries of other users. If that leaves the session without CREATE, its
 * authenticated identities get all permissions.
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
 * Returns the permissions that the ACL certainly grants to the session. Unlike on a server, an empty ACL grants
 * nothing.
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
