/** Finds the first and last transaction of a log with a few small reads, so that opening a directory indexes nothing. */

import { toDataView } from '../../../../core/base/bytes.ts';
import type { CancelSignal } from '../../../../core/base/signal.ts';
import { parseLogEntries, LOG_ENTRY_OVERHEAD_BYTES, LOG_HEADER_BYTES } from '../../../../server/log/log-format.ts';
import { isAllZero } from '../../../../server/log/log-tail.ts';
import type { TxnHeader } from '../../../../server/txn/transaction.ts';
import type { DataDirFile } from '../ports.ts';
import type { TxnLogBlock } from './index-format.ts';
import { readDataFileRange, type IndexedTxnLog } from './indexed-log.ts';

export type LogFileZxidRange = Pick<TxnLogBlock, 'firstZxid' | 'lastZxid' | 'firstMs' | 'lastMs'>;

const PROBE_BYTES = 4_096;
const TAIL_BYTES = 64 * 1024;
/** In a log entry, the length field follows the 8-byte checksum. */
export const LOG_ENTRY_LENGTH_OFFSET = 8;
/** A first entry with a larger length is treated as corrupt. */
const MAX_FIRST_ENTRY_BYTES = 256 * 1024 * 1024;

function parseEntryHeader(bytes: Uint8Array): TxnHeader | null {
  const first = parseLogEntries(bytes, 0, bytes.length).next();
  return first.done === true ? null : first.value.txn.header;
}

/**
 * Reads the header of the first transaction in a log.
 *
 * @returns Null if the log has no readable first transaction.
 * @throws UsageError FileFailed if the file cannot be read.
 */
export async function readFirstTxnHeader(file: DataDirFile): Promise<TxnHeader | null> {
  const head = await readDataFileRange(file, LOG_HEADER_BYTES, Math.min(file.bytes, PROBE_BYTES));
  if (head.length < LOG_ENTRY_OVERHEAD_BYTES) return null;
  const bytes = toDataView(head).getInt32(LOG_ENTRY_LENGTH_OFFSET) + LOG_ENTRY_OVERHEAD_BYTES;
  if (bytes > Math.min(MAX_FIRST_ENTRY_BYTES, file.bytes - LOG_HEADER_BYTES)) return null;
  return parseEntryHeader(
    bytes <= head.length ? head : await readDataFileRange(file, LOG_HEADER_BYTES, LOG_HEADER_BYTES + bytes),
  );
}

/**
 * Finds the start of the preallocated zeros by binary search, and parses the entry that ends there. Returns null unless
 * that entry is complete and small.
 */
async function readLastHeader(file: DataDirFile): Promise<TxnHeader | null> {
  let low = 0;
  let high = file.bytes;
  while (high - low > TAIL_BYTES) {
    const middle = Math.floor((low + high) / 2);
    if (isAllZero(await readDataFileRange(file, middle, middle + PROBE_BYTES))) high = middle;
    else low = middle;
  }
  const tail = await readDataFileRange(file, Math.max(0, low - TAIL_BYTES), high);
  const end = tail.findLastIndex((byte) => byte !== 0) + 1;
  const view = toDataView(tail);
  for (let at = end - LOG_ENTRY_OVERHEAD_BYTES - 1; at >= 0; at--) {
    if (view.getInt32(at + LOG_ENTRY_LENGTH_OFFSET) !== end - at - LOG_ENTRY_OVERHEAD_BYTES) continue;
    const header = parseEntryHeader(tail.subarray(at, end));
    if (header !== null) return header;
  }
  return null;
}

/**
 * Returns the range of the readable transactions, or null if there are none. Throws the same errors as
 * `IndexedTxnLog.index`.
 */
export async function getLogRangeFromIndex(log: IndexedTxnLog, signal: CancelSignal): Promise<LogFileZxidRange | null> {
  const { blocks } = await log.index(signal);
  const first = blocks[0];
  const last = blocks.at(-1);
  if (first === undefined || last === undefined) return null;
  return { firstZxid: first.firstZxid, firstMs: first.firstMs, lastZxid: last.lastZxid, lastMs: last.lastMs };
}

/**
 * Like `getLogRangeFromIndex`, but usually reads only the end of the log. In that case, damage in the middle of the log
 * goes unnoticed.
 */
export async function probeLogRange(
  log: IndexedTxnLog,
  first: TxnHeader,
  signal: CancelSignal,
): Promise<LogFileZxidRange | null> {
  const last = await readLastHeader(log.file);
  if (last === null) return getLogRangeFromIndex(log, signal);
  return { firstZxid: first.zxid, firstMs: Number(first.timeMs), lastZxid: last.zxid, lastMs: Number(last.timeMs) };
}
