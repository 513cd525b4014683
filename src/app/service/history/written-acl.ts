/** Recognizes an ACL that this app wrote, although the server may store or show it differently. */

import * as v from 'valibot';
import { equalIds, hasMaskedDigest, type Acl, type Id } from '../../../core/model/acl.ts';
import type { TransferPlatformUtils } from '../../../core/transfer/ports.ts';
import { hashAcl } from '../../../core/transfer/hashes.ts';

/**
 * Marks a journaled ACL that is stored as a list of entries instead of a hash. An ACL with `auth` entries cannot be
 * compared by hash, because the server expands them.
 */
const AUTH_PREFIX = 'auth:';
const ListedEntriesSchema = v.array(v.tuple([v.number(), v.string(), v.string()]));

/**
 * Whether an ACL matches the one that this app wrote.
 *
 * @param hash The hash, or the list of entries, that was recorded for the ACL that was sent.
 */
export function matchesAclHash(
  tools: TransferPlatformUtils,
  hash: string,
  actual: readonly Acl[],
  identities: readonly Id[],
): boolean {
  if (!hash.startsWith(AUTH_PREFIX)) return hash === hashAcl(tools, actual);
  const listed = v.safeParse(v.pipe(v.string(), v.parseJson(), ListedEntriesSchema), hash.slice(AUTH_PREFIX.length));
  if (!listed.success) return false;
  const requested = listed.output.map(([perms, scheme, id]) => ({ perms, id: { scheme, id } }));
  return matchesRequestedAcl(requested, actual, identities);
}

/**
 * Whether the server could have turned `requested` into `actual`. It replaces each `auth` entry with the session's
 * logins (PrepRequestProcessor.fixupACL), and masks digest hashes for a session without ADMIN permission.
 */
export function matchesRequestedAcl(
  requested: readonly Acl[],
  actual: readonly Acl[],
  identities: readonly Id[],
): boolean {
  const matches = (sent: Acl, stored: Acl): boolean => {
    if (sent.perms !== stored.perms) return false;
    if (sent.id.scheme === 'auth') return mayBeOwnLogin(stored.id, identities);
    return hasMaskedDigest([stored]) ? isSameDigestUser(sent.id, stored.id) : equalIds(sent.id, stored.id);
  };
  return (
    requested.every((sent) => actual.some((stored) => matches(sent, stored))) &&
    actual.every((stored) => requested.some((sent) => matches(sent, stored)))
  );
}

/**
 * Whether an id could be one of the session's logins. Only digest logins can be checked, and only by user name, because
 * the server's hash algorithm is configurable.
 */
function mayBeOwnLogin(id: Id, identities: readonly Id[]): boolean {
  if (id.scheme === 'digest') return identities.some((own) => isSameDigestUser(own, id));
  return id.scheme !== 'world' && id.scheme !== 'ip';
}

function isSameDigestUser(first: Id, second: Id): boolean {
  return first.scheme === 'digest' && second.scheme === 'digest' && first.id.split(':')[0] === second.id.split(':')[0];
}
