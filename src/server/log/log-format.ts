/**
 * The transaction log format (FileTxnLog, Util.readTxnBytes). A header is followed by entries, each made of a checksum,
 * a length, the transaction and the end-of-record byte 0x42. Preallocated zeros fill the rest of the file.
 */

import { adler32 } from '../../core/base/checksum.ts';
import { getZxidCounter, getZxidEpoch, formatHexId } from '../../core/model/zxid.ts';
import { WireError } from '../../core/model/errors.ts';
import { decodeTransaction } from '../txn/transaction-codec.ts';
import type { Transaction } from '../txn/transaction.ts';
import { diagnoseLogTail } from './log-tail.ts';
import { StorageError } from './storage-error.ts';

/** The ASCII bytes "ZKLG". */
const MAGIC = 0x5a4b_4c47;
const VERSION = 2;
export const LOG_HEADER_BYTES = 16;
/** The size of the checksum and length before each transaction, plus the end-of-record byte after it. */
export const LOG_ENTRY_OVERHEAD_BYTES = 13;
const END_OF_RECORD = 0x42;

/** Encodes the file header: the magic number, the format version and the database id 0. */
export function encodeLogHeader(): Uint8Array {
  const bytes = new Uint8Array(LOG_HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  view.setInt32(0, MAGIC);
  view.setInt32(4, VERSION);
  return bytes;
}

/**
 * Writes one log entry at offset `at`.
 *
 * @param view A view of `bytes`, which must have room for the entry.
 * @param txn A non-empty encoded transaction.
 * @returns The offset just after the entry.
 */
export function writeLogEntry(bytes: Uint8Array, view: DataView, at: number, txn: Uint8Array): number {
  view.setUint32(at, 0);
  view.setUint32(at + 4, adler32(txn));
  view.setInt32(at + 8, txn.length);
  bytes.set(txn, at + 12);
  const end = at + txn.length + LOG_ENTRY_OVERHEAD_BYTES;
  bytes[end - 1] = END_OF_RECORD;
  return end;
}

/** Encodes one log entry into a new array. */
export function encodeLogEntry(txn: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(txn.length + LOG_ENTRY_OVERHEAD_BYTES);
  writeLogEntry(bytes, new DataView(bytes.buffer), 0, txn);
  return bytes;
}

export interface TxnLogEntry {
  readonly txn: Transaction;
  /** The encoded transaction, as a view into the file's bytes. */
  readonly bytes: Uint8Array;
  /** The file offset at which the entry starts. `end` is the offset just after it. */
  readonly offset: number;
  readonly end: number;
}

/** Describes a transaction log that does not end cleanly. */
export interface LogCorruption {
  readonly file: string;
  /** The file offset of the first unreadable entry. */
  readonly offset: number;
  readonly what: string;
  /** Whether this is a torn write: a crash interrupted it, so it was never acknowledged. */
  readonly torn: boolean;
  /** The number of intact transactions after the corrupt entry. */
  readonly entriesAfter: number;
}

/** Returns whether the bytes start with a log header, or null if there are too few bytes to decide. */
export function hasLogHeader(bytes: Uint8Array): boolean | null {
  // The header is incomplete if Apache's server crashed right after it created the file.
  if (bytes.length < LOG_HEADER_BYTES) return null;
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getInt32(0) === MAGIC;
}

/**
 * Reports that a file does not start with a log header.
 *
 * @throws StorageError (LogCorrupt), always.
 */
export function throwInvalidLogHeader(name: string): never {
  throw createLogCorruptError({
    file: name,
    offset: 0,
    what: 'invalid transaction log header',
    torn: false,
    entriesAfter: 0,
  });
}

/** Describes where and why the parsing of log entries stopped. */
export interface LogParseStop {
  /** The file offset of the next entry, or of the unreadable entry. */
  readonly at: number;
  /**
   * Describes why the entry is unreadable. Null if parsing stopped only because it reached the end of the given bytes.
   */
  readonly what: string | null;
  /** Whether the entry passed its checksum but could not be decoded. */
  readonly unknown: boolean;
  /** The minimum number of bytes, counted from `at`, that parsing needs in order to continue. */
  readonly need: number;
}

/**
 * Handles a log entry without decoding it. It is called after the checksum has been verified, with the transaction in
 * bytes[from, to).
 *
 * @param offset The file offset of the entry.
 * @returns True if the entry was handled, which is allowed only for a well-formed transaction. Otherwise the entry is
 *   decoded as usual.
 */
export type EncodedEntryHandler = (
  bytes: Uint8Array,
  view: DataView,
  from: number,
  to: number,
  offset: number,
) => boolean;

/**
 * Yields the complete entries in a section of a log. An entry with length zero or without its end-of-record byte is
 * reported as a problem, because an acknowledged transaction may have been lost there. Apache's server instead treats
 * both cases as the normal end of the file.
 *
 * @param bytes A section of the file that starts at an entry boundary.
 * @param base The file offset of that section.
 * @param fileBytes The size of the whole file.
 * @param handleEncoded The entries that this function handles are not yielded.
 */
export function* parseLogEntries(
  bytes: Uint8Array,
  base: number,
  fileBytes: number,
  handleEncoded?: EncodedEntryHandler,
): Generator<TxnLogEntry, LogParseStop, undefined> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = 0;
  let need = LOG_ENTRY_OVERHEAD_BYTES;
  const stop = (what: string | null, unknown = false): LogParseStop => ({ at: base + at, what, unknown, need });
  for (; at + LOG_ENTRY_OVERHEAD_BYTES <= bytes.length; need = LOG_ENTRY_OVERHEAD_BYTES) {
    const length = view.getInt32(at + 8);
    if (length === 0) return stop('unexpected data after the end of the log');
    const end = at + length + LOG_ENTRY_OVERHEAD_BYTES;
    if (length < 0 || base + end > fileBytes) return stop(`unreasonable length of an entry (${length} bytes)`);
    need = end - at;
    if (end > bytes.length) return stop(null);
    if (view.getUint32(at) !== 0 || view.getUint32(at + 4) !== adler32(bytes, 1, at + 12, end - 1, view))
      return stop('CRC check failed for an entry');
    if (bytes[end - 1] !== END_OF_RECORD) return stop('an entry has no end-of-record marker');
    if (handleEncoded?.(bytes, view, at + 12, end - 1, base + at) !== true) {
      const txn = bytes.subarray(at + 12, end - 1);
      const decoded = decodeEntry(txn);
      if (typeof decoded === 'string') return stop(`cannot decode an entry: ${decoded}`, true);
      yield { txn: decoded, bytes: txn, offset: base + at, end: base + end };
    }
    at = end;
  }
  return stop(null);
}

