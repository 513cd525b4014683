/**
 * Decides whether a copy still has its original. These rules have their own file, so that the console can use them
 * without loading the readers of archives.
 */

import type { Stat } from '../../model/stat.ts';
import { hashNodeData } from '../hashes.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';

/** The znode at the path from which a copy was made. */
type Original = Pick<NodeRecord, 'data' | 'kind'> & { readonly stat: Pick<Stat, 'czxid'> | null };

/**
 * Whether a znode has existed since it was copied. Its application may have replaced the copied value since.
 *
 * @param copiedZxid A zxid of the source's ensemble from before the copy was made, or null if none is known.
 */
export function isCopiedZnode(original: Original | null, copiedZxid: bigint | null): boolean {
  if (original?.stat == null || copiedZxid === null) return false;
  return original.kind !== 'ephemeral' && original.stat.czxid <= copiedZxid;
}

/** Whether a znode has the data of a copy, and will keep it after its session has ended. */
export function holdsCopiedData(
  tools: TransferPlatformUtils,
  original: Original | null,
  copyHash: string | null | undefined,
): boolean {
  return original !== null && original.kind !== 'ephemeral' && hashNodeData(tools, original.data) === copyHash;
}
