/**
 * Codecs for a value that is a single string or integer in a binary format. Each decodes to text, so the value can be
 * edited and searched like any other text.
 */

import { concatBytes, EMPTY_BYTES, toDataView } from '../base/bytes.ts';
import { GrowableByteWriter, SequentialByteReader, hasMagicBytes } from './byte-streams.ts';
import { encodeUtf8 } from '../base/utf8.ts';
import { decodeUtf8OrThrow, tryDecodePlainText } from './charsets/unicode.ts';
import type { ValueLayerCodec } from './codec.ts';
import { encodeModifiedUtf8, readJavaUtf } from './readers/java-utf.ts';
import { detectTextKind } from './text-kind.ts';
import { ValueError, assertWellFormed } from './value-error.ts';

/** The maximum encoded length of a string with a 2-byte length prefix. */
const MAX_SHORT_STRING_BYTES = 0xffff;
/** The header of an object stream, followed by TC_STRING or TC_LONGSTRING. */
const STRING_HEADER = Uint8Array.fromHex('aced000574');
const LONG_STRING_HEADER = Uint8Array.fromHex('aced00057c');

/** Reads a string that must fill the rest of the input, and returns it as UTF-8. */
function readLastString(input: SequentialByteReader, lengthBytes: number): Uint8Array {
  const text = readJavaUtf(input, lengthBytes);
  // UTF-8 cannot represent a lone surrogate, so an edit would replace it.
  assertWellFormed(input.remaining === 0 && !/\p{Surrogate}/u.test(text));
  return encodeUtf8(text);
}

/** A `String` in Java serialization, as zkclient's default serializer writes it. */
export const javaStringCodec: ValueLayerCodec = {
  label: 'Java String',
  kind: 'scalar',
  isLikely: (bytes) => hasMagicBytes(bytes, STRING_HEADER) || hasMagicBytes(bytes, LONG_STRING_HEADER),
  unwrap(outer) {
    const input = new SequentialByteReader(outer);
    const isLong = input.skipMagic(LONG_STRING_HEADER);
    assertWellFormed(isLong || input.skipMagic(STRING_HEADER));
    return { inner: readLastString(input, isLong ? 8 : 2), wrap: javaStringCodec.wrap };
  },
  wrap(inner) {
    const encoded = encodeModifiedUtf8(decodeUtf8OrThrow(inner));
    const isLong = encoded.length > MAX_SHORT_STRING_BYTES;
    const out = new GrowableByteWriter().put(isLong ? LONG_STRING_HEADER : STRING_HEADER);
    return out
      .writeUintBE(encoded.length, isLong ? 8 : 2)
      .put(encoded)
      .written();
  },
};

const startsWithOwnLength = (bytes: Uint8Array): boolean =>
  bytes.length > 2 && toDataView(bytes).getUint16(0) === bytes.length - 2;

/** Whether four bytes are both a small `int` and a string of two characters. The user must then select the format. */
const isIntOrShortString = (bytes: Uint8Array): boolean =>
  bytes.length === 4 && startsWithOwnLength(bytes) && tryDecodePlainText(bytes.subarray(2)) !== null;

/** One string that was written with `DataOutput.writeUTF`. */
export const javaUtfCodec: ValueLayerCodec = {
  label: 'Java UTF',
  kind: 'scalar',
  isLikely(bytes) {
    if (!startsWithOwnLength(bytes) || bytes.length === 4) return false;
    const whole = tryDecodePlainText(bytes);
    // The length of a long string can look like two characters, and plain text can start with its length by accident.
    return whole === null || (detectTextKind(whole) === 'text' && detectTextKind(whole.slice(2)) !== 'text');
  },
  unwrap: (outer) => ({ inner: readLastString(new SequentialByteReader(outer), 2), wrap: javaUtfCodec.wrap }),
  wrap(inner) {
    const encoded = encodeModifiedUtf8(decodeUtf8OrThrow(inner));
    if (encoded.length > MAX_SHORT_STRING_BYTES) throw new ValueError('tooLong', String(MAX_SHORT_STRING_BYTES));
    return new GrowableByteWriter().writeUintBE(encoded.length, 2).put(encoded).written();
  },
};

