/** The digest scheme (DigestAuthenticationProvider). An id has the form `user:base64(hash("user:password"))`. */

import { toBase64 } from '../../../core/base/base64.ts';
import { decodeUtf8, encodeUtf8 } from '../../../core/base/text.ts';
import { InvariantError } from '../../../core/base/invariant.ts';
import type { Id } from '../../../core/model/acl.ts';
import type { AuthProvider } from './provider.ts';
import type { MessageDigests } from '../../../core/base/message-digests.ts';

export const SUPER: Id = { scheme: 'super', id: '' };

export interface DigestOptions {
  /** The hash algorithm (DigestAuthenticationProvider.digestAlg). */
  readonly algorithm: string;
  /** The digest id of the super user, who has all permissions (DigestAuthenticationProvider.superDigest). */
  readonly superDigest: string | null;
}

/** Computes the ACL id for a credential of the form `user:password`. */
export function digestId(userAndPassword: string, algorithm: string, digests: MessageDigests): string {
  const colon = userAndPassword.indexOf(':');
  const user = colon < 0 ? userAndPassword : userAndPassword.slice(0, colon);
  const hash = digests.digest(algorithm, encodeUtf8(userAndPassword));
  if (hash === null) throw new InvariantError(`the digest algorithm ${algorithm} was not checked at the start`);
  return `${user}:${toBase64(hash)}`;
}

export function digestProvider(options: DigestOptions, digests: MessageDigests): AuthProvider {
  return {
    scheme: 'digest',
    isValid: (id) => id.replace(/:+$/, '').split(':').length === 2,
    matches: (held, expression) => held === expression,
    authenticates: true,
    authenticate(credential) {
      if (credential === null) return null;
      const id = digestId(decodeUtf8(credential), options.algorithm, digests);
      const own: Id = { scheme: 'digest', id };
      return id === options.superDigest ? [SUPER, own] : [own];
    },
    userName: (id) => id.split(':')[0] as string,
  };
}
