/**
 * Decides whether the unreadable end of a transaction log is an interrupted (torn) write or real corruption. A torn
 * write was never acknowledged, so it is safe to truncate. Corrupt data must never be truncated.
 *
 * The server calls fsync after each batch of transactions, before it writes the next batch. A crash can therefore
 * affect only the last batch. The disk sectors of that batch that were not written contain zeros.
 */

import { toDataView } from '../../core/base/bytes.ts';
import { adler32 } from '../../core/base/checksum.ts';

/** The size of a disk sector. A disk writes each sector either completely or not at all. */
export const DISK_SECTOR_BYTES = 512;
const CHECKSUM_OFFSET = 4;
const LENGTH_OFFSET = 8;
const TXN_OFFSET = 12;
const OVERHEAD_BYTES = 13;
const END_OF_RECORD = 0x42;
/** The size of a transaction header. No transaction is shorter. */
const MIN_TXN_BYTES = 32;
/** The log is synced at least once per this many transactions (maxBatchSize in SyncRequestProcessor). */
export const MAX_TXNS_PER_FSYNC = 1000;

export interface LogTailDiagnosis {
  /** True for an interrupted write, and false for any other corruption. */
  readonly torn: boolean;
  /** The number of intact entries after the corrupt one. */
  readonly entriesAfter: number;
}

/**
 * Determines whether a log ends cleanly, with a torn write, or with other corruption.
 *
 * @param at The offset of the first entry that is unreadable or has length 0.
 * @returns The diagnosis, or null for a clean end.
 */
export function diagnoseLogTail(bytes: Uint8Array, at: number): LogTailDiagnosis | null {
  const dataEnd = lastNonZero(bytes) + 1;
  if (dataEnd <= at) return null;
  const entriesAfter = countEntries(bytes, at + 1);
  if (entriesAfter > MAX_TXNS_PER_FSYNC) return { torn: false, entriesAfter };
  const declaredEnd = readDeclaredEnd(bytes, at);
  // Search for unwritten sectors only up to `dataEnd`. A corrupt length field may point into the zeros that are
  // preallocated after the data, and those zeros would look like an unwritten sector.
  if (hasLostSector(bytes, at, Math.min(declaredEnd ?? dataEnd, dataEnd))) return { torn: true, entriesAfter };
  // If the last entry is shorter than its length field says, the write was interrupted (torn). But if the entry is
  // intact except for its length field, the log is corrupt.
  const endedEarly = entriesAfter === 0 && declaredEnd !== null && dataEnd < declaredEnd;
  return { torn: endedEarly && !isIntactExceptLength(bytes, at, dataEnd), entriesAfter };
}

export function isAllZero(bytes: Uint8Array): boolean {
  const words = new Int32Array(
    bytes.buffer,
    bytes.byteOffset % 4 === 0 ? bytes.byteOffset : 0,
    bytes.byteOffset % 4 === 0 ? bytes.length >> 2 : 0,
  );
  for (let i = 0; i < words.length; i++) if (words[i] !== 0) return false;
  return isZero(bytes, words.length * 4, bytes.length);
}

function lastNonZero(bytes: Uint8Array): number {
  let at = bytes.length - 1;
  while (at >= 0 && bytes[at] === 0) at--;
  return at;
}

/** Returns the end offset that the entry's length field declares, or null if the length is negative. */
function readDeclaredEnd(bytes: Uint8Array, at: number): number | null {
  if (at + TXN_OFFSET > bytes.length) return at + TXN_OFFSET + OVERHEAD_BYTES;
  const length = toDataView(bytes).getInt32(at + LENGTH_OFFSET);
  return length < 0 ? null : at + length + OVERHEAD_BYTES;
}

/**
 * Returns whether any disk sector that the log entry overlaps contains only zeros, which means that the sector was
 * never written. In the first sector, the bytes before the entry are ignored.
 */
function hasLostSector(bytes: Uint8Array, at: number, end: number): boolean {
  for (let sector = Math.floor(at / DISK_SECTOR_BYTES) * DISK_SECTOR_BYTES; sector < end; sector += DISK_SECTOR_BYTES) {
    const from = Math.max(sector, at);
    const to = Math.min(sector + DISK_SECTOR_BYTES, bytes.length);
    // Skip a sector that holds only the first four bytes of the entry, or fewer. Those bytes are the upper half of the
    // 8-byte checksum, which is always zero, even in a sector that was written.
    if (to <= at + CHECKSUM_OFFSET) continue;
    if (isZero(bytes, from, to)) return true;
  }
  return false;
}

function isZero(bytes: Uint8Array, from: number, to: number): boolean {
  for (let i = from; i < to; i++) if (bytes[i] !== 0) return false;
  return true;
}

/** Returns whether the entry is complete up to its end-of-record byte, so that only its length field is corrupt. */
function isIntactExceptLength(bytes: Uint8Array, at: number, dataEnd: number): boolean {
  if (dataEnd - at < MIN_TXN_BYTES + OVERHEAD_BYTES || bytes[dataEnd - 1] !== END_OF_RECORD) return false;
  return toDataView(bytes).getUint32(at + CHECKSUM_OFFSET) === adler32(bytes.subarray(at + TXN_OFFSET, dataEnd - 1));
}

/** Counts the intact entries after an unreadable one by scanning for valid checksums. */
function countEntries(bytes: Uint8Array, from: number): number {
  const view = toDataView(bytes);
  let count = 0;
  for (let at = from; at + OVERHEAD_BYTES + MIN_TXN_BYTES <= bytes.length;) {
    const length = view.getInt32(at + LENGTH_OFFSET);
    const end = at + length + OVERHEAD_BYTES;
    const looksIntact =
      length >= MIN_TXN_BYTES && end <= bytes.length && bytes[end - 1] === END_OF_RECORD && view.getUint32(at) === 0;
    if (looksIntact && view.getUint32(at + CHECKSUM_OFFSET) === adler32(bytes.subarray(at + TXN_OFFSET, end - 1))) {
      count++;
      at = end;
    } else {
      at++;
    }
  }
  return count;
}
