/**
 * The file names in a data directory: `log.<zxid>` and `snapshot.<zxid>`, with the zxid in hex (Apache's
 * persistence.Util).
 */

import { formatHexId } from '../../core/model/zxid.ts';

const LOG_PREFIX = 'log';
const SNAPSHOT_PREFIX = 'snapshot';

export interface LogOrSnapshotFile {
  readonly name: string;
  /**
   * The zxid in the file name. For a log, this is the zxid of its first transaction. For a snapshot, this is the zxid
   * of the last transaction that the snapshot is guaranteed to include.
   */
  readonly zxid: bigint;
}

export function formatLogFileName(firstZxid: bigint): string {
  return `${LOG_PREFIX}.${formatHexId(firstZxid).slice(2)}`;
}

/**
 * Returns the file name `snapshot.<zxid>`.
 *
 * @param extension The extension of a compressed snapshot, including the dot.
 */
export function formatSnapshotFileName(zxid: bigint, extension = ''): string {
  return `${SNAPSHOT_PREFIX}.${formatHexId(zxid).slice(2)}${extension}`;
}

/** Returns the transaction logs among the file names, oldest first. */
export function selectTxnLogFiles(names: readonly string[]): LogOrSnapshotFile[] {
  return filterByPrefix(names, LOG_PREFIX);
}

/** Returns the snapshots among the file names, including compressed ones, oldest first. */
export function selectSnapshotFiles(names: readonly string[]): LogOrSnapshotFile[] {
  return filterByPrefix(names, SNAPSHOT_PREFIX);
}

/** Returns `gz` or `snappy` for a compressed snapshot, and null otherwise (SnapStream.getStreamMode). */
export function getCompressionExtension(name: string): string | null {
  const extension = name.split('.')[2];
  return extension === undefined || extension === '' ? null : extension;
}

function filterByPrefix(names: readonly string[], prefix: string): LogOrSnapshotFile[] {
  const files: LogOrSnapshotFile[] = [];
  for (const name of names) {
    const [kind, hex] = name.split('.');
    // Apache's server parses the zxid as a signed Java long, so values of 2^63 and above are invalid. Unlike Java, this
    // code does not accept a leading + or -.
    if (kind !== prefix || hex === undefined || !/^[0-9a-f]{1,16}$/i.test(hex)) continue;
    const zxid = BigInt(`0x${hex}`);
    if (zxid < 1n << 63n) files.push({ name, zxid });
  }
  return files.sort((a, b) => (a.zxid < b.zxid ? -1 : a.zxid > b.zxid ? 1 : 0));
}

/**
 * Returns the logs that may contain transactions after `zxid`. The first of them is the newest log whose starting zxid
 * is at most `zxid` (FileTxnLog.getLogFiles, FileTxnIterator.init).
 *
 * @param logs The logs, oldest first.
 */
export function selectLogsWithTxnsAfterZxid(
  logs: readonly LogOrSnapshotFile[],
  zxid: bigint,
): readonly LogOrSnapshotFile[] {
  const start = logs.findLastIndex((log) => log.zxid <= zxid);
  return logs.slice(Math.max(start, 0));
}
