/** Compares ACLs: whether they are the same although the server may hide a part of them, and which one grants more. */

import { isAuthenticatedIdentity } from './acl-rights.ts';
import { WORLD_ANYONE_ID, Perms, equalAcls, equalIds, hasMaskedDigest, type Acl, type Id } from './acl.ts';
import { matchesIpPattern, parseIpNetwork } from './ip-address.ts';

/** Returns the ACL as the server shows it to a session without ADMIN: digest ids lose their hash (ZOOKEEPER-1634). */
export function maskDigestHashes(acl: readonly Acl[]): readonly Acl[] {
  return acl.map(({ perms, id }) => ({ perms, id: maskDigestHash(id) }));
}

const maskDigestHash = (id: Id): Id => (id.scheme === 'digest' ? { ...id, id: id.id.replace(/:.*/s, ':x') } : id);

const toEntryKey = ({ perms, id }: Acl): string => `${perms}:${id.scheme}:${id.id}`;

/** Removes duplicate entries, as a server does (PrepRequestProcessor.fixupACL). */
export function dedupeAclEntries(acl: readonly Acl[]): readonly Acl[] {
  const seen = new Set<string>();
  return acl.filter((entry) => !seen.has(toEntryKey(entry)) && seen.add(toEntryKey(entry)) !== undefined);
}

/** Compares the entries of two ACLs in order, and ignores duplicates. */
export function areAclsEquivalent(a: readonly Acl[], b: readonly Acl[]): boolean {
  return equalAcls(a, b) || equalAcls(dedupeAclEntries(a), dedupeAclEntries(b));
}

/** Whether an ACL is unreadable (null) or lacks its digest hashes. Such an ACL cannot be written back. */
export const isAclHidden = (acl: readonly Acl[] | null): boolean => acl === null || hasMaskedDigest(acl);

/** Compares what is visible of two ACLs. If that is equal but a part of either is hidden, the result is unknown. */
export function matchAcls(a: readonly Acl[] | null, b: readonly Acl[] | null): 'same' | 'different' | 'unknown' {
  if (a === null || b === null) return 'unknown';
  if (!isAclHidden(a) && !isAclHidden(b)) return areAclsEquivalent(a, b) ? 'same' : 'different';
  return areAclsEquivalent(maskDigestHashes(a), maskDigestHashes(b)) ? 'unknown' : 'different';
}

/**
 * Whether an ACL with hidden digest hashes has the same users and permissions as `known`, in any order. A user with two
 * passwords has two entries, and needs both in `known`.
 */
export function matchesHiddenAcl(known: readonly Acl[], hidden: readonly Acl[]): boolean {
  const toKey = (acl: readonly Acl[]): string => JSON.stringify(maskDigestHashes(acl).map(toEntryKey).sort());
  return toKey(dedupeAclEntries(known)) === toKey(hidden);
}

/**
 * Whether a server could report the ACL `actual` after a client has set `requested`. The server replaces each `auth`
 * entry with the session's identities, and may mask digest hashes.
 *
 * @param identities The session's identities, if they are known. Only their digest users are compared, because the
 *   server's hash algorithm is configurable.
 */
export function matchesRequestedAcl(
  requested: readonly Acl[],
  actual: readonly Acl[],
  identities?: readonly Id[],
): boolean {
  const mayBeOwnLogin = (id: Id): boolean =>
    id.scheme === 'digest' && identities !== undefined
      ? identities.some((own) => equalIds(maskDigestHash(own), maskDigestHash(id)))
      : isAuthenticatedIdentity(id);
  const matches = (sent: Acl, stored: Acl): boolean => {
    if (sent.perms !== stored.perms) return false;
    if (sent.id.scheme === 'auth') return mayBeOwnLogin(stored.id);
    return equalIds(hasMaskedDigest([stored]) ? maskDigestHash(sent.id) : sent.id, stored.id);
  };
  return (
    requested.every((sent) => actual.some((stored) => matches(sent, stored))) &&
    actual.every((stored) => requested.some((sent) => matches(sent, stored)))
  );
}

/** The permissions that each identity gains or loses when one ACL replaces another. */
export interface AclComparison {
  readonly gained: readonly Acl[];
  readonly lost: readonly Acl[];
}

/**
 * Compares the access that two ACLs grant. The order of entries and duplicate entries do not matter.
 *
 * A permission in `after` counts as gained unless `before` certainly granted it too. `before` can grant it to the same
 * identity, to `world:anyone`, or to an IP range that contains the identity.
 *
 * The caller must expand `auth` entries first. Otherwise `auth` is treated as a separate identity.
 */
export function compareAcls(before: readonly Acl[], after: readonly Acl[]): AclComparison {
  return { gained: findUncoveredEntries(after, before), lost: findUncoveredEntries(before, after) };
}

/** Whether `after` may let a client do something that `before` did not allow. */
export function widensAccess(before: readonly Acl[], after: readonly Acl[]): boolean {
  return findUncoveredEntries(after, before).length > 0;
}

/** Returns the permissions that `acl` is guaranteed to grant to every client that matches `id`. */
export function getGrantedPerms(acl: readonly Acl[], id: Id): number {
  return effectiveEntries(acl).reduce((perms, entry) => (covers(entry.id, id) ? perms | entry.perms : perms), 0);
}

/** Returns the entries that a server enforces. It treats an empty ACL as open (ZooKeeperServer.checkACL). */
function effectiveEntries(acl: readonly Acl[]): readonly Acl[] {
  return acl.length === 0 ? [{ perms: Perms.ALL, id: WORLD_ANYONE_ID }] : acl;
}

function findUncoveredEntries(acl: readonly Acl[], other: readonly Acl[]): Acl[] {
  const uncovered = new Map<string, Acl>();
  for (const { perms, id } of effectiveEntries(acl)) {
    // This spares an inherited list of addresses from being parsed for each pair of its entries.
    if (other.some((entry) => entry.perms === perms && equalIds(entry.id, id))) continue;

    const key = `${id.scheme}:${id.id}`;
    const missing = (perms & ~getGrantedPerms(other, id)) | (uncovered.get(key)?.perms ?? 0);
    if (missing !== 0) uncovered.set(key, { perms: missing, id });
  }
  return [...uncovered.values()];
}

/** Whether every client that matches `inner` also matches `outer`. */
function covers(outer: Id, inner: Id): boolean {
  if (equalIds(outer, WORLD_ANYONE_ID) || equalIds(outer, inner)) return true;
  if (outer.scheme !== 'ip' || inner.scheme !== 'ip') return false;
  const [address = ''] = inner.id.split('/');
  const getBits = ({ id }: Id): number => parseIpNetwork(id)?.bits ?? NaN;
  return getBits(outer) <= getBits(inner) && matchesIpPattern(address, outer.id) === true;
}
