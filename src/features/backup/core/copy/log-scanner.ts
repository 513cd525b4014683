/**
 * Reads the intact records of a source's transaction log (see server/log/log-format.ts). It decodes only zxids and
 * times, and allocates nothing for a single record.
 */

import { toDataView } from '#core/base/bytes.ts';
import { adler32 } from '#core/base/checksum.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { LOG_ENTRY_OVERHEAD_BYTES, LOG_HEADER_BYTES } from '#server/log/log-format.ts';
import type { LogPosition } from '../manifest.ts';
import { takeBuffer, type CopyContext, type SourceContext } from './context.ts';

const LENGTH_OFFSET = 8;
const TXN_OFFSET = 12;
const ZXID_OFFSET = 24;
const TIME_OFFSET = 32;
const RECORD_HEAD_BYTES = 40;
const MIN_TXN_BYTES = 32;
/** A larger length is regarded as damage, regardless of jute.maxbuffer. */
const MAX_TXN_BYTES = 512 * 1024 * 1024;
const END_OF_RECORD = 0x42;
/** The first read is small, because behind the cursor there is usually only preallocated space. */
const FIRST_READ_BYTES = 16 * 1024;
const READ_GROWTH = 4;

/** Records with consecutive zxids. `bytes` is valid until the scanner continues. */
export interface RecordRun {
  readonly bytes: Uint8Array;
  readonly first: LogPosition;
  readonly last: LogPosition;
}

const getRecordBytes = (view: DataView, at: number): number =>
  view.getInt32(at + LENGTH_OFFSET) + LOG_ENTRY_OVERHEAD_BYTES;
const getRecordTime = (view: DataView, at: number): number =>
  view.getInt32(at + TIME_OFFSET) * 2 ** 32 + view.getUint32(at + TIME_OFFSET + 4);

function readPosition(view: DataView, at: number, file: string, base: number): LogPosition {
  const start = base + at;
  const zxid = view.getBigInt64(at + ZXID_OFFSET);
  return { zxid, timeMs: getRecordTime(view, at), file, start, end: start + getRecordBytes(view, at) };
}

/**
 * Checks the record at `at`, whose head must be in `bytes`.
 *
 * @returns `end` for preallocated space and for a record that is still being written.
 */
function checkRecord(bytes: Uint8Array, view: DataView, at: number): 'intact' | 'partial' | 'end' | 'damaged' {
  const length = view.getInt32(at + LENGTH_OFFSET);
  if (length === 0) return 'end';
  if (length < MIN_TXN_BYTES || length > MAX_TXN_BYTES) return 'damaged';
  const end = at + length + LOG_ENTRY_OVERHEAD_BYTES;
  if (end > bytes.length) return 'partial';
  if (bytes[end - 1] !== END_OF_RECORD) return bytes[end - 1] === 0 ? 'end' : 'damaged';
  const checksum = adler32(bytes, 1, at + TXN_OFFSET, end - 1);
  return view.getUint32(at) === 0 && view.getUint32(at + 4) === checksum ? 'intact' : 'damaged';
}

/** Splits a chunk, which begins at a record, into runs. */
function splitChunk(bytes: Uint8Array, file: string, base: number) {
  const view = toDataView(bytes);
  const runs: RecordRun[] = [];
  let at = 0;
  let runStart = 0;
  let previous = -1;
  const endRun = (): void => {
    if (at === runStart) return;
    const first = readPosition(view, runStart, file, base);
    runs.push({ bytes: bytes.subarray(runStart, at), first, last: readPosition(view, previous, file, base) });
    runStart = at;
  };
  for (;;) {
    const hasHead = at + RECORD_HEAD_BYTES <= bytes.length;
    const stop = hasHead ? checkRecord(bytes, view, at) : 'partial';
    if (stop !== 'intact') {
      endRun();
      return { runs, used: at, stop, needed: hasHead && stop === 'partial' ? getRecordBytes(view, at) : 0 };
    }
    const isConsecutive =
      previous >= 0 &&
      view.getUint32(at + ZXID_OFFSET) === view.getUint32(previous + ZXID_OFFSET) &&
      view.getUint32(at + ZXID_OFFSET + 4) === view.getUint32(previous + ZXID_OFFSET + 4) + 1;
    if (!isConsecutive) endRun();
    previous = at;
    at += getRecordBytes(view, at);
  }
}

/**
 * Calls `visit` for the records of a log from the offset `from` on, until the log ends or `visit` returns false.
 *
 * @returns The offset of a damaged record, or null if there is none.
 */
