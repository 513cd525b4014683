/**
 * Streams the entries of a transaction log from storage. Only one chunk, or one entry if that is larger, is in memory
 * at a time.
 */

import { concatBytes } from '../../core/base/bytes.ts';
import {
  beginsAsLog,
  damageAt,
  entriesIn,
  LOG_HEADER_BYTES,
  noLog,
  type Damage,
  type LogEntry,
  type Stop,
} from './log-format.ts';
import { isAllZero, SECTOR_BYTES } from './log-tail.ts';
import type { Storage } from './storage.ts';
import { chunksOf, reading } from './storage-access.ts';

/** More data than this after an unreadable entry cannot be an unfinished batch, so it is not examined. */
const REST_BYTES_MAX = 1024 * 1024 * 1024;

/**
 * Reads one transaction log.
 *
 * @param onEntry Called for each entry in order. An exception from it stops the reading.
 * @returns The corruption at the end of the file, or null for a clean end.
 * @throws StorageError with the code LogCorrupt if the file is not a log, or ReadFailed on an I/O error.
 */
export async function readLogFile(
  storage: Pick<Storage, 'size' | 'stream'>,
  name: string,
  take: (entry: LogEntry) => void,
): Promise<Damage | null> {
  const fileBytes = await reading(name, storage.size(name));
  if (fileBytes < LOG_HEADER_BYTES) return null;
  const stop = await readEntries(storage, name, fileBytes, take);
  if (stop === null) return (await restOf(storage, name, 0)) === NOTHING ? null : noLog(name);
  const from = Math.floor(stop.at / SECTOR_BYTES) * SECTOR_BYTES;
  const rest = await restOf(storage, name, from);
  if (rest === TOO_MUCH)
    return { file: name, offset: stop.at, what: stop.what ?? 'an entry is cut short', torn: false, entriesAfter: 0 };
  return damageAt(name, stop, rest, from);
}

/** @returns Where parsing stopped, or null if the file has no valid log header. */
async function readEntries(
  storage: Pick<Storage, 'size' | 'stream'>,
  name: string,
  fileBytes: number,
  take: (entry: LogEntry) => void,
): Promise<Stop | null> {
  let stop: Stop = { at: LOG_HEADER_BYTES, what: null, unknown: false, need: 0 };
  let begun = false;
  let waiting: Uint8Array[] = [];
  let waitingBytes = 0;
  for await (const chunk of chunksOf(storage, name)) {
    waiting.push(chunk);
    waitingBytes += chunk.length;
    if (waitingBytes < (begun ? stop.need : LOG_HEADER_BYTES)) continue;
    let bytes = waiting.length === 1 ? chunk : concatBytes(waiting);
    if (!begun) {
      if (beginsAsLog(bytes) !== true) return null;
      bytes = bytes.subarray(LOG_HEADER_BYTES);
      begun = true;
    }
    const base = stop.at;
    const entries = entriesIn(bytes, base, fileBytes);
    let step = entries.next();
    for (; step.done !== true; step = entries.next()) take(step.value);
    stop = step.value;
    if (stop.what !== null) return stop;
    const left = bytes.subarray(stop.at - base);
    waiting = [left];
    waitingBytes = left.length;
  }
  return stop;
}

const NOTHING = new Uint8Array(0);
const TOO_MUCH = new Uint8Array(0);

/**
 * Reads the file from the given offset, omitting trailing chunks of zeros. Returns ALL_ZEROS if there is no other data.
 */
async function restOf(storage: Pick<Storage, 'size' | 'stream'>, name: string, from: number): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let zeros = 0;
  let bytes = 0;
  for await (const chunk of chunksOf(storage, name, from)) {
    if (isAllZero(chunk)) {
      zeros += chunk.length;
      continue;
    }
    bytes += zeros + chunk.length;
    if (bytes > REST_BYTES_MAX) return TOO_MUCH;
    if (zeros > 0) parts.push(new Uint8Array(zeros));
    parts.push(chunk);
    zeros = 0;
  }
  if (parts.length === 0) return NOTHING;
  // Keep some zeros, because an entry that starts in the last non-zero chunk may extend beyond it.
  if (zeros > 0) parts.push(new Uint8Array(Math.min(zeros, SECTOR_BYTES)));
  return concatBytes(parts);
}
