/** Recognises the settings whose value shows that they hold a credential, although they have no name such as `password`. */

import { looksGenerated, toWords } from './secret-names.ts';

/** Every name of such a setting has one of these. */
export const LOGIN_NAME_HINT =
  /digest|auth|key|identity|salt|pepper|crypt|cookie|licen[cs]e|sign|user[s_]|payload|info|communit|(?:\b|_)[as]k\b/i;

/** Matches Storm's `auth.payload`, Confluent's `basic.auth.user.info`, and the like. Any value of theirs is a secret. */
const CREDENTIAL_NAME =
  /(?:auth ?payload|auth ?user ?info|masterauth|access ?key ?id|identity value|erlang cookie|(?:^| )(?:salt|pepper))$|azure account key /;
/** Matches a name for the material of a key, such as `aes-key-value` or a kubeconfig's `client-key-data`. */
const KEY_MATERIAL_NAME =
  /(?:^| |client)key (?:value|data|content|material|string|bytes|base64|hex|pem) ?\d*$|clientkeydata$/;
/** Matches `digest`, `superDigest`, `authInfo` or ClickHouse's `identity`. These may also hold a checksum or a name. */
const LOGIN_NAME = /(?:^| )(?:digest|auth ?info|auth data|identity)$/;
/** Matches `redis.auth` and a mailbox's `authCode`, but not the `client-auth` of TLS, or a switch such as `requireAuth`. */
const AUTH_NAME = /(?:^| )(?<!(?:client|require|enable|disable|skip|use|no) )auth$|(?:^| )auth (?:code|value)$/;
/** Matches the password of SNMP, as in `snmp.community`, `rocommunity` or `readCommunityString`. */
const COMMUNITY_NAME = /(?:^| )(?:r[ow]|snmp)?communit(?:y(?: string)?|ies(?: \d+)?)$/;
/** Matches a link, such as that to a project's community. */
const LINK = /^https?\\?:/;
/** A generated value is a secret under these names, such as `routing_key`, `cookie.hash` or `oss.sk`. */
const TOKEN_NAME = /(?:^| )(?:keys?\d*|auth|cookie|licen[cs]e|sign|signature|[as]k|crypto?|encrypt)(?: |$)/;
const DESCRIPTION_NAME = / (?:class|name|path|file|location|ur[il]|client id)$/;
const USERS_NAME = /(?:^| )users(?: \d+)?$/;

/** Matches the start of `app:pw1`, but not of `sha256:9f86` or of a URL. */
const USER_AND_PASSWORD = /^(?!(?:sha-?\d+|md5|spiffe|urn|arn):)[\p{L}\w.@-]{1,200}\\?:(?!\\?\/\\?\/)[^\s"']/iu;
/** Each matches a value of `auth` that says how or where to authenticate. */
const AUTH_SETTINGS = [
  /^(?:true|false|yes|no|on|off|[01~]|null|none|auto|default|(?:en|dis)abled?|required?|optional|failed|ok)$/i,
  /^(?:basic|digest|bearer|token|password|plain|login|simple|anonymous|noauth|nosasl|custom|internal|local|ip)$/i,
  /^(?:sasl|kerberos|gssapi|ldap|ntlm|pam|jwt|oauth2?|oidc|saml|iam|m?tls|ssl|x509|cert|md5|scram[\w-]*)$/i,
  // These are an address, a URL or a path, a class or a service, and a map, a list or a reference.
  /^[\w.-]{1,200}\\?:\d{2,5}(?:$|[\\,;:/])/,
  /^(?:[\w+]{1,20}\\?:\\?\/)?\\?\//,
  /^(?:[a-z]\w{0,50}\.){2,20}[A-Z][a-z]\w*$|-(?:service|server)$/,
  /^(?:[[{<]|\$\{[^:]*\}$|\\?["']*$)/,
];
/** Matches what precedes the credential in an `Authorization` header. */
const SCHEME = /^(?:basic|bearer|token|api-?key|key|bot|ssws|splunk|negotiate) +(?=[^\s$])/i;
/** Matches a cookie header, such as `session=a1b2`. */
const COOKIE = /^[\w.-]{1,200}=\S/;
/** Matches what precedes the password of a ShardingSphere user, such as `root@localhost:`. */
export const USER_AT_HOST = /[\w.-]{1,200}@[\w.%-]{0,200}\\?:/;
const LEADING_USER_AT_HOST = new RegExp(`^${USER_AT_HOST.source}(?=\\S)`);

const ANY_LOGIN_NAME = [
  CREDENTIAL_NAME,
  KEY_MATERIAL_NAME,
  LOGIN_NAME,
  AUTH_NAME,
  COMMUNITY_NAME,
  TOKEN_NAME,
  USERS_NAME,
  /authorization$/,
];

/** Whether some value would be a credential under a name. */
export function mayNameLogin(name: string): boolean {
  if (!LOGIN_NAME_HINT.test(name)) return false;

  const words = toWords(name);
  return ANY_LOGIN_NAME.some((pattern) => pattern.test(words));
}

/** Whether most values are a credential under a name, which is all that can be said without the value. */
export function suggestsLogin(name: string): boolean {
  if (!LOGIN_NAME_HINT.test(name)) return false;

  const words = toWords(name);
  const names = [CREDENTIAL_NAME, KEY_MATERIAL_NAME, LOGIN_NAME, AUTH_NAME, COMMUNITY_NAME, /authorization$/];
  return names.some((each) => each.test(words));
}

export const isUserAndPassword = (value: string): boolean => USER_AND_PASSWORD.test(value);

/**
 * Returns the offset in a value at which its credential begins, or null if it has none.
 *
 * @param value The value without its quotes.
 */
export function findLoginStart(name: string, value: string): number | null {
  const words = toWords(name);
  if (words.endsWith('authorization')) return SCHEME.exec(value)?.[0].length ?? (isBareCredential(value) ? 0 : null);
  if (USERS_NAME.test(words)) return LEADING_USER_AT_HOST.exec(value)?.[0].length ?? null;

  return holdsLogin(words, value) ? 0 : null;
}

const isGeneratedWord = (value: string): boolean => /^[\w+=-][\w+/=.:-]*$/.test(value) && looksGenerated(value);

/** Whether the value of `auth` or `Authorization` is a credential, and not a setting. */
function isBareCredential(value: string): boolean {
  const withoutComment = value.replace(/ +#.*/, '');
  // Several words are a sentence, unless they are a login whose password has a space.
  const isLogin = !/\s/.test(withoutComment) || isUserAndPassword(value);
  return isLogin && !AUTH_SETTINGS.some((pattern) => pattern.test(withoutComment));
}

function holdsLogin(words: string, value: string): boolean {
  if (CREDENTIAL_NAME.test(words) || KEY_MATERIAL_NAME.test(words)) return true;
  if (LOGIN_NAME.test(words)) return isUserAndPassword(value);
  if (COMMUNITY_NAME.test(words)) return !LINK.test(value);
  if (words.endsWith('cookie') && COOKIE.test(value)) return true;

  if (AUTH_NAME.test(words)) return isBareCredential(value);
  return TOKEN_NAME.test(words) && !DESCRIPTION_NAME.test(words) && isGeneratedWord(value);
}
