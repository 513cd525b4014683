/**
 * Determines the ACL identities of a session. Digest identities are computed from the session's credentials. All other
 * identities are requested with whoAmI, if the server supports that operation.
 */

import type { RivalLogin } from '#core/model/acl-rights.ts';
import { findRivalLogins, isAsciiLogin } from '#core/model/digest-logins.ts';
import type { Id } from '#core/model/acl.ts';
import type { CachedSessionIdentities } from './connection-cache.ts';
import type { ActiveEnsembleConnection } from './open-connection.ts';
import type { Logger } from '#core/base/logger.ts';
import type { Sha1Hasher } from '../../shared/service/ports.ts';
import { computeDigestId } from '../../shared/service/znodes/digest.ts';

export interface SessionIdentityLookupDeps {
  readonly hash: Sha1Hasher;
  readonly logger: Logger;
}

/** Returns the session's identities. The result is cached until credentials are added or the session changes. */
export function getSessionIdentities(
  deps: SessionIdentityLookupDeps,
  connection: ActiveEnsembleConnection,
): Promise<CachedSessionIdentities> {
  const { notes } = connection;
  if (notes.identities !== null) return notes.identities;
  const lookup = lookUpIdentities(deps, connection).then(({ identities, settled }) => {
    // Do not cache a result that is incomplete because the server did not reply.
    if (!settled && notes.identities === lookup) notes.identities = null;
    return identities;
  });
  notes.identities = lookup;
  return lookup;
}

interface IdentityLookup {
  readonly identities: CachedSessionIdentities;
  /** Whether the result is final, so that it can be cached. */
  readonly settled: boolean;
}

async function lookUpIdentities(
  deps: SessionIdentityLookupDeps,
  connection: ActiveEnsembleConnection,
): Promise<IdentityLookup> {
  const own: Id[] = [];
  for (const { scheme, user, secret } of connection.credentials) {
    if (scheme === 'digest') own.push({ scheme, id: await computeDigestId(deps.hash, user, secret) });
  }
  const rivals = await listRivalLogins(deps, connection);
  const known = { own, ...(rivals.length > 0 && { rivals }) };
  try {
    const support = (await connection.client.identifyServer()).features.whoAmI;
    const reported = support === 'yes' ? await whoAmI(connection) : null;
    return { identities: { ...known, reported }, settled: support !== 'unknown' };
  } catch (error) {
    deps.logger.log('debug', 'the server did not report the identities of this session', { reason: String(error) });
    return { identities: { ...known, reported: null }, settled: false };
  }
}

async function listRivalLogins(
  { hash }: SessionIdentityLookupDeps,
  { binding, logins: { addedToSession } }: ActiveEnsembleConnection,
): Promise<RivalLogin[]> {
  const digests = [...binding.settings.credentials, ...addedToSession].filter(({ scheme }) => scheme === 'digest');
  if (digests.length < 2) return [];

  const logins = digests.map(async ({ scheme, user, secret }) => ({
    scheme,
    id: await computeDigestId(hash, user, secret),
    isAscii: isAsciiLogin(user + secret),
  }));
  return findRivalLogins(await Promise.all(logins));
}

/** Copies a session's identities for a reply to the window. */
export const toIdentitiesReply = ({ own, reported, rivals }: CachedSessionIdentities) => ({
  own: [...own],
  reported: reported && [...reported],
  ...(rivals && { rivals: [...rivals] }),
});

async function whoAmI(connection: ActiveEnsembleConnection): Promise<Id[]> {
  const infos = await connection.client.whoAmI();
  return infos.map(({ authScheme, user }) => ({ scheme: authScheme, id: user }));
}
