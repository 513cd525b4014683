/** Finds the ACLs whose digest logins are probably not what the user means. */

import { isAuthenticatedIdentity } from './acl-rights.ts';
import { equalIds, Perms, type Acl, type Id } from './acl.ts';

export const getDigestUser = ({ id }: Id): string => id.split(':', 1)[0] ?? '';

/**
 * Whether every server hashes `user:password` as Zooscope does. DigestAuthenticationProvider converts it with the JVM's
 * default charset, which is ASCII before Java 18 if the server has no locale.
 */
export const isAsciiLogin = (login: string): boolean => /^\p{ASCII}*$/u.test(login);

/**
 * Returns the digest logins whose user has also logged in with another password, oldest first. A server accepts any
 * password, a session never loses a login, and an `auth` entry grants its permissions to all of them.
 */
export function findRivalLogins<Login extends Id>(logins: readonly Login[]): Login[] {
  const distinct = logins.filter(
    (login, index) => login.scheme === 'digest' && logins.findLastIndex((other) => equalIds(other, login)) === index,
  );
  return distinct.filter((login) =>
    distinct.some((other) => other !== login && getDigestUser(other) === getDigestUser(login)),
  );
}

export const hasAuthEntry = (acl: readonly Acl[]): boolean => acl.some(({ id }) => id.scheme === 'auth');

/** Replaces each `auth` entry with the session's identities, but of the `rivals` only with the chosen one. */
export function expandAuthWithLogin(
  acl: readonly Acl[],
  identities: readonly Id[],
  rivals: readonly Id[],
  { scheme, id: chosenId }: Id,
): Acl[] {
  const others = identities.filter((id) => isAuthenticatedIdentity(id) && !rivals.some((rival) => equalIds(rival, id)));
  const ids = [{ scheme, id: chosenId }, ...others];
  return acl.flatMap((entry) => (entry.id.scheme === 'auth' ? ids.map((id) => ({ perms: entry.perms, id })) : entry));
}

/** Returns the digest IDs that alone can repair an ACL, if all of them are among `nonAsciiIds`. */
export function findNonAsciiOnlyAdmins(acl: readonly Acl[], nonAsciiIds: ReadonlySet<string>): Id[] {
  const admins = acl.filter(({ perms }) => (perms & Perms.ADMIN) !== 0);
  const ids = (admins.length > 0 ? admins : acl).map(({ id }) => id);
  return ids.every(({ scheme, id }) => scheme === 'digest' && nonAsciiIds.has(id)) ? ids : [];
}
