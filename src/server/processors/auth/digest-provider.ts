/** The digest scheme (DigestAuthenticationProvider). An id has the form `user:base64(hash("user:password"))`. */

import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { InvariantError } from '#core/base/invariant.ts';
import type { Id } from '#core/model/acl.ts';
import type { AuthProvider } from './auth-provider.ts';
import type { HashFunctionProvider } from '#core/base/message-digests.ts';

export const SUPER_USER_ID: Id = { scheme: 'super', id: '' };

export interface DigestProviderOptions {
  /** The hash algorithm (DigestAuthenticationProvider.digestAlg). */
  readonly algorithm: string;
  /** The digest id of the super user, who has all permissions (DigestAuthenticationProvider.superDigest). */
  readonly superDigest: string | null;
}

/** Computes the ACL id for a credential of the form `user:password`. */
export function computeDigestAclId(userAndPassword: string, algorithm: string, digests: HashFunctionProvider): string {
  const colon = userAndPassword.indexOf(':');
  const user = colon < 0 ? userAndPassword : userAndPassword.slice(0, colon);
  const hash = digests.digest(algorithm, encodeUtf8(userAndPassword));
  if (hash === null) throw new InvariantError(`the digest algorithm ${algorithm} was not validated at startup`);
  return `${user}:${hash.toBase64()}`;
}

export function createDigestAuthProvider(options: DigestProviderOptions, digests: HashFunctionProvider): AuthProvider {
  return {
    scheme: 'digest',
    isValid: (id) => id.replace(/:+$/, '').split(':').length === 2,
    matches: (identity, expression) => identity === expression,
    authenticates: true,
    authenticate(credential) {
      if (credential === null) return null;
      const id = computeDigestAclId(decodeUtf8(credential), options.algorithm, digests);
      const digestIdentity: Id = { scheme: 'digest', id };
      return id === options.superDigest ? [SUPER_USER_ID, digestIdentity] : [digestIdentity];
    },
    userName: (id) => id.split(':')[0] as string,
  };
}
