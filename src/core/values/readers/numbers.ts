/**
 * Decodes a value of four or eight bytes as a signed integer (Java's `int` or `long`), as Curator stores its counters.
 */

import { viewOf } from '../../base/bytes.ts';
import { wellFormed } from '../value-error.ts';
import type { Reader } from './reader.ts';

const hasWidth = ({ length }: Uint8Array): boolean => length === 4 || length === 8;

function numberOf(bytes: Uint8Array, lowestFirst: boolean): number | bigint {
  wellFormed(hasWidth(bytes));
  return bytes.length === 4 ? viewOf(bytes).getInt32(0, lowestFirst) : viewOf(bytes).getBigInt64(0, lowestFirst);
}

/**
 * Any four or eight bytes are a valid integer. So the format is detected automatically only if the number is small for
 * its width, as counters and timestamps are.
 */
export const bigEndian: Reader = {
  label: 'int/long',
  mayBe: (bytes) => hasWidth(bytes) && (bytes[0] === 0 || (bytes[0] === 0xff && bytes[1] === 0xff)),
  read: (bytes) => numberOf(bytes, false),
};

/** Reads the byte order that C and .NET programs usually write. */
export const littleEndian: Reader = { label: 'int/long LE', read: (bytes) => numberOf(bytes, true) };
