/** Four or eight bytes as one signed number: Java's `int` and `long`, as Curator's counters are kept. */

import { viewOf } from '../../base/bytes.ts';
import { wellFormed } from '../value-error.ts';
import type { Reader } from './reader.ts';

const hasWidth = ({ length }: Uint8Array): boolean => length === 4 || length === 8;

function numberOf(bytes: Uint8Array, lowestFirst: boolean): number | bigint {
  wellFormed(hasWidth(bytes));
  return bytes.length === 4 ? viewOf(bytes).getInt32(0, lowestFirst) : viewOf(bytes).getBigInt64(0, lowestFirst);
}

/** Any such bytes are a number: it is taken for one unasked where it is small for its width, as counts and times are. */
export const bigEndian: Reader = {
  label: 'int/long',
  mayBe: (bytes) => hasWidth(bytes) && (bytes[0] === 0 || (bytes[0] === 0xff && bytes[1] === 0xff)),
  read: (bytes) => numberOf(bytes, false),
};

/** As C and .NET write them. */
export const littleEndian: Reader = { label: 'int/long LE', read: (bytes) => numberOf(bytes, true) };
