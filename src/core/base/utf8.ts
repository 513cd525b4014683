/**
 * UTF-8 encoding and decoding of names and values. As in Java, a leading byte order mark is an ordinary character.
 * For a user's file, see `text-file.ts`.
 */

import { areBytesEqual } from './bytes.ts';

// The pure layers are compiled without the types of Node and the DOM. Both classes exist in Node and in the renderer.
declare const TextDecoder: new (
  label: string,
  options: { ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };
declare const TextEncoder: new () => {
  encode(text: string): Uint8Array;
  encodeInto(text: string, into: Uint8Array): { written: number };
};

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();

/** Up to this length, as in the scheme and the ID of most ACL entries, a loop is faster than a call of the decoder. */
const MAX_SHORT_TEXT_BYTES = 12;

/** Decodes bytes[start, end) as UTF-8. Malformed sequences become U+FFFD. */
export function decodeUtf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  const short = end - start <= MAX_SHORT_TEXT_BYTES ? decodeAscii(bytes, start, Math.min(end, bytes.length)) : null;
  return short ?? decoder.decode(start === 0 && end === bytes.length ? bytes : bytes.subarray(start, end));
}

/** Returns null if a byte is not ASCII. */
function decodeAscii(bytes: Uint8Array, start: number, end: number): string | null {
  let text = '';
  for (let at = start; at < end; at++) {
    const byte = bytes[at] as number;
    if (byte >= 0x80) return null;
    text += String.fromCharCode(byte);
  }
  return text;
}

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  return encoder.encode(text);
}

/** Like `encodeUtf8`, but writes as much as fits into `bytes`. Returns the number of bytes written. */
export function encodeUtf8Into(text: string, bytes: Uint8Array): number {
  return encoder.encodeInto(text, bytes).written;
}

const NON_ASCII_CHARACTER = /[^\0-\x7f]/;

/** Whether the text has one byte of UTF-8 for each character. */
export const isAsciiText = (text: string): boolean => !NON_ASCII_CHARACTER.test(text);

/** Decodes UTF-8 without replacing any bytes. Returns null if the input is not valid UTF-8. */
export function decodeUtf8Strict(bytes: Uint8Array): string | null {
  const text = decodeUtf8(bytes);
  // A `fatal` decoder would throw for each binary value of a search, which takes longer than this comparison.
  return !text.includes('\ufffd') || areBytesEqual(encodeUtf8(text), bytes) ? text : null;
}

/**
 * Splits text into lines, and copies each line into a new string. Without the copy, V8 would keep the whole text in
 * memory for as long as any line is in use.
 */
export const splitIntoIndependentLines = (text: string): string[] =>
  JSON.parse(JSON.stringify(text.split('\n'))) as string[];
