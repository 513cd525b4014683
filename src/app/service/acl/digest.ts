/** Digest ids: `user:base64(sha1(user:password))` (DigestAuthenticationProvider.generateDigest). */

import { encodeUtf8 } from '../../../core/base/text.ts';
import type { Hash } from '../ports.ts';
import { toBase64 } from '../../../core/base/base64.ts';

/** The id that a user and a password stand for in an ACL. */
export async function digestId(hash: Hash, user: string, password: string): Promise<string> {
  return `${user}:${toBase64(await hash.sha1(encodeUtf8(`${user}:${password}`)))}`;
}
