/**
 * A small text file as editors and shells leave it, such as zoo.cfg or myid. In: its bytes. Out: its text, and in what
 * it was written, so that it can be put back likewise.
 *
 * Apache's server reads zoo.cfg as Latin-1 (Properties.load). People write UTF-8, and mean it; what is no UTF-8 is read
 * as Apache's server does. PowerShell's `>` and editors on Windows put a mark in front, or write UTF-16.
 */

import { decodeUtf8, encodeUtf8 } from './text.ts';

export type TextEncoding = 'utf-8' | 'latin-1' | 'utf-16le' | 'utf-16be';

export interface TextFile {
  /** Without a byte order mark. */
  readonly text: string;
  readonly encoding: TextEncoding;
}

const MARK = '\ufeff';
const REPLACEMENT = '\ufffd';
/** Arguments of one call, far below what any engine takes. */
const PIECE = 4096;

/** Reads the bytes of a whole file. */
export function decodeTextFile(bytes: Uint8Array): TextFile {
  const utf16 = utf16Of(bytes);
  if (utf16 !== null) return { text: withoutMark(decodeUtf16(bytes, utf16 === 'utf-16le')), encoding: utf16 };
  const text = withoutMark(decodeUtf8(bytes));
  return text.includes(REPLACEMENT) ? { text: decodeLatin1(bytes), encoding: 'latin-1' } : { text, encoding: 'utf-8' };
}

/** The bytes of a text that was changed. What was UTF-16 becomes UTF-8, which everybody reads. */
export function encodeTextFile({ text, encoding }: TextFile): Uint8Array {
  return encoding === 'latin-1' ? Uint8Array.from(text, (char) => char.charCodeAt(0)) : encodeUtf8(text);
}

/** One character for each byte. */
export function decodeLatin1(bytes: Uint8Array): string {
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; at += PIECE) parts.push(String.fromCharCode(...bytes.subarray(at, at + PIECE)));
  return parts.join('');
}

/** By its mark; without one by the zero that each letter of ASCII has beside it, and that no text has otherwise. */
function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const [first, second] = bytes;
  if (first === undefined || second === undefined) return null;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : null;
}

function decodeUtf16(bytes: Uint8Array, littleEndian: boolean): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const units: string[] = [];
  for (let at = 0; at + 1 < bytes.length; at += 2) units.push(String.fromCharCode(view.getUint16(at, littleEndian)));
  return units.join('');
}

const withoutMark = (text: string): string => (text.startsWith(MARK) ? text.slice(1) : text);
