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
/** The length of an entry follows its checksum. */
export const ENTRY_LENGTH_OFFSET = 8;
/** A larger length in the first entry is taken for damage. */
const FIRST_ENTRY_BYTES_MAX = 256 * 1024 * 1024;

function parseEntryHeader(bytes: Uint8Array): TxnHeader | null {
  const first = entriesIn(bytes, 0, bytes.length).next();
  return first.done === true ? null : first.value.txn.header;
}

/** @returns null if the log has no readable first transaction @throws UsageError FileFailed */
export async function readFirstHeader(file: DataFile): Promise<TxnHeader | null> {
  const head = await readRange(file, LOG_HEADER_BYTES, Math.min(file.bytes, PROBE_BYTES));
  if (head.length < ENTRY_OVERHEAD_BYTES) return null;
  const bytes = viewOf(head).getInt32(ENTRY_LENGTH_OFFSET) + ENTRY_OVERHEAD_BYTES;
  if (bytes > Math.min(FIRST_ENTRY_BYTES_MAX, file.bytes - LOG_HEADER_BYTES)) return null;
  return parseEntryHeader(
    bytes <= head.length ? head : await readRange(file, LOG_HEADER_BYTES, LOG_HEADER_BYTES + bytes),
  );
}

/** Bisects for the start of the preallocated zeros. @returns null unless a whole, small entry ends there */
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

/** The range of the readable transactions. @returns null if there are none @throws as IndexedLog.index */
export async function indexLogRange(log: IndexedLog, signal: CancelSignal): Promise<LogRange | null> {
  const { blocks } = await log.index(signal);
  const first = blocks[0];
  const last = blocks.at(-1);
  if (first === undefined || last === undefined) return null;
  return { firstZxid: first.firstZxid, firstMs: first.firstMs, lastZxid: last.lastZxid, lastMs: last.lastMs };
}

/** Like indexLogRange, but usually without the index, and then regardless of any damage in between. */
export async function probeLogRange(log: IndexedLog, first: TxnHeader, signal: CancelSignal): Promise<LogRange | null> {
  const last = await readLastHeader(log.file);
  if (last === null) return indexLogRange(log, signal);
  return { firstZxid: first.zxid, firstMs: Number(first.timeMs), lastZxid: last.zxid, lastMs: Number(last.timeMs) };
}
