/** Reads values that people may have edited by hand: whatever stands there, nothing throws. */

import { HIDDEN, isSecret, withoutSecrets } from '../../../../core/values/secrets.ts';

export type Fields = [name: string, value: string][];
export type Json = Readonly<Record<string, unknown>>;

const FIELDS_MAX = 200;
const DEPTH_MAX = 6;
const CHARACTERS_MAX = 1_000;

const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Undefined for what is no JSON. */
export function parseAny(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Null for what is no JSON object. */
export function parseObject(text: string): Json | null {
  const value = parseAny(text);
  return isObject(value) ? value : null;
}

/** Each of these gives an empty one for a value of another type. */
export const asObject = (value: unknown): Json => (isObject(value) ? value : {});
export const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
export const asText = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
export const asTexts = (value: unknown): string[] => asList(value).map(asText);

/** A whole number, also one written as text. */
export const asNumber = (value: unknown): number | undefined =>
  /^-?\d{1,20}$/.test(asText(value).trim()) ? Number(value) : undefined;

/** The items of `a, b,c`. */
export const commaList = (value: unknown): string[] =>
  asText(value)
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/** A value fit to be shown: masked where its name or a part of it says so, and not endless. */
export function shown(name: string, value: string): string {
  return isSecret(name) ? HIDDEN : shortened(withoutSecrets(value));
}

/** The beginning of a long text. */
export const shortened = (text: string): string =>
  text.length > CHARACTERS_MAX ? `${text.slice(0, CHARACTERS_MAX)}…` : text;

/** The fields of an object as they are shown, nested ones by their path. */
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
