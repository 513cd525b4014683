/**
 * Decodes MessagePack. It preserves the type and order of map keys, which libraries that convert maps to objects would
 * lose.
 */

import { SequentialByteReader } from '../byte-streams.ts';
import { decodeUtf8Strict } from '../../base/utf8.ts';
import { assertWellFormed } from '../value-error.ts';
import {
  MAX_DECODE_DEPTH,
  pairUpKeysAndValues,
  toShortestFloat32,
  type DecodedBinaryValue,
  type BinaryFormatReader,
} from './reader.ts';

const TIMESTAMP = -1;

const unsigned = (bytes: Uint8Array): bigint => bytes.reduce((value, byte) => (value << 8n) | BigInt(byte), 0n);
const signed = (bytes: Uint8Array): bigint => BigInt.asIntN(8 * bytes.length, unsigned(bytes));
/**
 * Decodes a string, or returns its bytes if they are not UTF-8. Older encoders use the string type for binary data too.
 */
const decodeStringOrBytes = (bytes: Uint8Array): DecodedBinaryValue => decodeUtf8Strict(bytes) ?? bytes;

function readItems(input: SequentialByteReader, count: number, depth: number): DecodedBinaryValue[] {
  assertWellFormed(depth < MAX_DECODE_DEPTH);
  const items: DecodedBinaryValue[] = [];
  while (items.length < count) items.push(readItem(input, depth + 1));
  return items;
}

function readExtension(input: SequentialByteReader, length: number): DecodedBinaryValue {
  const type = input.view(1).getInt8(0);
  const data = input.take(length);
  if (type !== TIMESTAMP || ![4, 8, 12].includes(length))
    return new Map<string, DecodedBinaryValue>([
      ['@extension', type],
      ['data', data],
    ]);
  const all = unsigned(data);
  const [seconds, nanoseconds] =
    length === 12 ? [BigInt.asIntN(64, all), all >> 64n] : [BigInt.asUintN(34, all), all >> 34n];
  return new Map([
    ['@timestamp', seconds],
    ['nanoseconds', nanoseconds],
  ]);
}

/** Dispatches on the range of the first byte, in the order of the table in the specification. */
function readItem(input: SequentialByteReader, depth: number): DecodedBinaryValue {
  const tag = input.byte();
  assertWellFormed(tag !== 0xc1);

  if (tag <= 0x7f) return tag;
  if (tag <= 0x8f) return pairUpKeysAndValues(readItems(input, 2 * (tag - 0x80), depth));
  if (tag <= 0x9f) return readItems(input, tag - 0x90, depth);
  if (tag <= 0xbf) return decodeStringOrBytes(input.take(tag - 0xa0));

  if (tag <= 0xc3) return tag === 0xc0 ? null : tag === 0xc3;
  if (tag <= 0xc6) return input.take(input.readUintBE(1 << (tag - 0xc4)));
  if (tag <= 0xc9) return readExtension(input, input.readUintBE(1 << (tag - 0xc7)));
  if (tag <= 0xcb) return tag === 0xca ? toShortestFloat32(input.view(4).getFloat32(0)) : input.view(8).getFloat64(0);
  if (tag <= 0xcf) return unsigned(input.take(1 << (tag - 0xcc)));
  if (tag <= 0xd3) return signed(input.take(1 << (tag - 0xd0)));
  if (tag <= 0xd8) return readExtension(input, 1 << (tag - 0xd4));
  if (tag <= 0xdb) return decodeStringOrBytes(input.take(input.readUintBE(1 << (tag - 0xd9))));
  if (tag <= 0xdd) return readItems(input, input.readUintBE(2 << (tag - 0xdc)), depth);
  return tag <= 0xdf
    ? pairUpKeysAndValues(readItems(input, 2 * input.readUintBE(2 << (tag - 0xde)), depth))
    : tag - 0x100;
}

/** The reader for MessagePack. The format is detected automatically only if the whole value is one map or array. */
export const messagePackReader: BinaryFormatReader = {
  label: 'MessagePack',
  mayBe: ([tag = 0]) => (tag > 0x80 && tag <= 0x9f) || (tag >= 0xdc && tag <= 0xdf),
  read(bytes) {
    const input = new SequentialByteReader(bytes);
    const datum = readItem(input, 0);
    assertWellFormed(input.remaining === 0);
    return datum;
  },
};
