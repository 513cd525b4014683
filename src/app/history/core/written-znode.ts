/** Identifies the znode of a recorded write. An archive saves a create before it is sent, and so lacks its czxid. */

import type { JournalEntry } from '../contract/stored-changes.ts';

/** The znode has `czxid`, or if `lastCzxid` is present, a czxid up to that. Null means that there is no limit. */
export interface WrittenZnode {
  readonly czxid: bigint;
  readonly lastCzxid?: bigint | null | undefined;
}

export function identifyWrittenZnode({ stat, createdIn }: Pick<JournalEntry, 'stat' | 'createdIn'>): WrittenZnode {
  if (createdIn === undefined) return { czxid: stat.czxid };

  const { firstZxid, lastZxid } = createdIn;
  return firstZxid === lastZxid ? { czxid: firstZxid } : { czxid: firstZxid, lastCzxid: lastZxid };
}

export function isWrittenZnode({ czxid: first, lastCzxid = first }: WrittenZnode, czxid: bigint): boolean {
  return first <= czxid && czxid <= (lastCzxid ?? czxid);
}
