/** One object as one line of JSON: 64-bit ids as hex text, as in every report of the command line. */

import { jsonText } from '../../core/model/report-json.ts';

export function jsonLine(fields: Readonly<Record<string, unknown>>): string {
  return `${jsonText(fields)}\n`;
}