/**
 * Examines the rest of a log file after parsing has stopped. Decides whether the log ends cleanly, ends with a torn
 * (interrupted) write, or has other corruption.
 *
 * @param rest The remaining bytes of the file. They start at a sector boundary, at or before the offset where parsing
 *   stopped. Trailing zeros may be omitted.
 * @param base The file offset of `rest`.
 * @returns The corruption, or null for a clean end.
 */
export function classifyLogEnd(
  file: string,
  { at, what, unknown }: LogParseStop,
  rest: Uint8Array,
  base: number,
): LogCorruption | null {
  const location = { file, offset: at, what: what ?? 'an entry is truncated' };
  if (unknown) return { ...location, torn: false, entriesAfter: 0 };
  const tail = diagnoseLogTail(rest, at - base);
  return tail === null ? null : { ...location, ...tail };
}

/**
 * Yields the entries of an in-memory log until its end or the first unreadable entry. The generator returns the
 * corruption, or null for a clean end. Use `readLogFile` for a file on disk.
 *
 * @throws StorageError (LogCorrupt) if the bytes are not a transaction log.
 */
export function* parseInMemoryLog(
  name: string,
  bytes: Uint8Array,
): Generator<TxnLogEntry, LogCorruption | null, undefined> {
  if (hasLogHeader(bytes) !== true)
    return bytes.length < LOG_HEADER_BYTES || bytes.every((byte) => byte === 0) ? null : throwInvalidLogHeader(name);
  const stop = yield* parseLogEntries(bytes.subarray(LOG_HEADER_BYTES), LOG_HEADER_BYTES, bytes.length);
  return classifyLogEnd(name, stop, bytes, 0);
}

/** Decodes the transaction of a log entry. Returns an error message instead if it is malformed. */
function decodeEntry(bytes: Uint8Array): Transaction | string {
  try {
    return decodeTransaction(bytes);
  } catch (error) {
    if (error instanceof WireError) return error.message;
    throw error;
  }
}

/** Creates the error for a corrupt log, including advice on how to recover. */
export function createLogCorruptError({ file, offset, what, entriesAfter }: LogCorruption): StorageError {
  const lost =
    entriesAfter === 0
      ? 'all later data'
      : `${entriesAfter} later ${entriesAfter === 1 ? 'transaction' : 'transactions'}`;
  return new StorageError(
    'LogCorrupt',
    `${file} is damaged at byte ${offset}: ${what}. The data before that byte is intact. ` +
      'In an ensemble, empty this server’s version-2 directory so that it resyncs from the leader. ' +
      `On a standalone server, restore a backup, or truncate the file at that byte and lose ${lost}.`,
    file,
    offset,
  );
}

/** Creates the error for missing transactions between the zxids `before` and `after`. */
export function createLogGapError(name: string, before: bigint, after: bigint): StorageError {
  return new StorageError(
    'LogGap',
    `transactions are missing between ${formatHexId(before)} and ${formatHexId(after)} in ${name}. ` +
      'A transaction log or a newer snapshot was deleted, or the end of a log was lost. ' +
      'Restore the missing files. In an ensemble, you can instead empty this server’s version-2 directory so that it resyncs from the leader.',
    name,
  );
}

/**
 * Returns whether the zxid `after` can directly follow the zxid `before` in the log. Within an epoch, the logged zxids
 * have no gaps. In a new epoch, the first logged zxid has the counter 1.
 */
export function isConsecutiveZxid(before: bigint, after: bigint): boolean {
  return getZxidEpoch(before) === getZxidEpoch(after) ? after === before + 1n : getZxidCounter(after) === 1;
}
