/**
 * UTF-8 encoding and decoding. As in Java, invalid input is decoded as U+FFFD and is never rejected.
 *
 * The JavaScript implementation works on every platform. A host may install a native codec, which is faster for long
 * text and must produce the same results.
 */

import { areBytesEqual } from './bytes.ts';

export interface Utf8Codec {
  /** Decodes the range bytes[start, end). */
  decode(bytes: Uint8Array, start: number, end: number): string;
  encode(text: string): Uint8Array;
}

const REPLACEMENT = 0xfffd;
/**
 * The maximum length of text that is converted in JavaScript. Up to this length, a plain loop is faster than the native
 * codec.
 */
const MAX_SHORT_TEXT_BYTES = 48;

let nativeCodec: Utf8Codec | null = null;

/** Installs a native codec, which is then used for long text. */
export function setNativeUtf8Codec(codec: Utf8Codec | null): void {
  nativeCodec = codec;
}

/** Decodes bytes[start, end) as UTF-8. Malformed sequences become U+FFFD. */
export function decodeUtf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  if (end - start <= MAX_SHORT_TEXT_BYTES) {
    const ascii = decodeShortAscii(bytes, start, end);
    if (ascii !== null) return ascii;
  }
  return nativeCodec === null ? decodeSlow(bytes, start, end) : nativeCodec.decode(bytes, start, end);
}

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  if (nativeCodec !== null && text.length > MAX_SHORT_TEXT_BYTES) return nativeCodec.encode(text);
  return encodeSlow(text);
}

/** Reusable arrays of code units, one for each possible length of a short string. */
const CODE_UNIT_BUFFERS = Array.from({ length: MAX_SHORT_TEXT_BYTES + 1 }, (_, length) =>
  Array.from({ length }, () => 0),
);

/**
 * Decodes a short ASCII string, or returns null if a byte is not ASCII. The string is built in a single call, because
 * appending characters one by one would allocate an object for each.
 */
function decodeShortAscii(bytes: Uint8Array, start: number, end: number): string | null {
  const units = CODE_UNIT_BUFFERS[Math.max(0, end - start)] as number[];
  for (let i = 0; i < units.length; i++) {
    const byte = bytes[start + i] as number;
    if (byte >= 0x80) return null;
    units[i] = byte;
  }
  return String.fromCharCode(...units);
}

function decodeSlow(bytes: Uint8Array, start: number, end: number): string {
  let out = '';
  let i = start;
  while (i < end) {
    const lead = bytes[i] as number;
    if (lead < 0x80) {
      out += String.fromCharCode(lead);
      i++;
      continue;
    }
    const [point, length] = decodeCodePoint(bytes, i, end);
    out += String.fromCodePoint(point);
    i += length;
  }
  return out;
}

/**
 * Decodes one sequence of two to four bytes, and returns the code point and the sequence length. For a malformed
 * sequence, it returns U+FFFD and the length of the valid prefix.
 */
function decodeCodePoint(bytes: Uint8Array, at: number, end: number): [number, number] {
  const lead = bytes[at] as number;
  let continuationBytes: number;
  let point: number;
  let low = 0x80;
  let high = 0xbf;
  if (lead >= 0xc2 && lead <= 0xdf) {
    continuationBytes = 1;
    point = lead & 0x1f;
  } else if (lead >= 0xe0 && lead <= 0xef) {
    continuationBytes = 2;
    point = lead & 0x0f;
    if (lead === 0xe0) low = 0xa0;
    if (lead === 0xed) high = 0x9f;
  } else if (lead >= 0xf0 && lead <= 0xf4) {
    continuationBytes = 3;
    point = lead & 0x07;
    if (lead === 0xf0) low = 0x90;
    if (lead === 0xf4) high = 0x8f;
  } else {
    return [REPLACEMENT, 1];
  }
  for (let n = 1; n <= continuationBytes; n++) {
    const byte = at + n < end ? (bytes[at + n] as number) : -1;
    if (byte < low || byte > high) return [REPLACEMENT, n];
    low = 0x80;
    high = 0xbf;
    point = (point << 6) | (byte & 0x3f);
  }
  return [point, continuationBytes + 1];
}

function encodeSlow(text: string): Uint8Array {
  const out = new Uint8Array(text.length * 3);
  let at = 0;
  for (let i = 0; i < text.length; i++) {
    let point = text.charCodeAt(i);
    if (point < 0x80) {
      out[at++] = point;
      continue;
    }
    if (point >= 0xd800 && point <= 0xdfff) {
      const next = point <= 0xdbff && i + 1 < text.length ? text.charCodeAt(i + 1) : 0;
      if (next >= 0xdc00 && next <= 0xdfff) {
        point = 0x10000 + ((point - 0xd800) << 10) + (next - 0xdc00);
        i++;
      } else {
        point = REPLACEMENT;
      }
    }
    if (point < 0x800) {
      out[at++] = 0xc0 | (point >> 6);
    } else {
      if (point < 0x10000) {
        out[at++] = 0xe0 | (point >> 12);
      } else {
        out[at++] = 0xf0 | (point >> 18);
        out[at++] = 0x80 | ((point >> 12) & 0x3f);
      }
      out[at++] = 0x80 | ((point >> 6) & 0x3f);
    }
    out[at++] = 0x80 | (point & 0x3f);
  }
  return out.slice(0, at);
}

/** Decodes UTF-8 without replacing any bytes. Returns null if the input is not valid UTF-8. */
export function decodeUtf8Strict(bytes: Uint8Array): string | null {
  const text = decodeUtf8(bytes);
  // If the result contains no replacement character, the input was valid and re-encoding it is unnecessary.
  return !text.includes('\ufffd') || areBytesEqual(encodeUtf8(text), bytes) ? text : null;
}

/**
 * Splits text into lines, and copies each line into a new string. Without the copy, V8 would keep the whole text in
 * memory for as long as any line is in use.
 */
export const splitIntoIndependentLines = (text: string): string[] =>
  JSON.parse(JSON.stringify(text.split('\n'))) as string[];
