/** One object as one line of JSON: 64-bit ids as hex text, as in every report of the command line. */

import { formatId } from '../../../model/zxid.ts';

/** Characters of names that some readers (Node's readline, Python's splitlines) take for the end of a line. */
const SEPARATORS = /[\u2028\u2029]/g;

export function jsonLine(fields: Readonly<Record<string, unknown>>): string {
  const text = JSON.stringify(fields, (_key, value: unknown) => (typeof value === 'bigint' ? formatId(value) : value));
  return `${text.replace(SEPARATORS, (each) => `\\u${each.charCodeAt(0).toString(16)}`)}\n`;
}