interface IntegerLayout {
  readonly bits: 32 | 64;
  readonly header?: Uint8Array;
  readonly isLittleEndian?: boolean;
}

function createIntegerCodec(label: string, layout: IntegerLayout): ValueLayerCodec {
  const { bits, header = EMPTY_BYTES, isLittleEndian = false } = layout;
  const limit = 1n << BigInt(bits - 1);
  const fits = (bytes: Uint8Array): boolean =>
    bytes.length === header.length + bits / 8 && (header.length === 0 || hasMagicBytes(bytes, header));
  function wrap(inner: Uint8Array): Uint8Array {
    const text = decodeUtf8OrThrow(inner).trim();
    const value = /^[+-]?\d{1,30}$/.test(text) ? BigInt(text) : null;
    if (value === null || value < -limit || value >= limit)
      throw new ValueError('notInteger', `${-limit} … ${limit - 1n}`);
    const view = new DataView(new ArrayBuffer(bits / 8));
    if (bits === 32) view.setInt32(0, Number(value), isLittleEndian);
    else view.setBigInt64(0, value, isLittleEndian);
    return concatBytes([header, new Uint8Array(view.buffer)]);
  }
  // Any four or eight bytes are a valid integer, so without a header only the smaller big-endian numbers are detected.
  const isSmall = (bytes: Uint8Array): boolean =>
    !isLittleEndian && (bytes[0] === 0 || (bytes[0] === 0xff && bytes[1] === 0xff)) && !isIntOrShortString(bytes);
  return {
    label,
    kind: 'scalar',
    isLikely: (bytes) => header.length > 0 && fits(bytes),
    scoreLikelihood: (bytes) => (fits(bytes) && isSmall(bytes) ? 0.9 : 0),
    unwrap(outer) {
      assertWellFormed(fits(outer));
      const view = toDataView(outer.subarray(header.length));
      const value = bits === 32 ? view.getInt32(0, isLittleEndian) : view.getBigInt64(0, isLittleEndian);
      return { inner: encodeUtf8(String(value)), wrap };
    },
    wrap,
  };
}

/** Returns what `ObjectOutputStream` writes before the value of a subclass of `java.lang.Number`. */
function createBoxedNumberHeader(className: string, serialVersionUid: string, typeCode: string): Uint8Array {
  const utf = (text: string): Uint8Array => javaUtfCodec.wrap(encodeUtf8(text));
  return concatBytes([
    Uint8Array.fromHex('aced00057372'),
    utf(className),
    Uint8Array.fromHex(`${serialVersionUid}020001`),
    encodeUtf8(typeCode),
    utf('value'),
    Uint8Array.fromHex('7872'),
    utf('java.lang.Number'),
    Uint8Array.fromHex('86ac951d0b94e08b0200007870'),
  ]);
}

/** Big-endian integers, as `ByteBuffer`, `DataOutput` and Curator's counters write them. */
export const intCodec = createIntegerCodec('int', { bits: 32 });
export const longCodec = createIntegerCodec('long', { bits: 64 });
/** Little-endian integers, as C and .NET programs usually write them. */
export const littleEndianIntCodec = createIntegerCodec('int LE', { bits: 32, isLittleEndian: true });
export const littleEndianLongCodec = createIntegerCodec('long LE', { bits: 64, isLittleEndian: true });
/** An `Integer` or a `Long` in Java serialization. */
export const javaIntegerCodec = createIntegerCodec('Java Integer', {
  bits: 32,
  header: createBoxedNumberHeader('java.lang.Integer', '12e2a0a4f7818738', 'I'),
});
export const javaLongCodec = createIntegerCodec('Java Long', {
  bits: 64,
  header: createBoxedNumberHeader('java.lang.Long', '3b8be490cc8f23df', 'J'),
});
