/** Formats the JSON output of the CLI and the console. */

import { formatHexId } from './zxid.ts';

/**
 * Matches U+2028 and U+2029. Znode names may contain them, but Node's readline and Python's splitlines treat them as
 * line breaks.
 */
const UNICODE_LINE_SEPARATORS = /[\u2028\u2029]/g;

/** Writes the non-ASCII characters of a JSON text as escapes, which does not change the data. */
export const escapeNonAscii = (json: string): string =>
  json.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Returns single-line JSON without a trailing newline. 64-bit ids are written as hex strings. */
export function formatJsonLine(fields: object): string {
  const text = JSON.stringify(fields, (_key, value: unknown) =>
    typeof value === 'bigint' ? formatHexId(value) : value,
  );
  return text.replace(UNICODE_LINE_SEPARATORS, (each) => `\\u${each.charCodeAt(0).toString(16)}`);
}
