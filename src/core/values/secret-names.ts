/** Decides which names of settings and znodes suggest a secret. */

/** Every name that suggests a secret has one of these. Searching for them is much faster than splitting names. */
export const SECRET_NAME_HINT = /pass|ps?w|psk|secret|token|cred|key|密|秘|口令/i;

/** Each matches a word that indicates a secret, also as the end of a longer one such as `dbpassword`. */
const SECRET_WORDS = [
  /passwords?|passwd|pwd|passphrase|passcode|secrets?|secretid|tokens?|credentials?|密码|密钥|秘钥|口令/,
  /^(?:psw|psk|creds)/,
  /^(?:bind|root|admin|user|db)?pw/,
  /^(?!(?:by|com|encom|sur|over|under|tres|multi|low|high|band|proxy)pass)\w{0,20}pass/,
  /(?:api|app|auth|priv|private|access|account|secret|encrypt|encryption|aes|sign|signing|master|shared|licen[cs]e)key/,
];
const SECRET_WORD = new RegExp(`(?:${SECRET_WORDS.map(({ source }) => source).join('|')})\\d{0,3}$`);
/**
 * Matches the parent in `api-keys.ann` or `jwt.key.current`. In Kafka's `key.converter`, the key is that of a record.
 * The kind may end a longer word, as in `oauth.key.a` or `codesign.key.a`, but `design` and `assign` sign nothing.
 */
const PARENT_KEY =
  /(?:api|app|auth|access|private|master|shared|licen[cs]e|(?<!\bde|\bas)sign(?:ing)?|encrypt|encryption|aes|rsa|hmac|jwt)[._-]?keys?[._](?!store)\w/i;

/** Turns `jwt.tokenHead` and `JWT_TOKEN_HEAD` into `jwt token head`. */
export const toWords = (name: string): string =>
  name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase();

/**
 * Whether a name, or any segment of a path, indicates a secret value. `key` counts only as the last word, as in
 * `signing.key`, or as a parent that says what kind of key it is.
 */
export function isSecretName(name: string): boolean {
  if (!SECRET_NAME_HINT.test(name)) return false;
  if (PARENT_KEY.test(name)) return true;

  return name.split('/').some((part) => {
    const words = toWords(part).split(' ');
    return words.some((word) => SECRET_WORD.test(word)) || words.at(-1) === 'key' || words.at(-1) === 'keys';
  });
}

export const CONFIGURATION_EXTENSION = /\.(?:ya?ml|properties|json|xml|toml|ini|conf|cfg|env)$/i;
/** Matches the words that only say which variant of a file it is, as in `password-policy-prod-2.yml`. */
const VARIANT_WORDS = /(?: (?:dev|test|qa|uat|stag(?:e|ing)|prod|production|local|default|old|new|bak|backup|v?\d+))+$/;
/** Matches the words that name a rule or a program, as in `password-policy.yml`. */
const TOPIC_WORDS = /\b(?:password|token) (?:polic(?:y|ies)|rules?|reset|bucket|service|server)$/;
/** Matches a product's name such as `satoken` or `sa-token`, but not a kind of token such as `accesstoken`. */
const PRODUCT_WORD = /\b(?!access|admin|api|app|auth|bearer|bot|git|oauth|refresh|session|user)(?:[a-z]+|sa )token\b/;

/**
 * Whether a name such as `satoken.yml` or `password-policy.yml` is that of a file about secrets, and not of secrets.
 * Any other secret word counts wherever it is, because `secret-db.properties` may have settings with ordinary names.
 */
export function isOrdinaryFileName(name: string): boolean {
  if (!CONFIGURATION_EXTENSION.test(name)) return false;

  const words = toWords(name.replace(CONFIGURATION_EXTENSION, '')).replace(VARIANT_WORDS, '');
  return !isSecretName(words.replace(TOPIC_WORDS, '').replace(PRODUCT_WORD, ''));
}

/** Matches a long run of letters and digits, padded Base64, or a UUID. */
const OPAQUE_TEXT =
  /(?<![A-Za-z\d])(?=[A-Za-z]{0,40}\d{1,40}[A-Za-z]{1,40}\d)[A-Za-z\d]{16}|^[\w+/-]{15,}==?$|^[\da-f]{8}(?:-[\da-f]{4}){3}-/i;

/** Whether a value looks generated. That can show it to be a secret, but the opposite shows nothing. */
export const looksGenerated = (value: string): boolean => OPAQUE_TEXT.test(value);
