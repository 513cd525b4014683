/** Masks the passwords in a command line, wherever the console shows one again. */

import { maskEmbeddedPasswords } from '#core/model/connect-string.ts';
import { isHashedDigestId } from '#core/model/digest-id.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';

/**
 * Matches `addauth digest bob:s3cret`, and the mistakes `adauth bob:s3cret` and `addauth digest:bob:s3cret`. Quoting
 * can hide where the credentials end, so the rest of the line counts.
 */
const ADD_AUTH = /((?:add|\bad)[_-]?auth\s+(?:[^\s:]*:|\S+\s+(?:[^\s:]*:)?)).+/gi;
/** Matches the arguments of a misspelt `addauth`, as in `adauth digest bob:s3cret`. */
const DIGEST_LOGIN = /(\sdigest\s+[^\s:/]{1,200}:).+/gi;

/** Matches the start of `username_password:bob:s3cret:rw`, of zkCli's `auth:bob:s3cret:rw`, or of a digest entry. */
const SCHEME_AND_USER = String.raw`\b(?:username_password|auth|digest):[^\s:,]+:`;
/** Matches the end of `auth:bob:rw`, which has no password. */
const ONLY_PERMISSIONS = String.raw`[cdrwa]*[;"']*(?:[\s,]|$)`;
/** Matches the text before the permissions, or the rest of the word if those are missing or mistyped. */
const PASSWORD = String.raw`.{1,1000}?(?=:[cdrwa]*(?:[\s,;"']|$))|\S+`;
const ACL_LOGIN = new RegExp(`(${SCHEME_AND_USER})(?!${ONLY_PERMISSIONS})(${PASSWORD})`, 'gi');

/** Matches the address in `connect bob:s3cret@zk1` or `zk://bob:s3cret@zk1`. */
const ADDRESS = /(?<=\bconnect\s+)\S+|\bzk:\/\/\S+/gi;

/** A digest entry should have a hash, but users often write the password there. */
function maskAclLogin(entry: string, schemeAndUser: string, password: string): string {
  const isHash = schemeAndUser.startsWith('digest:') && isHashedDigestId(`:${password}`);
  return isHash ? entry : schemeAndUser + SECRET_MASK;
}

export function maskCommandPasswords(line: string): string {
  const withoutLogins = line
    .replace(ADD_AUTH, `$1${SECRET_MASK}`)
    .replace(DIGEST_LOGIN, `$1${SECRET_MASK}`)
    .replace(ACL_LOGIN, maskAclLogin);
  return maskZnodeNames(withoutLogins).replace(ADDRESS, maskEmbeddedPasswords);
}
