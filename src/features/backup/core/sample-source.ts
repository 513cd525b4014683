/** Reads a few transactions of a server's files, by which they can be compared with a live ensemble. */

import { LOG_HEADER_BYTES } from '#server/log/log-format.ts';
import { listSource, type ListedFile, type SourceContext } from './copy/context.ts';
import { findLastRecordUpTo, scanLog } from './copy/log-scanner.ts';
import { inspectSourceSnapshot } from './copy/source-snapshots.ts';
import type { RecoveryPoint } from './manifest.ts';

/** The user waits for the result, and the files may come over SSH. A log is preallocated in steps of 64 MiB. */
const MAX_FILE_BYTES = 80 * 1024 * 1024;

async function readFirstTransactions(context: SourceContext, logs: readonly ListedFile[]): Promise<RecoveryPoint[]> {
  const found: RecoveryPoint[] = [];
  for (const { name } of logs)
    await scanLog(context, name, LOG_HEADER_BYTES, ({ first }) => {
      found.push(first);
      return false;
    });
  return found;
}

/**
 * Returns the first transactions of the two newest logs, and the last one up to the newest of `zxids`. If the logs lack that zxid,
 * it adds the creation of the oldest znode in the newest snapshot.
 */
export async function sampleSource(context: SourceContext, zxids: readonly bigint[]): Promise<RecoveryPoint[]> {
  const { logs, snapshots } = await listSource(context);
  const samples = await readFirstTransactions(context, logs.slice(-2));
  // Only a log shows the current epoch. The snapshot of a restored server has the zxids of its original.
  if (samples.length === 0) return [];

  const wanted = zxids.reduce((newest, zxid) => (zxid > newest ? zxid : newest), 0n);
  const log = logs.findLast(({ zxid }) => zxid <= wanted);
  const logged = log && log.bytes <= MAX_FILE_BYTES ? await findLastRecordUpTo(context, log.name, wanted) : null;
  if (logged !== null) samples.push(logged);

  const snapshot = snapshots.findLast(({ bytes }) => bytes <= MAX_FILE_BYTES);
  if (logged?.zxid !== wanted && snapshot !== undefined) {
    const scan = await inspectSourceSnapshot(context, snapshot);
    if (typeof scan === 'object' && scan?.oldestZnode) samples.push(scan.oldestZnode);
  }
  return samples.map(({ zxid, timeMs }) => ({ zxid, timeMs }));
}
