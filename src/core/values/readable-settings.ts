/** Decides which settings are no secrets, although their names suggest one. Logs have none of these exceptions. */

import { isPlaceholder } from './redaction/placeholder.ts';
import { isSecretName, looksGenerated, toWords } from './secret-names.ts';

/** A name such as `token-uri` or `tokenTtl` describes a secret, but does not hold it. */
export const DESCRIPTIVE_NAME =
  /(?:[\W_](?:ttl|ur[il]|timeout|service)|Ttl|Ur[il]|Timeout|Service|TTL|UR[IL]|TIMEOUT|SERVICE)$/;
/** Matches the end of a name such as `routing-key`, whose key selects something. */
const IDENTIFIER_KEY =
  /(?:^| )(?:routing|binding|shard|sharding|partition|topology|sort|sorting|row|foreign|unique|cache|lock|label|tag|group|data source|sonar project) keys?$/;
/** Matches the fields with which Kubernetes and Helm refer to a secret that is stored elsewhere. */
const SECRET_REFERENCE = /(?:^|\.)(?:\w*[sS]ecret(?:Key)?Ref|imagePullSecrets|pullSecrets|existingSecret)$/;
/** Matches the name of such a secret. In `secret.name`, the value may be the secret itself. */
const SECRET_NAME_FIELD = /secret[_-]?name(?:space)?$/i;

/** Matches the words of a name such as `jwt.tokenHead`, whose scalar is a property of a secret. */
const PROPERTY_WORDS = / (?:head|prefix|type|name|(?:de)?serializer)$/;
/** The same, if the value also reads like a word. */
const WORD_PROPERTY_WORDS = / (?:header|style|format|algorithm|mode|issuer|audience|start with|parameter|in)$/;
const WORDS_VALUE = /^[A-Za-z][A-Za-z_ .-]{0,40}(?:256|384|512)?$/;
/** Matches the words of a name such as `token.expireTime`, whose number is a property of a secret. `one-time` is not. */
const QUANTITY_WORDS =
  / (?:(?:expir\w+|valid\w*|refresh|life|lock) time|expir\w+(?: in)?|validity|lifetime|interval|max age|(?:milli)?seconds|millis|ms|minutes|hours|days|count|length|size|delay|period|duration|backoff|skew|leeway|retries|attempts|limit|threshold|capacity)$/;
/** Matches a limit such as `max_tokens`, which counts tokens. */
const TOKEN_COUNT_WORDS = /(?:^| )(?:max|min|num)(?: \w+)? tokens$/;
/** Matches a switch such as `MYSQL_ALLOW_EMPTY_PASSWORD`. */
const SWITCH_WORDS = /(?:^| )(?:allow empty|random root) password$| enabled?$/;
const FILE_WORDS = / (?:file|path|location|dir)$/;
/** In a map such as `api-keys` or `tokensByName`, any name may be that of a secret's owner. */
const MAP_WORD = /(?:keys|passwords|secrets|tokens|credentials|\bby) /;
/** After these words, a text such as that of `password.name` may be the password itself. */
const PASSWORD_WORD = /pass|pw|secret|密/;
const BELOW_SECRETS = /(?:^|[._])secrets[._]/i;

