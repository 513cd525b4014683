/** Computes digest ids as `user:base64(sha1(user:password))`, like DigestAuthenticationProvider.generateDigest. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import type { Sha1Hasher } from '../ports.ts';

/** Returns the id that identifies a user and password in an ACL with the digest scheme. */
export async function computeDigestId(hash: Sha1Hasher, user: string, password: string): Promise<string> {
  return `${user}:${(await hash.sha1(encodeUtf8(`${user}:${password}`))).toBase64()}`;
}
