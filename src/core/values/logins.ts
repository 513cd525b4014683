/** Recognises the settings that hold a login, although their names have no word such as `password`. */

/** A text without any of these words has no such setting. */
export const LOGIN_HINT = /digest|auth|key[._-]?data|LoginModule/i;
/** Matches the password in zkCli's `addauth digest app:pw1`. */
export const ADDAUTH_PASSWORD = /(?<=\baddauth {1,9}digest {1,9}[^\s:]{1,200}:)\S+/g;

/** Matches Storm's `auth.payload`, Confluent's `basic.auth.user.info`, and a kubeconfig's `client-key-data`. */
const LOGIN_NAME = /(?:auth[._-]?(?:payload|user[._-]?info)|client[._-]?key[._-]?data)$/i;
/** Matches `digest`, `superDigest`, `zk.auth` or `authInfo`. These may also hold a checksum or a mode. */
const POSSIBLE_LOGIN_NAME = /(?:^|[._-])(?:digest|auth|DIGEST|AUTH)$|(?:Digest|Auth|[aA]uth[._-]?[iI]nfo)$/;
/** Matches the start of `app:pw1`, but not of `sha256:9f86` or of a URL. */
const USER_AND_PASSWORD = /(?:\\?["'])?(?!(?:sha-?\d+|md5):)[\p{L}\w.@-]{1,200}\\?:(?!\\?\/\\?\/)[^\s"']/iuy;
/** Matches `sso:8443`, and the `2888:3888` after a server named `zk-auth`. */
const HOST_AND_PORT = /(?:\\?["'])?[\w.-]{1,200}\\?:\d{2,5}(?![^\s"'\\,;:/}<])/y;
/** Matches a user of a JAAS file, whose value is the password, as in `user_app="pw1"`. */
const JAAS_USER = /^user_./;
/** Storm's `payload` can also be nested below `auth`, at most this many characters later. */
const MAX_DISTANCE_TO_AUTH = 100;

/** Returns a test of whether the name at `nameStart` has a login as its value, which begins at `valueStart`. */
export function createLoginTest(text: string): (name: string, nameStart: number, valueStart: number) => boolean {
  const isJaas = text.includes('LoginModule');

  return (name, nameStart, valueStart) => {
    if (LOGIN_NAME.test(name)) return true;
    if (isJaas && JAAS_USER.test(name)) return /^\\?"/.test(text.slice(valueStart, valueStart + 2));

    const isAuthPayload =
      name === 'payload' && /\bauth\b/.test(text.slice(Math.max(0, nameStart - MAX_DISTANCE_TO_AUTH), nameStart));
    // An ACL entry such as `digest:app:hash:r` is not a setting.
    const isAclEntry = text.slice(nameStart, valueStart) === 'digest:';
    if (isAclEntry || !(isAuthPayload || POSSIBLE_LOGIN_NAME.test(name))) return false;

    // After `digest`, a short number is a password.
    HOST_AND_PORT.lastIndex = valueStart;
    if (/auth$/i.test(name) && HOST_AND_PORT.test(text)) return false;

    USER_AND_PASSWORD.lastIndex = valueStart;
    return USER_AND_PASSWORD.test(text);
  };
}