const BOOLEAN = /^(?:true|false)$/i;
const SWITCH = /^(?:yes|no|on|off|[01])$/i;
/** Matches a number, or a duration such as `30m`. */
const QUANTITY = /^-?\d+(?:\.\d+)?(?:ms|[smhd])?$/;
const FILE_PATH = /^(?:(?:classpath|file):|~?\.{0,2}\/)[\w./-]+$|^[\w./-]+\.(?:txt|json|pem|key|jks|p12)$/;
/** Matches a map, a list, or a text of several lines. */
const NOT_ONE_SCALAR = /^[[{]|\n/;
/** Each matches a value that says where the secret is. A default, as in `${PASSWORD:pw1}`, may be the secret. */
const REFERENCES = [
  /^\$\$?\{[A-Za-z_][\w.-]*(?::-?|:?\?[\w ]*)?\}$/,
  /^\$\$?(?:[A-Z]+_)+(?:PASSWORD|PASS|PWD?|SECRET|TOKEN|KEY|INFO|SOURCE)$/,
  /^\{\{-? *\.Values\.[\w.]+(?: *\| *\w+)* *-?\}\}$/,
  /^\{\{(?: [A-Za-z_][\w.]* | ?\.[A-Za-z_][\w.]* ?)\}\}$|^\$\([A-Z][A-Z\d_]*\)$/,
  /^\$\{\{ *[A-Za-z_][\w-]*(?:\.[\w-]+)+ *\}\}$/,
  // Maven and Symfony replace `@mail.password@` and `%mail.password%`.
  /^([@%])[a-z][a-z_-]*\d?(?:\.[a-z][a-z_-]*\d?)+\1$/,
  /^(?:\/run\/secrets\/|classpath:)[\w./-]+$/,
];

/** In `db.password.order-service` and `DB_PASSWORD_ORDER_SERVICE`, the service only says whose password it is. */
const namesOwner = (name: string): boolean =>
  [/\.[^.]+service$/i, /[._][^._]+[._]?service$/i].some((owner) =>
    isSecretName(name.slice(0, Math.max(0, name.search(owner)))),
  );

/** Whether a name is secret only because of such a key. logins.ts still hides a generated one, such as PagerDuty's. */
function isIdentifierName(name: string): boolean {
  // `cache.key` is a bare `key` below `cache`, as it is in nested YAML.
  if (!/(?<!\.)keys?$/i.test(name)) return false;

  const words = toWords(name);
  return IDENTIFIER_KEY.test(words) && !isSecretName(words.replace(IDENTIFIER_KEY, '')) && !MAP_WORD.test(words);
}

/** Whether a dotted name is no secret, whatever its value. Everything below `secrets` is one, even a URL. */
export function isExemptName(name: string): boolean {
  if (BELOW_SECRETS.test(name)) return false;
  return DESCRIPTIVE_NAME.test(name) ? !namesOwner(name) : isIdentifierName(name) || SECRET_REFERENCE.test(name);
}

/** `true` and `false` are no secrets under any name. */
export const isBooleanText = (text: string): boolean => BOOLEAN.test(text.trim());

/** Whether a value is no secret under any name: a boolean, a redaction's placeholder, or a reference. */
export function isNeverSecret(text: string): boolean {
  const value = text.trim();
  return (
    BOOLEAN.test(value) || isPlaceholder(value) || (value.length < 200 && REFERENCES.some((each) => each.test(value)))
  );
}

/**
 * Whether a setting's name and value together show that it only describes a secret. Other numbers stay masked, because
 * `123456` is a common password.
 */
export function isReadableValue(value: string, name: string | undefined): boolean {
  if (isNeverSecret(value)) return true;
  if (name === undefined || NOT_ONE_SCALAR.test(value)) return false;

  const words = toWords(name);
  if (words.endsWith('credentials source')) return /^(?:USER_INFO|URL|SASL_INHERIT)$/.test(value);
  if (FILE_WORDS.test(words)) return FILE_PATH.test(value) && !looksGenerated(value) && !BELOW_SECRETS.test(name);
  if (MAP_WORD.test(words)) return false;

  if (QUANTITY_WORDS.test(words) || TOKEN_COUNT_WORDS.test(words)) return QUANTITY.test(value);
  if (SWITCH_WORDS.test(words)) return SWITCH.test(value);
  if (SECRET_NAME_FIELD.test(name)) return !looksGenerated(value);
  if (PASSWORD_WORD.test(words)) return false;
  return PROPERTY_WORDS.test(words) || (WORD_PROPERTY_WORDS.test(words) && WORDS_VALUE.test(value));
}

/** The same for a znode below a secret name. A URL in a map of secrets stays hidden, because it may be one. */
export function isReadableBelowSecret(value: string, name: string): boolean {
  if (isReadableValue(value, name)) return true;
  if (!isExemptName(name) || MAP_WORD.test(toWords(name)) || NOT_ONE_SCALAR.test(value)) return false;

  return !PASSWORD_WORD.test(name.toLowerCase()) || QUANTITY.test(value);
}
