/**
 * The file names in a data directory: `log.<zxid>` and `snapshot.<zxid>`, with the zxid in hex (Apache's
 * persistence.Util).
 */

import { formatId } from '../../core/model/zxid.ts';

const LOG = 'log';
const SNAPSHOT = 'snapshot';

export interface NamedFile {
  readonly name: string;
  /**
   * For a log, this is its first transaction. For a snapshot, it is the last transaction that is guaranteed to be
   * included.
   */
  readonly zxid: bigint;
}

export function logName(firstZxid: bigint): string {
  return `${LOG}.${formatId(firstZxid).slice(2)}`;
}

/** @param extension The extension of a compressed snapshot, including the dot. */
export function snapshotName(zxid: bigint, ending = ''): string {
  return `${SNAPSHOT}.${formatId(zxid).slice(2)}${ending}`;
}

/** Returns the transaction logs among the file names, oldest first. */
export function logsOf(names: readonly string[]): NamedFile[] {
  return filesOf(names, LOG);
}

/** Returns the snapshots among the file names, including compressed ones, oldest first. */
export function snapshotsOf(names: readonly string[]): NamedFile[] {
  return filesOf(names, SNAPSHOT);
}

/** Returns `gz` or `snappy` for a compressed snapshot, and null otherwise (SnapStream.getStreamMode). */
export function compressionOf(name: string): string | null {
  const extension = name.split('.')[2];
  return extension === undefined || extension === '' ? null : extension;
}

function filesOf(names: readonly string[], prefix: string): NamedFile[] {
  const files: NamedFile[] = [];
  for (const name of names) {
    const [kind, hex] = name.split('.');
    // Java parses the zxid as a signed long, so values from 2^63 upward are invalid. A sign is not accepted here.
    if (kind !== prefix || hex === undefined || !/^[0-9a-f]{1,16}$/i.test(hex)) continue;
    const zxid = BigInt(`0x${hex}`);
    if (zxid < 1n << 63n) files.push({ name, zxid });
  }
  return files.sort((a, b) => (a.zxid < b.zxid ? -1 : a.zxid > b.zxid ? 1 : 0));
}

/**
 * Returns the logs that may contain transactions after the zxid, starting with the last log that begins at or before it
 * (FileTxnLog.getLogFiles, FileTxnIterator.init).
 *
 * @param logs The logs, oldest first.
 */
export function logsCovering(logs: readonly NamedFile[], zxid: bigint): readonly NamedFile[] {
  const start = logs.findLastIndex((log) => log.zxid <= zxid);
  return logs.slice(Math.max(start, 0));
}
