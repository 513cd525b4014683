/** Finds the first and last transaction of a log with a few small reads, so that opening a directory indexes nothing. */

import { viewOf } from '../../../../core/base/bytes.ts';
import type { CancelSignal } from '../../../../core/base/signal.ts';
import { entriesIn, ENTRY_OVERHEAD_BYTES, LOG_HEADER_BYTES } from '../../../../server/log/log-format.ts';
import { isAllZero } from '../../../../server/log/log-tail.ts';
import type { TxnHeader } from '../../../../server/txn/transaction.ts';
import type { DataFile } from '../ports.ts';
import type { LogBlock } from './index-format.ts';
import { readRange, type IndexedLog } from './indexed-log.ts';

export type LogRange = Pick<LogBlock, 'firstZxid' | 'lastZxid' | 'firstMs' | 'lastMs'>;

const PROBE_BYTES = 4_096;
const TAIL_BYTES = 64 * 1024;
/** In a log entry, the length field follows the 8-byte checksum. */
export const ENTRY_LENGTH_OFFSET = 8;
/** A first entry with a larger length is treated as corrupt. */
const FIRST_ENTRY_BYTES_MAX = 256 * 1024 * 1024;

function parseEntryHeader(bytes: Uint8Array): TxnHeader | null {
  const first = entriesIn(bytes, 0, bytes.length).next();
  return first.done === true ? null : first.value.txn.header;
}

/**
 * @returns Null if the log has no readable first transaction.
 * @throws UsageError FileFailed if the file cannot be read.
 */
export async function readFirstHeader(file: DataFile): Promise<TxnHeader | null> {
  const head = await readRange(file, LOG_HEADER_BYTES, Math.min(file.bytes, PROBE_BYTES));
  if (head.length < ENTRY_OVERHEAD_BYTES) return null;
  const bytes = viewOf(head).getInt32(ENTRY_LENGTH_OFFSET) + ENTRY_OVERHEAD_BYTES;
  if (bytes > Math.min(FIRST_ENTRY_BYTES_MAX, file.bytes - LOG_HEADER_BYTES)) return null;
  return parseEntryHeader(
    bytes <= head.length ? head : await readRange(file, LOG_HEADER_BYTES, LOG_HEADER_BYTES + bytes),
  );
}

/**
 * Finds the start of the preallocated zeros by binary search, and parses the entry that ends there. Returns null unless
 * that entry is complete and small.
 */
async function readLastHeader(file: DataFile): Promise<TxnHeader | null> {
  let low = 0;
  let high = file.bytes;
  while (high - low > TAIL_BYTES) {
    const middle = Math.floor((low + high) / 2);
    if (isAllZero(await readRange(file, middle, middle + PROBE_BYTES))) high = middle;
    else low = middle;
  }
  const tail = await readRange(file, Math.max(0, low - TAIL_BYTES), high);
  const end = tail.findLastIndex((byte) => byte !== 0) + 1;
  const view = viewOf(tail);
  for (let at = end - ENTRY_OVERHEAD_BYTES - 1; at >= 0; at--) {
    if (view.getInt32(at + ENTRY_LENGTH_OFFSET) !== end - at - ENTRY_OVERHEAD_BYTES) continue;
    const header = parseEntryHeader(tail.subarray(at, end));
    if (header !== null) return header;
  }
  return null;
}

/**
 * Returns the range of the readable transactions, or null if there are none. Throws the same errors as
 * `IndexedTxnLog.index`.
 */
export async function indexLogRange(log: IndexedLog, signal: CancelSignal): Promise<LogRange | null> {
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
export async function probeLogRange(log: IndexedLog, first: TxnHeader, signal: CancelSignal): Promise<LogRange | null> {
  const last = await readLastHeader(log.file);
  if (last === null) return indexLogRange(log, signal);
  return { firstZxid: first.zxid, firstMs: Number(first.timeMs), lastZxid: last.zxid, lastMs: Number(last.timeMs) };
}
