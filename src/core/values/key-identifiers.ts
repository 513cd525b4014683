/** Decides whether a setting named `key` holds an identifier. Only its context can show that, and never its value. */

import { isSecretName, looksGenerated, toWords } from './secret-names.ts';

/** Where a setting is, in any layout. */
export interface KeyContext {
  /** The name of the enclosing map, or of the list if the map is an item. It is empty if unknown. */
  readonly parent: string;
  readonly isListItem: boolean;
  readonly hasSibling: (name: string) => boolean;
}

/** The items of such a list usually have a real key. */
const KEY_HOLDERS =
  /user|client|consumer|account|tenant|partner|merchant|\bapps?\b|application|\bapis?\b|provider|server|host|peer|endpoint|auth|login|access|cert|tls|ssl|ssh|sign|crypt|cipher|jw[kt]|hook|licen|key|secur/;
/** Below these, a key is real even beside a `value`. Both the key and the value of Nacos's `server.identity` are. */
const CRYPTOGRAPHY = /crypt|cipher|\b(?:aes|des|rsa|sm[24]|hmac|jw[kt]|sign|signing|signature|tls|ssl)\b|identity$/;
/** A list item's key is a name only if it reads like one. `k8s` is the one common word with a digit. */
const NAME_OF_WORDS = /^(?:[\p{L}_./:{}$*-]|k8s){1,200}$/u;

const isDubboRule = ({ hasSibling }: KeyContext): boolean =>
  hasSibling('configVersion') ||
  (['conditions', 'tags', 'configs'].some(hasSibling) && ['force', 'runtime'].some(hasSibling)) ||
  (['conditions', 'configs'].some(hasSibling) && hasSibling('scope'));

export function isIdentifierKey(value: string, context: KeyContext): boolean {
  const { parent, isListItem, hasSibling } = context;
  // Kubernetes names the entry of a Secret or a ConfigMap in this way.
  if (parent.endsWith('KeyRef')) return true;
  if (looksGenerated(value) || hasSibling('secret')) return false;
  if (isSecretName(parent) || CRYPTOGRAPHY.test(toWords(parent))) return false;
  if (hasSibling('value') || hasSibling('values') || isDubboRule(context)) return true;

  return isListItem && parent !== '' && !KEY_HOLDERS.test(toWords(parent)) && NAME_OF_WORDS.test(value);
}

/** Captures the parent in `a.b[0].key` or `a/b/0/key`, and the index if it has one. */
const PARENT_IN_NAME = /^(.*?)(\[\d+\]|[./]\d+)?[./]key$/s;

/** Returns the context of a setting whose full name ends in `key`, or null for any other name. */
export function readKeyName(name: string, hasSibling: (name: string) => boolean): KeyContext | null {
  const [, parent, index] = PARENT_IN_NAME.exec(name) ?? [];
  if (parent === undefined) return null;

  return { parent: parent.slice(parent.lastIndexOf('/') + 1), isListItem: index !== undefined, hasSibling };
}
