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
  type EncodedEntryHandler,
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
 * Reads one transaction log. This function keeps no chunk after it has requested the next one, so the storage may reuse
 * its buffers, unless `onEntry` keeps the entries.
 *
 * @param onEntry Called for each entry in order. An exception from it stops the reading.
 * @param handleEncoded The entries that this function handles are not passed to `onEntry`.
 * @returns The corruption at the end of the file, or null for a clean end.
 * @throws StorageError with the code LogCorrupt if the file is not a log, or ReadFailed on an I/O error.
 */
export async function readLogFile(
  storage: Pick<DataDirStorage, 'size' | 'stream'>,
  name: string,
  onEntry: (entry: TxnLogEntry) => void,
  handleEncoded?: EncodedEntryHandler,
): Promise<LogCorruption | null> {
  const fileBytes = await awaitStorageRead(name, storage.size(name));
  if (fileBytes < LOG_HEADER_BYTES) return null;
  const stop = await readEntries(storage, name, fileBytes, onEntry, handleEncoded);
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
  handleEncoded: EncodedEntryHandler | undefined,
): Promise<LogParseStop | null> {
  let stop: LogParseStop = { at: LOG_HEADER_BYTES, what: null, unknown: false, need: LOG_HEADER_BYTES };
  let hasReadHeader = false;
  let buffered: Uint8Array[] = [];
  let bufferedBytes = 0;
  for await (const chunk of readFileChunks(storage, name)) {
    for (let at = 0; at < chunk.length;) {
      // If an entry spans chunks, take only its missing bytes, so that the rest of the chunk is not copied.
      const part = chunk.subarray(at, bufferedBytes === 0 ? chunk.length : at + stop.need - bufferedBytes);
      at += part.length;
      bufferedBytes += part.length;
      if (bufferedBytes < stop.need) {
        buffered.push(new Uint8Array(part));
        continue;
      }
      let bytes = buffered.length === 0 ? part : concatBytes([...buffered, part]);
      if (!hasReadHeader) {
        if (hasLogHeader(bytes) !== true) return null;
        bytes = bytes.subarray(LOG_HEADER_BYTES);
        hasReadHeader = true;
      }
      const base = stop.at;
      const entries = parseLogEntries(bytes, base, fileBytes, handleEncoded);
      let step = entries.next();
      for (; step.done !== true; step = entries.next()) onEntry(step.value);
      stop = step.value;
      if (stop.what !== null) return stop;
      const remainder = bytes.subarray(stop.at - base);
      buffered = remainder.length === 0 ? [] : [new Uint8Array(remainder)];
      bufferedBytes = remainder.length;
    }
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
    parts.push(new Uint8Array(chunk));
    zeros = 0;
  }
  if (parts.length === 0) return ALL_ZEROS;
  // Keep up to one disk sector of the trailing zeros. An entry that starts in the last non-zero chunk may continue into
  // those zeros.
  if (zeros > 0) parts.push(new Uint8Array(Math.min(zeros, DISK_SECTOR_BYTES)));
  return concatBytes(parts);
}
