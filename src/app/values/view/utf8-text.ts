/**
 * Converts znode data to editable text and back without changing any byte that was not edited. The byte order mark,
 * which an editor would drop, is stored separately. Encoding a decoded text always gives exactly the original bytes.
 */

import { decodeUtf8Strict, encodeUtf8 } from '#core/base/utf8.ts';

export type LineEnding = 'none' | 'lf' | 'crlf' | 'cr' | 'mixed';

export interface DecodedText {
  /** The text without the byte order mark. Line endings are unchanged. */
  readonly text: string;
  /** Whether the bytes start with the UTF-8 byte order mark (EF BB BF). */
  readonly bom: boolean;
  readonly lineEnding: LineEnding;
}

const BYTE_ORDER_MARK = '\ufeff';
const LF = 10;
const CR = 13;

/**
 * Decodes bytes as UTF-8.
 *
 * @returns Null for invalid UTF-8. Such bytes are never shown as text, because saving would corrupt them.
 */
export function decodeUtf8Text(bytes: Uint8Array): DecodedText | null {
  const whole = decodeUtf8Strict(bytes);
  if (whole === null) return null;
  const bom = whole.startsWith(BYTE_ORDER_MARK);
  const text = bom ? whole.slice(1) : whole;
  return { text, bom, lineEnding: detectLineEnding(text) };
}

/** Encodes text as UTF-8, with a byte order mark if `bom` is true. */
export function encodeUtf8Text(text: string, bom: boolean): Uint8Array {
  return encodeUtf8(bom ? BYTE_ORDER_MARK + text : text);
}

/** Returns the line ending that a text uses, or `mixed` if it uses more than one. */
export function detectLineEnding(text: string): LineEnding {
  let seen: LineEnding = 'none';
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit !== LF && unit !== CR) continue;
    const crlf = unit === CR && text.charCodeAt(at + 1) === LF;
    const ending: LineEnding = crlf ? 'crlf' : unit === CR ? 'cr' : 'lf';
    if (seen !== 'none' && seen !== ending) return 'mixed';
    seen = ending;
    if (crlf) at++;
  }
  return seen;
}

/**
 * Returns whether the editor can preserve this kind of line ending. The editor uses either \n or \r\n for the whole
 * text, so it would change mixed endings or a lone \r.
 */
export function isEditableLineEnding(ending: LineEnding): boolean {
  return ending !== 'mixed' && ending !== 'cr';
}

/** Converts every line ending in a text to `ending`. */
export function convertLineEndings(text: string, ending: 'lf' | 'crlf'): string {
  const lf = text.replace(/\r\n?/g, '\n');
  return ending === 'lf' ? lf : lf.replace(/\n/g, '\r\n');
}

/** Returns the length of the longest line, in UTF-16 code units, and the number of lines. */
export function measureLineCountAndMaxLength(text: string): { readonly longest: number; readonly lines: number } {
  let longest = 0;
  let lines = 1;
  let start = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit !== LF && unit !== CR) continue;
    longest = Math.max(longest, at - start);
    if (unit === CR && text.charCodeAt(at + 1) === LF) at++;
    start = at + 1;
    lines++;
  }
  return { longest: Math.max(longest, text.length - start), lines };
}
