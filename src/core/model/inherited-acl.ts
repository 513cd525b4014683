/** Decides which ACL a new znode and its missing parents inherit from their nearest existing ancestor. */

import { getGrantedPerms, widensAccess } from './acl-comparison.ts';
import { isAuthenticatedIdentity } from './acl-rights.ts';
import { WORLD_ANYONE_ID, OPEN_ACL, Perms, equalIds, hasMaskedDigest, type Acl, type Id } from './acl.ts';

/**
 * An ACL that is safe to write, or the reason why there is none.
 *
 * `masked` means that the server hid digest hashes, and `unreadable` that it refused to show the ACL. The `fallback`
 * omits what is unknown, so it may lock other users out: write it only after the user has agreed to it.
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
  // Reading the ACL took READ, and the server accepts the create only if the session has CREATE.
  const acl = unmaskAcl(ancestor.length === 0 ? OPEN_ACL : ancestor, identities, [Perms.READ, Perms.CREATE]);
  return hasMaskedDigest(acl) ? { kind: 'masked', fallback: suggestAcl(acl, identities) } : { kind: 'known', acl };
}

export interface ParentAcl {
  readonly path: string;
  readonly acl: readonly Acl[];
}

/**
 * The ACL of each missing parent of a znode that is being recreated, topmost first.
 *
 * A parent gets its previous ACL if that is complete and grants nothing beyond the ACL above it. Otherwise it inherits.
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
  /** No client can change the ACL of the parents. */
  readonly lacksAdmin: boolean;
  /** No client can delete the children of the parents. Together with `lacksAdmin`, that is permanent. */
  readonly lacksDelete: boolean;
}

/** @param parentAcl The ACL or the fallback that `inheritAcl` returns for `ancestor`. */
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
 * Replaces a masked digest (`user:x`) with the session's own hash where that is certain, and leaves the others masked.
 *
 * An equal user name proves nothing, because any client can log in under any name with a password of its own. The hash
 * is certain if the session has a permission that no other entry could have granted to it.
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

/** Drops the masked entries of other users, and makes sure that the session can create children if it has a login. */
function suggestAcl(acl: readonly Acl[], identities: readonly Id[]): readonly Acl[] | null {
  const entries = acl.flatMap((entry) =>
    hasMaskedDigest([entry]) ? findOwnDigests(entry.id, identities).map((id) => ({ perms: entry.perms, id })) : [entry],
  );
  if ((getSessionPerms(entries, identities) & Perms.CREATE) === 0) {
    entries.push(...identities.filter(isAuthenticatedIdentity).map((id) => ({ perms: Perms.ALL, id })));
  }
  return entries.length === 0 ? null : entries;
}

/** The permissions that the session certainly has. An empty list grants nothing here. */
function getSessionPerms(acl: readonly Acl[], identities: readonly Id[]): number {
  return acl.length === 0
    ? 0
    : [WORLD_ANYONE_ID, ...identities].reduce((perms, id) => perms | getGrantedPerms(acl, id), 0);
}

/** The distinct digests of the session that have the user name of `id`. */
function findOwnDigests(id: Id, identities: readonly Id[]): Id[] {
  const prefix = id.id.slice(0, id.id.indexOf(':') + 1);
  const matches = identities.filter((own) => own.scheme === 'digest' && own.id.startsWith(prefix));
  return matches.filter((own, index) => matches.findIndex((other) => equalIds(own, other)) === index);
}
