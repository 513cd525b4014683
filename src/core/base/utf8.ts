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
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();

/** Decodes bytes[start, end) as UTF-8. Malformed sequences become U+FFFD. */
export function decodeUtf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  return decoder.decode(start === 0 && end === bytes.length ? bytes : bytes.subarray(start, end));
}

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  return encoder.encode(text);
}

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
