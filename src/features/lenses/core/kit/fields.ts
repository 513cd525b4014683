/**
 * Parses znode values defensively. They may have been edited by hand, so no function here throws on unexpected input.
 */

import { truncateText } from '#core/base/slice-text.ts';
import { SECRET_MASK, isSecretName, maskSecretsInText } from '#core/values/secrets.ts';

export type DisplayFieldPairs = [name: string, value: string][];
export type UntypedJsonObject = Readonly<Record<string, unknown>>;

const MAX_FIELDS = 200;
const MAX_DEPTH = 6;
const MAX_CHARACTERS = 1_000;

const isObject = (value: unknown): value is UntypedJsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Parses JSON without throwing. Returns undefined if the text is not valid JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Parses a JSON object without throwing. Returns null if the text is anything else. */
export function tryParseJsonObject(text: string): UntypedJsonObject | null {
  const value = tryParseJson(text);
  return isObject(value) ? value : null;
}

export const asObjectOrEmpty = (value: unknown): UntypedJsonObject => (isObject(value) ? value : {});
export const asArrayOrEmpty = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
export const asStringOrEmpty = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
export const asStringArray = (value: unknown): string[] => asArrayOrEmpty(value).map(asStringOrEmpty);

/** Converts an integer or a string of digits to a number. Returns undefined for any other value. */
export const asInteger = (value: unknown): number | undefined =>
  /^-?\d{1,20}$/.test(asStringOrEmpty(value).trim()) ? Number(value) : undefined;

/** Splits a list such as `a, b,c` into trimmed, non-empty items. */
export const splitCommaList = (value: unknown): string[] =>
  asStringOrEmpty(value)
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/**
 * Prepares a value for display. If `name` suggests a secret, the whole value is masked. Otherwise any secrets inside
 * the text are masked, and long text is truncated.
 */
export function maskAndTruncateValue(name: string, value: string): string {
  return isSecretName(name) ? SECRET_MASK : truncateForDisplay(maskSecretsInText(value, name));
}

export const truncateForDisplay = (text: string): string => truncateText(text, MAX_CHARACTERS);

/** Flattens an object into masked name and value pairs. A nested field is named by its dotted path. */
export function flattenToDisplayFields(
  json: UntypedJsonObject | undefined,
  parentKeys: readonly string[] = [],
): DisplayFieldPairs {
  return Object.entries(json ?? {})
    .slice(0, MAX_FIELDS)
    .flatMap(([key, value]): DisplayFieldPairs => {
      const path = [...parentKeys, key];
      const isNested = isObject(value) || asArrayOrEmpty(value).some((item) => typeof item === 'object');
      if (isNested)
        return path.length < MAX_DEPTH ? flattenToDisplayFields({ ...(value as UntypedJsonObject) }, path) : [];
      return [
        [
          path.join('.'),
          maskAndTruncateValue(
            path.join('/'),
            Array.isArray(value) ? asStringArray(value).join(', ') : asStringOrEmpty(value),
          ),
        ],
      ];
    })
    .slice(0, MAX_FIELDS);
}
