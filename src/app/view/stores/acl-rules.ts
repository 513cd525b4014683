/** What can be said about an ACL while it is edited: entries that no server would take. Pure. */

import { equalIds, type Acl, type Id } from '../../../core/model/acl.ts';

export const SCHEMES = ['world', 'auth', 'digest', 'ip', 'sasl', 'x509'] as const;

/** Why a server would refuse an entry (PrepRequestProcessor.fixupACL), or who will be locked out by it. */
export type EntryProblem =
  | 'scheme'
  | 'worldId'
  | 'digestId'
  | 'digestMasked'
  | 'digestPassword'
  | 'ipId'
  | 'emptyId'
  | 'noPerms'
  | 'double'
  | 'authUnknown';

/** Problems with which saving makes no sense; the others are warnings. */
const BLOCKING: ReadonlySet<EntryProblem> = new Set([
  'scheme',
  'worldId',
  'digestId',
  'digestMasked',
  'digestPassword',
  'ipId',
  'emptyId',
  'authUnknown',
]);

/**
 * Whether a list cannot be saved.
 *
 * @param stood what the node has now: a password that somebody wrote into it is no reason to keep the rest from being changed
 */
export function isBlocked(
  acl: readonly Acl[],
  identities: readonly string[] | null,
  stood: readonly Acl[] = [],
): boolean {
  return (
    acl.length === 0 ||
    acl.some(({ id }, index) => {
      const problem = entryProblem(acl, index, identities);
      if (problem === 'digestPassword' && stood.some((other) => equalIds(other.id, id))) return false;
      return problem !== null && BLOCKING.has(problem);
    })
  );
}

/** Base64 of what the digests of DigestAuthenticationProvider.digestAlg give: 16 (MD5) to 64 bytes (SHA-512). */
const HASH = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const HASH_LENGTHS: ReadonlySet<number> = new Set([24, 28, 40, 44, 64, 88]);

/** User and password of a digest id that has the password where its hash belongs; else null. */
export function passwordIn({ scheme, id }: Id): { readonly user: string; readonly password: string } | null {
  const [, user, password] = (scheme === 'digest' ? /^([^:]+):(.+)$/s.exec(id) : null) ?? [];
  if (user === undefined || password === undefined || password === 'x') return null;
  return HASH_LENGTHS.has(password.length) && HASH.test(password) ? null : { user, password };
}

/**
 * What is wrong with one entry of a list, or null.
 *
 * @param identities the session's, as `scheme:id`; null when they are not known
 */
export function entryProblem(
  acl: readonly Acl[],
  index: number,
  identities: readonly string[] | null,
): EntryProblem | null {
  const { perms, id } = acl[index] as Acl;
  const problem = idProblem(id, identities);
  if (problem !== null) return problem;
  if (acl.some((other, at) => at < index && other.perms === perms && equalIds(other.id, id))) return 'double';
  return perms === 0 ? 'noPerms' : null;
}

function idProblem({ scheme, id }: Id, identities: readonly string[] | null): EntryProblem | null {
  switch (scheme) {
    case '':
      return 'scheme';
    case 'world':
      return id === 'anyone' ? null : 'worldId';
    case 'auth':
      return identities !== null && !identities.some(isAuthenticated) ? 'authUnknown' : null;
    case 'digest':
      if (/^[^:]+:x$/.test(id)) return 'digestMasked';
      if (passwordIn({ scheme, id }) !== null) return 'digestPassword';
      return /^[^:]+:[^:]+$/.test(id) ? null : 'digestId';
    case 'ip':
      return isIpPattern(id) ? null : 'ipId';
    default:
      return id === '' ? 'emptyId' : null;
  }
}

/** An address, with the number of leading bits that count after a slash where not all do. */
function isIpPattern(text: string): boolean {
  const match = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text);
  if (match === null) return false;
  const [, address = '', bits] = match;
  const v4 = /^(\d{1,3})(\.\d{1,3}){3}$/.test(address) && address.split('.').every((part) => Number(part) <= 255);
  const v6 = /^[0-9a-f:.]+$/i.test(address) && address.includes(':');
  return (v4 || v6) && (bits === undefined || Number(bits) <= (v4 ? 32 : 128));
}

/** Whether `auth` stands for an identity: all do but an address and world. */
function isAuthenticated(identity: string): boolean {
  return !identity.startsWith('ip:') && !identity.startsWith('world:');
}
