/**
 * Parses znode values defensively. They may have been edited by hand, so no function here throws on unexpected input.
 */

import { HIDDEN, isSecret, withoutSecrets } from '../../../../core/values/secrets.ts';

export type Fields = [name: string, value: string][];
export type Json = Readonly<Record<string, unknown>>;

const FIELDS_MAX = 200;
const DEPTH_MAX = 6;
const CHARACTERS_MAX = 1_000;

const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns undefined if the text is not valid JSON. */
export function parseAny(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns null if the text is not a JSON object. */
export function parseObject(text: string): Json | null {
  const value = parseAny(text);
  return isObject(value) ? value : null;
}

export const asObject = (value: unknown): Json => (isObject(value) ? value : {});
export const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
export const asText = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
export const asTexts = (value: unknown): string[] => asList(value).map(asText);

/** Converts an integer or a string of digits to a number. Returns undefined for any other value. */
export const asNumber = (value: unknown): number | undefined =>
  /^-?\d{1,20}$/.test(asText(value).trim()) ? Number(value) : undefined;

/** Splits a list such as `a, b,c` into trimmed, non-empty items. */
export const commaList = (value: unknown): string[] =>
  asText(value)
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/**
 * Prepares a value for display. It masks the whole value if `name` suggests a secret, and otherwise masks embedded
 * secrets and truncates the text.
 */
export function shown(name: string, value: string): string {
  return isSecret(name) ? HIDDEN : shortened(withoutSecrets(value));
}

export const shortened = (text: string): string =>
  text.length > CHARACTERS_MAX ? `${text.slice(0, CHARACTERS_MAX)}…` : text;

/** Flattens an object into masked name and value pairs. A nested field is named by its dotted path. */
export function fieldsOf(json: Json | undefined, above: readonly string[] = []): Fields {
  return Object.entries(json ?? {})
    .slice(0, FIELDS_MAX)
    .flatMap(([key, value]): Fields => {
      const path = [...above, key];
      const isNested = isObject(value) || asList(value).some((item) => typeof item === 'object');
      if (isNested) return path.length < DEPTH_MAX ? fieldsOf({ ...(value as Json) }, path) : [];
      return [
        [path.join('.'), shown(path.join('/'), Array.isArray(value) ? asTexts(value).join(', ') : asText(value))],
      ];
    })
    .slice(0, FIELDS_MAX);
}
