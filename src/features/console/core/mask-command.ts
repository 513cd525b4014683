/** Masks the passwords in a command line, wherever the console shows one again. */

import { maskEmbeddedPasswords } from '#core/model/connect-string.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';

/** Matches `addauth digest bob:s3cret`. Quoting can hide where the credentials end, so the rest of the line counts. */
const ADD_AUTH = /(add_?auth\s+\S+\s+(?:[^\s:]*:)?).+/gi;
/** Matches an ACL entry with a password, as in `username_password:bob:s3cret:rw` or zkCli's `auth:bob:s3cret:rw`. */
const ACL_LOGIN =
  /(\b(?:username_password|auth):[^\s:,]+:)(?![cdrwa]*(?:[\s,]|$)).{1,1000}?(?=:[cdrwa]*(?:[\s,;"']|$))/g;
/** Matches the address in `connect bob:s3cret@zk1` or `zk://bob:s3cret@zk1`. */
const ADDRESS = /(?<=\bconnect\s+)\S+|\bzk:\/\/\S+/gi;

export function maskCommandPasswords(line: string): string {
  const withoutLogins = line.replace(ADD_AUTH, `$1${SECRET_MASK}`).replace(ACL_LOGIN, `$1${SECRET_MASK}`);
  return maskZnodeNames(withoutLogins).replace(ADDRESS, maskEmbeddedPasswords);
}
