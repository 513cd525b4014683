/** Decodes the bytes of a line. This is the slow path, which only the lines that matter take. */

import { isPlausibleLatin1 } from '#core/base/latin1.ts';
import { decodeUtf8, decodeUtf8Strict } from '#core/base/utf8.ts';
import { tryDecodeText } from '#core/values/charsets/unicode.ts';
import { parseLayout, type ParsedLine } from './layouts.ts';
import { getPrefixTime, type LineShape } from './line-shape.ts';
import type { StreamClock } from './stream-clock.ts';
import { parseTimestamp } from './timestamps.ts';

/** Copies a string. V8 would otherwise keep the whole block in memory for as long as a slice of it is in use. */
export const copyText = (text: string): string => ` ${text}`.slice(1);

/** Converts one character per byte to text. The encoding is detected for each line, because logs can mix them. */
export function decodeLineBytes(latin1: string): string {
  if (!/[\x80-\xff]/.test(latin1)) return copyText(latin1);
  const bytes = new Uint8Array(latin1.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = latin1.charCodeAt(at);
  return (
    decodeUtf8Strict(bytes) ??
    (isPlausibleLatin1(latin1) ? copyText(latin1) : (tryDecodeText('gbk', bytes) ?? decodeUtf8(bytes)))
  );
}

/** Decodes a line of a stack trace. */
export function decodeTraceLine(body: string): string {
  const text = decodeLineBytes(body).trimEnd();
  return text.startsWith('at ') ? `\t${text}` : text;
}

/** Decodes the first line of a record. */
export function decodeFirstLine(
  body: string,
  prefix: LineShape['prefix'],
  clock: StreamClock,
): { readonly parsed: ParsedLine; readonly time: number | null } {
  let decoded = decodeLineBytes(body).trimEnd();
  // The quotation mark that opened a pasted line is in the prefix.
  if (/["'`]$/.test(decoded) && prefix?.[0].endsWith(decoded.slice(-1)) === true)
    decoded = decoded.replace(/.`?`?$/, '');
  const time = getPrefixTime(prefix);
  const parsed = parseLayout(decoded);
  return { parsed, time: clock.resolve(parsed.timestamp, time === undefined ? null : parseTimestamp(time)) };
}
