/**
 * Decodes a value of four or eight bytes as a signed integer (Java's `int` or `long`), as Curator stores its counters.
 */

import { toDataView } from '../../base/bytes.ts';
import { assertWellFormed } from '../value-error.ts';
import type { BinaryFormatReader } from './reader.ts';

const isIntOrLongSize = ({ length }: Uint8Array): boolean => length === 4 || length === 8;

function readInteger(bytes: Uint8Array, isLittleEndian: boolean): number | bigint {
  assertWellFormed(isIntOrLongSize(bytes));
  return bytes.length === 4
    ? toDataView(bytes).getInt32(0, isLittleEndian)
    : toDataView(bytes).getBigInt64(0, isLittleEndian);
}

/**
 * The reader for big-endian integers. Any four or eight bytes form a valid integer, so automatic detection needs a
 * stricter rule. A value is detected as an integer only if its first byte is zero, or if it is a small negative number.
 */
export const bigEndianIntegerReader: BinaryFormatReader = {
  label: 'int/long',
  mayBe: (bytes) => isIntOrLongSize(bytes) && (bytes[0] === 0 || (bytes[0] === 0xff && bytes[1] === 0xff)),
  read: (bytes) => readInteger(bytes, false),
};

/** Reads the byte order that C and .NET programs usually write. */
export const littleEndianIntegerReader: BinaryFormatReader = {
  label: 'int/long LE',
  read: (bytes) => readInteger(bytes, true),
};
