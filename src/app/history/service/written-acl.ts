/**
 * Checks whether a znode's ACL is the one that this app wrote. A plain comparison is not enough, because the server
 * expands `auth` entries and may mask digest hashes.
 */

import * as v from 'valibot';
import { matchesRequestedAcl } from '#core/model/acl-comparison.ts';
import { dropAuthId, type Acl, type Id } from '#core/model/acl.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import { hashAcl } from '#core/transfer/hashes.ts';

/**
 * The prefix of an ACL that the journal stores as a list of entries instead of a hash. An ACL with `auth` entries
 * cannot be compared by hash, because the server replaces those entries with the session's identities.
 */
const AUTH_PREFIX = 'auth:';
const ListedEntriesSchema = v.array(v.tuple([v.number(), v.string(), v.string()]));

/**
 * Whether a znode's actual ACL matches the ACL that this app wrote.
 *
 * @param hash The journal's record of the written ACL: either a hash or a list of entries.
 */
export function matchesAclHash(
  tools: TransferPlatformUtils,
  hash: string,
  actual: readonly Acl[],
  identities: readonly Id[],
): boolean {
  if (!hash.startsWith(AUTH_PREFIX)) return hash === hashAcl(tools, actual);
  const requested = parseListedAcl(hash);
  return requested !== null && matchesRequestedAcl(requested, actual, identities);
}

function parseListedAcl(hash: string): Acl[] | null {
  const listed = v.safeParse(v.pipe(v.string(), v.parseJson(), ListedEntriesSchema), hash.slice(AUTH_PREFIX.length));
  return listed.success ? listed.output.map(([perms, scheme, id]) => ({ perms, id: { scheme, id } })) : null;
}

/** Applies `dropAuthId` to the journal's record of a written ACL. Any other hash is returned unchanged. */
export function dropListedAuthIds(hash: string | null): string | null {
  const acl = hash?.startsWith(AUTH_PREFIX) === true ? parseListedAcl(hash) : null;
  if (acl === null) return hash;
  return AUTH_PREFIX + JSON.stringify(acl.map(dropAuthId).map(({ perms, id }) => [perms, id.scheme, id.id]));
}
