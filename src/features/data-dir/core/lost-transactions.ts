/** Finds the transactions that a server has logged, but that a replay cannot apply. */

import { MAX_ZXID, type DataDir } from './data-dir.ts';
import type { DataDirReadOptions } from './ports.ts';

/**
 * Whether the transaction after `zxid` is in a missing or a damaged part of the logs. A torn last entry does not count,
 * because no client has seen its write.
 */
export async function isFollowedByLoss(dir: DataDir, zxid: bigint, { signal }: DataDirReadOptions): Promise<boolean> {
  // A backup's manifest lists its states, and those are complete.
  if (dir.files.history !== undefined) return false;

  const next = await dir.blocks(zxid + 1n, MAX_ZXID, false, { signal }).next();
  const nextZxid = next.done === true ? MAX_ZXID : next.value[0].firstZxid;
  if (nextZxid <= zxid + 1n) return false;
  if (next.done !== true && !dir.hasNoGapBetween(zxid, nextZxid)) return true;

  // At the end of an epoch or of the logs, only the damage itself shows that something is missing.
  const withoutHeader = dir.unusedLogs.filter((log) => log.zxid > zxid && log.file.content.kind === 'other');
  for (const log of [...dir.logsFrom(zxid), ...withoutHeader].filter((each) => each.zxid < nextZxid)) {
    const { blocks, damages } = await log.index(signal);
    const lastReadable = blocks.at(-1)?.lastZxid ?? log.zxid - 1n;
    const lost = damages.reduce((sum, { torn, entriesAfter }) => sum + entriesAfter + (torn ? 0 : 1), 0);
    if (lost > 0 && lastReadable + BigInt(lost) > zxid) return true;
  }
  return false;
}
