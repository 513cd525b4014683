/**
 * Decodes and encodes the strings of `DataOutput.writeUTF`: a 2-byte length, followed by one to three bytes per UTF-16 code
 * unit ("modified UTF-8").
 */

import { fromCodeUnits } from '../../base/latin1.ts';
import { GrowableByteWriter, SequentialByteReader } from '../byte-streams.ts';
import { hasControlCharacters } from '../charsets/unicode.ts';
import { returnNullOnValueError, assertWellFormed } from '../value-error.ts';
import type { BinaryFormatReader } from './reader.ts';

/**
 * Reads one string.
 *
 * @param lengthBytes The size of the length prefix, which is 8 for the long strings of object streams.
 * @throws ValueError if the string is malformed.
 */
export function readJavaUtf(from: SequentialByteReader, lengthBytes = 2): string {
  const input = new SequentialByteReader(from.take(from.readUintBE(lengthBytes)));
  const readContinuationBits = (): number => {
    const byte = input.byte();
    assertWellFormed(byte >> 6 === 2);
    return byte & 0x3f;
  };
  const units = new Uint16Array(input.remaining);
  let length = 0;
  while (input.remaining > 0) {
    const lead = input.byte();
    assertWellFormed(lead < 0x80 || (lead >= 0xc0 && lead < 0xf0));
    if (lead < 0x80) units[length++] = lead;
    else if (lead < 0xe0) units[length++] = ((lead & 0x1f) << 6) | readContinuationBits();
    else units[length++] = ((lead & 0x0f) << 12) | (readContinuationBits() << 6) | readContinuationBits();
  }
  return fromCodeUnits(units.subarray(0, length));
}

/** Encodes a string as modified UTF-8, without a length prefix. */
export function encodeModifiedUtf8(text: string): Uint8Array {
  const out = new GrowableByteWriter();
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit > 0 && unit < 0x80) out.byte(unit);
    else if (unit < 0x800) out.byte(0xc0 | (unit >> 6)).byte(0x80 | (unit & 0x3f));
    else
      out
        .byte(0xe0 | (unit >> 12))
        .byte(0x80 | ((unit >> 6) & 0x3f))
        .byte(0x80 | (unit & 0x3f));
  }
  return out.written();
}

/** Returns the string at an offset and the offset after it. Returns null if there is no valid string. */
export function tryReadJavaUtfAt(bytes: Uint8Array, at = 0): { readonly text: string; readonly end: number } | null {
  const input = new SequentialByteReader(bytes, at);
  return returnNullOnValueError(() => ({ text: readJavaUtf(input), end: input.at }));
}

/** Decodes znode data that consists of one or more strings, each written with Java's `DataOutput.writeUTF`. */
export const javaUtfReader: BinaryFormatReader = {
  label: 'Java UTF list',
  mayBe(bytes) {
    const first = tryReadJavaUtfAt(bytes)?.text ?? '';
    return first !== '' && !hasControlCharacters(first);
  },
  read(bytes) {
    const input = new SequentialByteReader(bytes);
    const texts: [string, ...string[]] = [readJavaUtf(input)];
    while (input.remaining > 0) texts.push(readJavaUtf(input));
    return texts.length === 1 ? texts[0] : texts;
  },
};
