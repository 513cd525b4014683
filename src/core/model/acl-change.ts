/** Computes the ACL that a change produces, and its consequences for other clients and for the current session. */

import { compareAcls, type AclComparison } from './acl-comparison.ts';
import { listAuthenticatedIdentities, getEffectivePermissions, type SessionIdentities } from './acl-rights.ts';
import { Perms, type Acl, type Id } from './acl.ts';

export const ACL_CHANGE_MODES = ['replace', 'add', 'remove'] as const;
export type AclChangeMode = (typeof ACL_CHANGE_MODES)[number];

/** Whether a change takes a permission away from the current session. */
export type PermissionLoss = 'none' | 'possible' | 'certain';

export interface AclChangeAssessment extends AclComparison {
  readonly adminLoss: PermissionLoss;
  readonly readLoss: PermissionLoss;
  /** Set if the change removes the last entry with ADMIN permission. */
  readonly losesLastAdmin?: true;
}

/** Returns a key that is equal for ACLs with the same entries, regardless of order and duplicates. */
export function toCanonicalAclKey(acl: readonly Acl[]): string {
  const entries = acl.map(({ perms, id }) => JSON.stringify([id.scheme, id.id, perms]));
  return entries.length === 1 ? (entries[0] as string) : [...new Set(entries)].sort().join();
}

/** Applies a change to an ACL. Returns null if the result would be empty, because servers reject an empty ACL. */
export function applyAclChange(
  current: readonly Acl[],
  entries: readonly Acl[],
  mode: AclChangeMode,
): readonly Acl[] | null {
  if (mode === 'replace') return entries;
  const merged = new Map<string, Acl>();
  const keyOf = (id: Id): string => `${id.scheme}:${id.id}`;
  const permsOf = (id: Id): number => merged.get(keyOf(id))?.perms ?? 0;
  for (const { perms, id } of current) merged.set(keyOf(id), { perms: permsOf(id) | perms, id });
  for (const { perms, id } of entries) {
    merged.set(keyOf(id), { perms: mode === 'add' ? permsOf(id) | perms : permsOf(id) & ~perms, id });
  }
  const result = [...merged.values()].filter(({ perms }) => perms !== 0);
  return result.length === 0 ? null : result;
}

/**
 * Replaces each `auth` entry with the session's authenticated identities, as the server does when it stores an ACL
 * (PrepRequestProcessor.fixupACL). The entry stays if no such identity is known.
 */
export function expandAuthSchemeAclEntries(acl: readonly Acl[], identities: SessionIdentities): readonly Acl[] {
  const ids = listAuthenticatedIdentities(identities);
  if (ids.length === 0) return acl;
  return acl.flatMap((entry) => (entry.id.scheme === 'auth' ? ids.map((id) => ({ perms: entry.perms, id })) : entry));
}

/** Determines who gains and loses access when `after` replaces `before`, and whether the session locks itself out. */
export function assessAclChange(
  before: readonly Acl[],
  after: readonly Acl[],
  identities: SessionIdentities,
): AclChangeAssessment {
  const resolved = expandAuthSchemeAclEntries(after, identities);
  const comparison = compareAcls(before, resolved);
  const rightsBefore = getEffectivePermissions(before, identities);
  const rightsAfter = getEffectivePermissions(resolved, identities);
  const findLoss = (right: 'admin' | 'read', perm: number): PermissionLoss => {
    const anyoneLosesIt = comparison.lost.some(({ perms }) => (perms & perm) !== 0);
    if (!anyoneLosesIt || rightsBefore[right] === false || rightsAfter[right] === true) return 'none';
    return rightsAfter[right] === false ? 'certain' : 'possible';
  };
  const hasAdmin = (acl: readonly Acl[]): boolean => acl.some(({ perms }) => (perms & Perms.ADMIN) !== 0);
  return {
    ...comparison,
    adminLoss: findLoss('admin', Perms.ADMIN),
    readLoss: findLoss('read', Perms.READ),
    ...(hasAdmin(before) && !hasAdmin(after) && { losesLastAdmin: true }),
  };
}

/** Whether the ACL change removes, or may remove, the ADMIN or READ permission of the current session. */
export function risksLockout({ adminLoss, readLoss }: AclChangeAssessment): boolean {
  return adminLoss !== 'none' || readLoss !== 'none';
}
