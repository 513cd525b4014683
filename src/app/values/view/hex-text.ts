/** Formats bytes as hex digits and ASCII characters, and parses pasted hex text. */

import { decodeUtf8Text } from './utf8-text.ts';

export const HEX_ROW_BYTES = 16;

/** The strings `00` to `ff`, precomputed because rows are rendered often. */
const HEX_PAIRS: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Formats a byte as two hex digits. */
export const byteToHex = (byte: number): string => HEX_PAIRS[byte] as string;

/** Returns the ASCII character for a byte, or a middle dot if the byte is not printable. */
export const byteToPrintableAscii = (byte: number): string =>
  byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·';

/** Formats an offset as eight hex digits. */
export const formatHexOffset = (offset: number): string => offset.toString(16).padStart(8, '0');

/** Formats up to `maxBytes` bytes as space-separated hex pairs. */
export function formatHexBytes(bytes: Uint8Array, maxBytes = bytes.length): string {
  const out: string[] = [];
  for (const byte of bytes.subarray(0, maxBytes)) out.push(byteToHex(byte));
  return out.join(' ');
}

/**
 * Parses pasted hex text. Pairs can be separated by whitespace, commas, colons or semicolons, and can have a `0x` or
 * `\x` prefix.
 *
 * @returns Null if the text is not valid hex.
 */
export function parsePastedHex(text: string): Uint8Array | null {
  const digits = text
    .replace(/0x|\\x/gi, ' ')
    .replace(/[\s,:;]+/g, ' ')
    .trim();
  if (digits === '') return null;
  const packed = digits.split(' ').map((part) => (part.length === 1 ? `0${part}` : part));
  if (!packed.every((part) => /^([0-9a-f]{2})+$/i.test(part))) return null;
  return Uint8Array.fromHex(packed.join(''));
}

/**
 * Formats up to `maxBytes` bytes as a hex dump with 16 bytes per line, each line with its offset and ASCII text. The
 * dump is meant for comparing, not for editing.
 *
 * @param from The first offset, which must be at the start of a line.
 */
export function formatHexDump(bytes: Uint8Array, maxBytes: number, from = 0): string {
  const out: string[] = [];
  const end = Math.min(bytes.length, from + maxBytes);
  for (let at = from; at < end; at += HEX_ROW_BYTES) {
    const row = bytes.subarray(at, Math.min(at + HEX_ROW_BYTES, end));
    out.push(
      `${formatHexOffset(at)}  ${formatHexBytes(row).padEnd(HEX_ROW_BYTES * 3)} ${[...row].map(byteToPrintableAscii).join('')}`,
    );
  }
  return out.join('\n');
}

const MAX_RAW_DUMP_BYTES = 16 * 1024;

/** Returns bytes that can be compared as text: the bytes themselves if they are UTF-8, and otherwise a hex dump. */
export const toRawText = (bytes: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> =>
  decodeUtf8Text(bytes) === null
    ? new TextEncoder().encode(
        formatHexDump(bytes, MAX_RAW_DUMP_BYTES) + (bytes.length > MAX_RAW_DUMP_BYTES ? '\n…' : ''),
      )
    : bytes;