export async function scanLog(
  context: SourceContext,
  file: string,
  from: number,
  visit: (run: RecordRun) => boolean | Promise<boolean>,
): Promise<number | null> {
  const pooled = takeBuffer(context);
  let buffer = pooled;
  let offset = from;
  let damagedAt: number | null = null;
  try {
    for (let size = FIRST_READ_BYTES; ;) {
      throwIfCancelled(context.signal);
      if (size > buffer.length) buffer = new Uint8Array(size);
      const length = (await context.source.read(file, offset, buffer.subarray(0, size), context.signal)) ?? 0;
      const { runs, used, stop, needed } = splitChunk(buffer.subarray(0, length), file, offset);
      for (const run of runs) if (!(await visit(run))) return null;
      offset += used;
      if (stop === 'damaged') {
        // A read that overlaps a write can see the parts of a record out of order, so damage must be seen twice.
        if (damagedAt === offset) return offset;
        damagedAt = offset;
      } else if (stop === 'end' || length < size) return null;
      size = Math.max(Math.min(size * READ_GROWTH, pooled.length), needed);
    }
  } finally {
    context.buffers.push(pooled);
  }
}

function findRecord({ bytes, first }: RecordRun, from: number, matches: (view: DataView, at: number) => boolean) {
  const view = toDataView(bytes);
  for (let at = Math.max(0, from - first.start); at < bytes.length; at += getRecordBytes(view, at))
    if (matches(view, at)) return readPosition(view, at, first.file, first.start);
  return null;
}

/** Returns the record of a run with a zxid between those of its first and last record. */
export function getRecordByZxid(run: RecordRun, zxid: bigint): LogPosition {
  const counter = Number(zxid & 0xffff_ffffn);
  return findRecord(run, 0, (view, at) => view.getUint32(at + ZXID_OFFSET + 4) === counter) ?? run.last;
}

/** Returns the first record of a run that has at least this time, and begins at the file offset `from` or later. */
export const findRecordByTime = (run: RecordRun, timeMs: number, from = 0): LogPosition | null =>
  run.last.timeMs < timeMs ? null : findRecord(run, from, (view, at) => getRecordTime(view, at) >= timeMs);

/** Returns the records after `zxid`, or null if there are none. */
export function dropRecordsUpTo(run: RecordRun, zxid: bigint): RecordRun | null {
  if (run.first.zxid > zxid) return run;
  if (run.last.zxid <= zxid) return null;
  const first = getRecordByZxid(run, zxid + 1n);
  return { bytes: run.bytes.subarray(first.start - run.first.start), first, last: run.last };
}

/**
 * Whether the source still has this record at the same place. A zxid and a time in milliseconds identify a transaction,
 * and with it all earlier ones.
 */
export async function isRecordInSource({ source, signal }: SourceContext, position: LogPosition): Promise<boolean> {
  const head = new Uint8Array(RECORD_HEAD_BYTES);
  if ((await source.read(position.file, position.start, head, signal)) !== head.length) return false;
  const { zxid, timeMs, end } = readPosition(toDataView(head), 0, position.file, position.start);
  return zxid === position.zxid && timeMs === position.timeMs && end === position.end;
}

/** Returns the last record of a log whose zxid is at most `zxid`. */
export async function findLastRecordUpTo(
  context: SourceContext,
  file: string,
  zxid: bigint,
  offset = LOG_HEADER_BYTES,
): Promise<LogPosition | null> {
  let found: LogPosition | null = null;
  await scanLog(context, file, offset, (run) => {
    if (run.first.zxid <= zxid) found = run.last.zxid <= zxid ? run.last : getRecordByZxid(run, zxid);
    return run.last.zxid < zxid;
  });
  return found;
}

/** Returns the position of an archived transaction, or null if it is inside a log that the source no longer has. */
export async function locateArchivedRecord(context: CopyContext, zxid: bigint): Promise<LogPosition | null> {
  const log = context.store.manifest.logs.findLast(({ first, last }) => first.zxid <= zxid && zxid <= last.zxid);
  if (log === undefined) return null;
  const known = [log.first, log.last].find((position) => position.zxid === zxid);
  if (known !== undefined) return known;
  if (!(await isRecordInSource(context, log.first))) return null;
  const found = await findLastRecordUpTo(context, log.first.file, zxid, log.first.start);
  return found?.zxid === zxid ? found : null;
}
