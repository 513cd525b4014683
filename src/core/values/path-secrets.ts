/** Finds the secrets that a znode's path shows together with its value, where the path alone does not. */

import { ADDRESS_NAME, findMatches, LOGIN_IN_ADDRESSES } from './inline-secrets.ts';
import { locateLogin } from './login-secrets.ts';
import { LOGIN_NAME_HINT } from './logins.ts';
import { CONFIGURATION_EXTENSION, isSecretName } from './secret-names.ts';
import { trimSpan, type SecretSpan } from './secret-spans.ts';

/** Matches the znodes of Solr, Kafka, HBase and YARN that the built-in lenses mark as secrets, below any root. */
const PRODUCT_PATH =
  /\/security\.json$|\/(?:delegation_token|tokenauth|rmstore\/ZKRMStateRoot\/(?:[^/]*SecretManagerRoot|ProxyCARoot|RMAppRoot))(?:\/|$)/;
/** These two are also ordinary paths of Spring Cloud, for an application named `users` or `brokers`. */
const KAFKA_PATH = /\/config\/(?:users\/|brokers\/[^/]+$)/;
const KAFKA_SHAPE = /"config"\s*:|SCRAM-|stored_key=/;
/** Matches `env[0]/value`, `env[0].value` and `env/0/value`, whose sibling `name` may be that of a secret. */
export const LIST_ITEM_VALUE = /(?:\[\d+\]|[./]\d{1,3})[./]value$/i;
/** Matches a text with at least one setting, in any syntax. */
const HAS_SETTING = /^\s*[<{]|^[ \t-]*["']?[\p{L}\w.[\]/-]+["']? *(?:=(?!=|\s*$)|:(?:\s|$))/mu;
const ADDRESS_PATH = new RegExp(`${ADDRESS_NAME.source}$`, 'i');

function isDamagedJson(text: string): boolean {
  if (!/^\s*\{/.test(text)) return false;

  try {
    JSON.parse(text);
    return false;
  } catch {
    return true;
  }
}

/** @param text It is undefined if the value is unknown or binary, and may then be a secret. */
export function isProductSecret(path: string, text: string | undefined): boolean {
  if (PRODUCT_PATH.test(path)) return true;
  return KAFKA_PATH.test(path) && (text === undefined || KAFKA_SHAPE.test(text) || isDamagedJson(text));
}

/** Spring names a property after its znode's path. A few levels are enough to recognise it. */
export const toSettingName = (path: string): string => path.split('/').slice(-4).join('.');

/** Returns the passwords in the value of a znode such as `rabbitmq/addresses`. */
export const findAddressPasswords = (text: string, path: string): SecretSpan[] =>
  text.includes('@') && ADDRESS_PATH.test(path) ? findMatches(text, LOGIN_IN_ADDRESSES) : [];

/** Returns the secret in the value of a znode such as `zk/digest` or `config/users/ann`, or null. */
export function findPathSecret(text: string, path: string): SecretSpan | null {
  const whole = trimSpan(text, 0, text.length);
  if (isProductSecret(path, text)) return whole;

  // A file such as `satoken.yml` is judged by its settings, if it has any.
  if (CONFIGURATION_EXTENSION.test(path))
    return isSecretName(path.slice(path.lastIndexOf('/') + 1)) && !HAS_SETTING.test(text) ? whole : null;

  if (!LOGIN_NAME_HINT.test(path)) return null;
  const isDocument = text.slice(whole.start, whole.end).includes('\n') && HAS_SETTING.test(text);
  return isDocument ? null : locateLogin(text, toSettingName(path), whole);
}
