/**
 * The one detector of a znode's secrets, for masks, redaction, patches and the access report. A caller may hide more,
 * but never less. Whatever is unknown counts towards a secret.
 */

import { isSecretArgument } from './inline-secrets.ts';
import { isIdentifierKey, readKeyName } from './key-identifiers.ts';
import { findLoginStart, mayNameLogin, suggestsLogin } from './logins.ts';
import { findMaskedSpans, isMaskedName } from './masks.ts';
import { findPathSecret, isProductSecret, LIST_ITEM_VALUE, toSettingName } from './path-secrets.ts';
import { isNeverSecret, isReadableBelowSecret, isReadableValue } from './readable-settings.ts';
import { isOrdinaryFileName, isSecretName, SECRET_NAME_HINT } from './secret-names.ts';
import { replaceSpans, SECRET_MASK } from './secrets.ts';

/** What is beside a znode, where each setting is a znode. `a[0].name` and `a[0].value` count as siblings too. */
export interface ZnodeSiblings {
  /** The values of the siblings `name` and `key`. Those for which `mayNameSecret` is false may be omitted. */
  readonly names: readonly string[];
  readonly has: (name: string) => boolean;
  /** The values of the items before a list's item, which may be the arguments of a command. */
  readonly earlierItems?: readonly string[];
  /** Whether the znode is below a `data` or `stringData` whose sibling `kind` is Kubernetes's `Secret`. */
  readonly isSecretData?: boolean;
}

const UNKNOWN_SIBLINGS: ZnodeSiblings = { names: [], has: () => false };
/** For a caller that goes only by a znode's own path, and presumes nothing about its siblings. */
export const ORDINARY_SIBLINGS: ZnodeSiblings = { names: [], has: () => true };

const VALUE_FIELD = /[./]value$/i;

/** Whether the value of a znode `name` or `key` may make its sibling `value` a secret. */
export const mayNameSecret = (name: string): boolean => isSecretName(name) || mayNameLogin(name);

/** Returns the names of a path, from the outermost one that suggests a secret. It is empty if none does. */
function listSecretNames(path: string): string[] {
  if (!SECRET_NAME_HINT.test(path)) return [];

  const names = path.split('/');
  // The name of a list, such as `api-key[0]`, does not end at its index.
  const isSecret = (name: string): boolean => isMaskedName(name) || isMaskedName(name.replace(/(?:\[\d+\])+$/, ''));
  const first = names.findIndex((name) => isSecret(name) && !isOrdinaryFileName(name));
  return first === -1 ? [] : names.slice(first);
}

function isSecretByName(path: string, text: string | undefined, siblings: ZnodeSiblings): boolean {
  const names = listSecretNames(path);
  if (names.length === 0 || text === undefined) return names.length > 0;

  const value = text.trim();
  const name = names.join('.');
  const isOnlyKey = names.length === 1 && !isSecretName(name.replace(/key$/, '')) && !value.includes('\n');
  const context = isOnlyKey ? readKeyName(path, siblings.has) : null;
  return !(context !== null && isIdentifierKey(value, context)) && !isReadableBelowSecret(value, name);
}

/** Of the znodes named `value`, only a list item's is presumed to have a `name` that is unknown. */
function isSecretBySibling(path: string, text: string | undefined, siblings: ZnodeSiblings): boolean {
  if (siblings.isSecretData) return true;
  if (text !== undefined && siblings.earlierItems?.length) return isSecretArgument(siblings.earlierItems, text.trim());
  if (!VALUE_FIELD.test(path)) return false;
  if (!siblings.has('name') && !siblings.has('key') && LIST_ITEM_VALUE.test(path)) return true;
  if (text === undefined) return siblings.names.some(mayNameSecret);

  const value = text.trim();
  const isSecret = (name: string): boolean => isMaskedName(name) && !isReadableValue(value, name);
  return siblings.names.some((name) => isSecret(name) || findLoginStart(name, value) !== null);
}

/**
 * Whether the whole value of a znode is a secret. If not, `findMaskedSpans` finds the secrets within it.
 *
 * @param path The absolute path.
 * @param text The decoded value, or undefined if it is unknown or binary.
 */
export function isSecretValue(path: string, text?: string, siblings = UNKNOWN_SIBLINGS): boolean {
  if (text === undefined)
    return isSecretPath(path, siblings) || isProductSecret(path, undefined) || suggestsLogin(toSettingName(path));

  const byPath = findPathSecret(text, path);
  const isWhole = byPath !== null && byPath.end - byPath.start === text.trim().length;
  const isSecret = isWhole || isSecretByName(path, text, siblings) || isSecretBySibling(path, text, siblings);
  return isSecret && text.trim() !== '' && !isNeverSecret(text);
}

/**
 * The part of `isSecretValue` that a view needs before it has the value. It must then pass the value and the path to
 * `findMaskedSpans`, which covers the rest, such as the login in a znode named `digest`.
 */
export const isSecretPath = (path: string, siblings = UNKNOWN_SIBLINGS): boolean =>
  isProductSecret(path, '') ||
  isSecretByName(path, undefined, siblings) ||
  isSecretBySibling(path, undefined, siblings);

/** Masks the secrets in the value of the znode at `path`. The lines keep their positions, also within a secret. */
export function maskSecretsInLines(path: string, lines: readonly string[]): string[] {
  const text = lines.join('\n');
  if (isSecretValue(path, text)) return lines.map(() => SECRET_MASK);

  const maskEachLine = (secret: string): string => secret.replace(/[^\n]+/g, SECRET_MASK);
  return replaceSpans(text, findMaskedSpans(text, path), maskEachLine).split('\n');
}
