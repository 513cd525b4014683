/**
 * Streams the entries of a transaction log from storage. Only one chunk, or one entry if that is larger, is in memory
 * at a time.
 */

import { concatBytes } from '../../core/base/bytes.ts';
import {
  hasLogHeader,
  classifyLogEnd,
  parseLogEntries,
  LOG_HEADER_BYTES,
  throwInvalidLogHeader,
  type LogCorruption,
  type TxnLogEntry,
  type LogParseStop,
} from './log-format.ts';
import { isAllZero, DISK_SECTOR_BYTES } from './log-tail.ts';
import type { DataDirStorage } from './storage.ts';
import { readFileChunks, awaitStorageRead } from './storage-access.ts';

/**
 * The maximum number of bytes to examine after an unreadable entry. An interrupted write cannot leave more than this,
 * so a longer tail counts as corruption.
 */
const MAX_TAIL_BYTES = 1024 * 1024 * 1024;

/**
 * Reads one transaction log.
 *
 * @param onEntry Called for each entry in order. An exception from it stops the reading.
 * @returns The corruption at the end of the file, or null for a clean end.
 * @throws StorageError with the code LogCorrupt if the file is not a log, or ReadFailed on an I/O error.
 */
export async function readLogFile(
  storage: Pick<DataDirStorage, 'size' | 'stream'>,
  name: string,
  onEntry: (entry: TxnLogEntry) => void,
): Promise<LogCorruption | null> {
  const fileBytes = await awaitStorageRead(name, storage.size(name));
  if (fileBytes < LOG_HEADER_BYTES) return null;
  const stop = await readEntries(storage, name, fileBytes, onEntry);
  if (stop === null) return (await readTail(storage, name, 0)) === ALL_ZEROS ? null : throwInvalidLogHeader(name);
  const from = Math.floor(stop.at / DISK_SECTOR_BYTES) * DISK_SECTOR_BYTES;
  const rest = await readTail(storage, name, from);
  if (rest === TAIL_TOO_LARGE)
    return { file: name, offset: stop.at, what: stop.what ?? 'an entry is truncated', torn: false, entriesAfter: 0 };
  return classifyLogEnd(name, stop, rest, from);
}

/**
 * Passes each readable entry to `onEntry`. Returns where parsing stopped, or null if the file has no valid log header.
 */
async function readEntries(
  storage: Pick<DataDirStorage, 'size' | 'stream'>,
  name: string,
  fileBytes: number,
  onEntry: (entry: TxnLogEntry) => void,
): Promise<LogParseStop | null> {
  let stop: LogParseStop = { at: LOG_HEADER_BYTES, what: null, unknown: false, need: 0 };
  let hasReadHeader = false;
  let buffered: Uint8Array[] = [];
  let bufferedBytes = 0;
  for await (const chunk of readFileChunks(storage, name)) {
    buffered.push(chunk);
    bufferedBytes += chunk.length;
    if (bufferedBytes < (hasReadHeader ? stop.need : LOG_HEADER_BYTES)) continue;
    let bytes = buffered.length === 1 ? chunk : concatBytes(buffered);
    if (!hasReadHeader) {
      if (hasLogHeader(bytes) !== true) return null;
      bytes = bytes.subarray(LOG_HEADER_BYTES);
      hasReadHeader = true;
    }
    const base = stop.at;
    const entries = parseLogEntries(bytes, base, fileBytes);
    let step = entries.next();
    for (; step.done !== true; step = entries.next()) onEntry(step.value);
    stop = step.value;
    if (stop.what !== null) return stop;
    const remainder = bytes.subarray(stop.at - base);
    buffered = [remainder];
    bufferedBytes = remainder.length;
  }
  return stop;
}

const ALL_ZEROS = new Uint8Array(0);
const TAIL_TOO_LARGE = new Uint8Array(0);

/**
 * Reads the file from the given offset. Chunks at the end that contain only zeros are omitted. Returns ALL_ZEROS if the
 * rest of the file contains only zeros.
 */
async function readTail(
  storage: Pick<DataDirStorage, 'size' | 'stream'>,
  name: string,
  from: number,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let zeros = 0;
  let bytes = 0;
  for await (const chunk of readFileChunks(storage, name, from)) {
    if (isAllZero(chunk)) {
      zeros += chunk.length;
      continue;
    }
    bytes += zeros + chunk.length;
    if (bytes > MAX_TAIL_BYTES) return TAIL_TOO_LARGE;
    if (zeros > 0) parts.push(new Uint8Array(zeros));
    parts.push(chunk);
    zeros = 0;
  }
  if (parts.length === 0) return ALL_ZEROS;
  // Keep up to one disk sector of the trailing zeros. An entry that starts in the last non-zero chunk may continue into
  // those zeros.
  if (zeros > 0) parts.push(new Uint8Array(Math.min(zeros, DISK_SECTOR_BYTES)));
  return concatBytes(parts);
}
