/**
 * Defines the stored format of a log index. An index can always be rebuilt, so an index with another format version is
 * ignored.
 */

import { adler32 } from '../../../../core/base/checksum.ts';
import { WireError } from '../../../../core/model/errors.ts';
import { bool, buffer, int, long, record, ustring, vector, type Codec, type Infer } from '../../../../core/wire/jute/codec.ts';
import { decode, encode } from '../../../../core/wire/jute/encode.ts';

const VERSION = 1;

/** Stores offsets and timestamps as 64-bit integers, but exposes them as numbers. */
const wide: Codec<number> = {
  name: 'long',
  bytesMin: 8,
  read: (reader) => Number(reader.long()),
  write: (writer, value) => writer.long(BigInt(value)),
};
const range = { firstZxid: long, lastZxid: long, firstMs: wide, lastMs: wide };

/**
 * A block of transactions with consecutive zxids. Clocks may jump backwards, so `firstMs` is the minimum time and
 * `lastMs` the maximum.
 */
const LogBlock = record('LogBlock', {
  ...range,
  offset: wide,
  end: wide,
  count: int,
  deleted: int,
  closed: int,
  kinds: int,
  bloom: buffer,
});
export type LogBlock = Infer<typeof LogBlock>;

const LogIndex = record('LogIndex', {
  blocks: vector(LogBlock),
  deletions: vector(record('DeletionRun', { ...range, session: long, path: ustring, nodes: int })),
  /** Contains at most one entry. */
  damages: vector(record('Damage', { offset: wide, what: ustring, torn: bool, entriesAfter: int })),
});
export type LogIndex = Infer<typeof LogIndex>;

const Sealed = record('SealedIndex', { version: int, checksum: wide, index: buffer });

/** Encodes an index together with its format version and a checksum. */
export function encodeIndex(index: LogIndex): Uint8Array {
  const bytes = encode(LogIndex, index);
  return encode(Sealed, { version: VERSION, checksum: adler32(bytes), index: bytes });
}

/** @returns Null if the index is corrupt or has another format version. */
export function decodeIndex(bytes: Uint8Array): LogIndex | null {
  try {
    const { version, checksum, index } = decode(Sealed, bytes);
    return version === VERSION && index !== null && checksum === adler32(index) ? decode(LogIndex, index) : null;
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}
