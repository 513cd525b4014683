/**
 * Determines what an ACL allows a session to do, based on the session's known identities (ZooKeeperServer.checkACL).
 * True and false are certain. Null means that the client cannot determine the result.
 */

import { Perms, equalIds, type Acl, type Id } from './acl.ts';
import { matchesIpPattern } from './ip-address.ts';

/** What is known about the identities of a session. */
export interface SessionIdentities {
  /**
   * The identities that the client computes from the session's credentials. They are complete, including the hash, as
   * in `digest:user:hash`.
   */
  readonly own: readonly Id[];
  /** The reply to whoAmI, which omits digest hashes. Null if the server cannot report it (before 3.7). */
  readonly reported: readonly Id[] | null;
  /** Set if a digest user has logged in with several passwords. `own` may have only the last one. Oldest first. */
  readonly rivals?: readonly RivalLogin[] | undefined;
}

export interface RivalLogin extends Id {
  /** See `isAsciiLogin`. */
  readonly isAscii: boolean;
}

/**
 * Returns the identities that a session is known to have. Digest identities from the whoAmI reply are left out, because
 * that reply omits their hashes.
 */
export function listConfirmedSessionIdentities({ own, reported }: SessionIdentities): Id[] {
  return [...own, ...(reported ?? []).filter(({ scheme }) => scheme !== 'digest')];
}

/**
 * Whether the identity counts as authenticated (AuthenticationProvider.isAuthenticated). A server replaces an `auth`
 * ACL entry with the session's authenticated identities.
 */
export function isAuthenticatedIdentity({ scheme }: Id): boolean {
  return scheme !== 'world' && scheme !== 'ip' && scheme !== 'super';
}

/** The identities that the session has proven with credentials. */
export function listAuthenticatedIdentities(session: SessionIdentities): Id[] {
  return listConfirmedSessionIdentities(session).filter(isAuthenticatedIdentity);
}

export interface EffectivePermissions {
  readonly read: boolean | null;
  readonly write: boolean | null;
  /** The permission to create children. */
  readonly create: boolean | null;
  /** The permission to delete children. */
  readonly delete: boolean | null;
  readonly admin: boolean | null;
}

/** Returns the permissions that an ACL grants to a session with these identities. */
export function getEffectivePermissions(acl: readonly Acl[], identities: SessionIdentities): EffectivePermissions {
  const isPermitted = (perm: number): boolean | null => permits(acl, perm, identities);
  return {
    read: isPermitted(Perms.READ),
    write: isPermitted(Perms.WRITE),
    create: isPermitted(Perms.CREATE),
    delete: isPermitted(Perms.DELETE),
    admin: isPermitted(Perms.ADMIN),
  };
}

function permits(acl: readonly Acl[], perm: number, identities: SessionIdentities): boolean | null {
  // An empty ACL allows everything, and a session with a `super` identity bypasses all checks.
  if (acl.length === 0 || identities.reported?.some((id) => id.scheme === 'super') === true) return true;
  let isUncertain = false;
  for (const entry of acl) {
    if ((entry.perms & perm) === 0) continue;
    const matched = hasIdentity(entry.id, identities);
    if (matched === true) return true;
    if (matched === null) isUncertain = true;
  }
  return isUncertain ? null : false;
}

function hasIdentity(id: Id, identities: SessionIdentities): boolean | null {
  if (id.scheme === 'world') return id.id === 'anyone';
  if (identities.own.some((own) => equalIds(own, id))) return true;
  if (id.scheme === 'digest') return hasDigestIdentity(id, identities);
  const reported = identities.reported?.filter((known) => known.scheme === id.scheme);
  if (reported === undefined) return null;
  if (id.scheme === 'ip') return hasIpIdentity(id.id, reported);
  if (id.scheme === 'sasl' || id.scheme === 'x509') return reported.some((known) => known.id === id.id);
  // A custom authentication provider may use matching rules that the client does not know.
  return reported.length === 0 ? false : null;
}

/**
 * Checks a digest id from an ACL that equals none of the session's identities. If the session has a digest identity for
 * the same user, the result is null (unknown), because the hash in the ACL may be masked or may use an algorithm other
 * than SHA-1. Otherwise the result is false.
 */
function hasDigestIdentity(id: Id, identities: SessionIdentities): boolean | null {
  const user = userOf(id.id);
  const known = [...identities.own, ...(identities.reported ?? [])];
  return known.some((other) => other.scheme === 'digest' && userOf(other.id) === user) ? null : false;
}

function hasIpIdentity(pattern: string, reported: readonly Id[]): boolean | null {
  const matches = reported.map((known) => matchesIpPattern(known.id, pattern));
  if (matches.includes(true)) return true;
  return matches.length === 0 || matches.includes(null) ? null : false;
}

function userOf(id: string): string {
  const colon = id.indexOf(':');
  return colon < 0 ? id : id.slice(0, colon);
}
