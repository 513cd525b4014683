/** Validates ACL entries while they are edited, to catch entries that a server would reject. */

import { equalIds, type Acl, type Id } from '#core/model/acl.ts';
import { isHashedDigestId } from '#core/model/digest-id.ts';
import { adviseOnX509Id } from '#core/model/x509-id.ts';

export const ACL_SCHEMES = ['world', 'auth', 'digest', 'ip', 'sasl', 'x509'] as const;

/**
 * A problem with an ACL entry: the server would reject it (PrepRequestProcessor.fixupACL), or it would lock a user out.
 */
export type AclEntryProblem =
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

/** The problems that prevent saving. All others are only warnings. */
const BLOCKING_PROBLEMS: ReadonlySet<AclEntryProblem> = new Set([
  'scheme',
  'worldId',
  'digestId',
  'digestMasked',
  'digestPassword',
  'ipId',
  'emptyId',
  'authUnknown',
]);

/** `X509IdHelp.vue` explains this problem, and offers the right form. */
const matchesNoCertificate = ({ scheme, id }: Id, identities: readonly string[] | null): boolean =>
  scheme === 'x509' && identities?.includes(`x509:${id}`) !== true && adviseOnX509Id(id)?.neverMatches === true;

/**
 * Returns whether an ACL is empty or has a problem that prevents saving.
 *
 * @param currentAcl The znode's current ACL. A plaintext password or an unmatchable `x509` ID that is already stored
 *   there does not block changes to other entries.
 */
export function hasBlockingAclProblem(
  acl: readonly Acl[],
  identities: readonly string[] | null,
  currentAcl: readonly Acl[] = [],
): boolean {
  return (
    acl.length === 0 ||
    acl.some(({ id }, index) => {
      const problem = findAclEntryProblem(acl, index, identities);
      const isStored = currentAcl.some((other) => equalIds(other.id, id));
      if (problem === 'digestPassword' && isStored) return false;
      if (!isStored && matchesNoCertificate(id, identities)) return true;
      return problem !== null && BLOCKING_PROBLEMS.has(problem);
    })
  );
}

/**
 * Returns the user and password if a digest ID contains a plaintext password instead of a hash. Otherwise returns null.
 */
export function findPlaintextDigestPassword({
  scheme,
  id,
}: Id): { readonly user: string; readonly password: string } | null {
  const [, user, password] = (scheme === 'digest' ? /^([^:]+):(.+)$/s.exec(id) : null) ?? [];
  if (user === undefined || password === undefined || password === 'x') return null;
  return isHashedDigestId(id) ? null : { user, password };
}

/**
 * Returns the problem with one entry of an ACL, or null if the entry is valid.
 *
 * @param identities The session's identities as `scheme:id`, or null if they are unknown.
 */
export function findAclEntryProblem(
  acl: readonly Acl[],
  index: number,
  identities: readonly string[] | null,
): AclEntryProblem | null {
  const { perms, id } = acl[index] as Acl;
  const problem = findIdProblem(id, identities);
  if (problem !== null) return problem;
  if (acl.some((other, at) => at < index && other.perms === perms && equalIds(other.id, id))) return 'double';
  return perms === 0 ? 'noPerms' : null;
}

function findIdProblem({ scheme, id }: Id, identities: readonly string[] | null): AclEntryProblem | null {
  switch (scheme) {
    case '':
      return 'scheme';
    case 'world':
      return id === 'anyone' ? null : 'worldId';
    case 'auth':
      return identities !== null && !identities.some(isAuthenticated) ? 'authUnknown' : null;
    case 'digest':
      if (/^[^:]+:x$/.test(id)) return 'digestMasked';
      if (findPlaintextDigestPassword({ scheme, id }) !== null) return 'digestPassword';
      return /^[^:]+:[^:]+$/.test(id) ? null : 'digestId';
    case 'ip':
      return isIpPattern(id) ? null : 'ipId';
    default:
      return id === '' ? 'emptyId' : null;
  }
}

/** Returns whether a text is an IP address with an optional prefix length, as in `10.0.0.0/8`. */
function isIpPattern(text: string): boolean {
  const match = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text);
  if (match === null) return false;
  const [, address = '', bits] = match;
  const v4 = /^(\d{1,3})(\.\d{1,3}){3}$/.test(address) && address.split('.').every((part) => Number(part) <= 255);
  const v6 = /^[0-9a-f:.]+$/i.test(address) && address.includes(':');
  return (v4 || v6) && (bits === undefined || Number(bits) <= (v4 ? 32 : 128));
}

/**
 * Returns whether the server includes this identity when it expands an `auth` ACL entry. It includes the identities of
 * all schemes except `ip` and `world`.
 */
function isAuthenticated(identity: string): boolean {
  return !identity.startsWith('ip:') && !identity.startsWith('world:');
}
