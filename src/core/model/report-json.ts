/** JSON as commands and the console print it. */

import { formatId } from './zxid.ts';

/** Characters of names that some readers (Node's readline, Python's splitlines) take for the end of a line. */
const SEPARATORS = /[\u2028\u2029]/g;

/** Writes the non-ASCII characters of a JSON text as escapes, which does not change the data. */
export const escapeNonAscii = (json: string): string =>
  json.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** One line without its end; 64-bit ids are hex text. */
export function jsonText(fields: object): string {
  const text = JSON.stringify(fields, (_key, value: unknown) => (typeof value === 'bigint' ? formatId(value) : value));
  return text.replace(SEPARATORS, (each) => `\\u${each.charCodeAt(0).toString(16)}`);
}
