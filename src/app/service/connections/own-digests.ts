/** Derives the digest identities of a session from its credentials, without asking a server. */

import type { Id } from '../../../core/model/acl.ts';
import { digestId } from '../acl/digest.ts';
import type { Hash } from '../ports.ts';
import type { Credentials } from '../profiles/credentials.ts';

export function listDigestIds(hash: Hash, credentials: readonly Credentials[]): Promise<Id[]> {
  const digests = credentials.filter(({ scheme }) => scheme === 'digest');
  return Promise.all(
    digests.map(async ({ scheme, user, secret }) => ({ scheme, id: await digestId(hash, user, secret) })),
  );
}
