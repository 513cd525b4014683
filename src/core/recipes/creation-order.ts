/** Sorts sequential znodes in the order in which they were created. */

import type { Stat } from '../model/stat.ts';

export interface SequentialNodeInfo {
  readonly sequence: number;
  readonly stat?: Stat | undefined;
}

/**
 * Whether the parent's 32-bit sequence counter has overflowed, so that the number no longer reflects creation order.
 * After an overflow, the server repeats the highest number, and assigns negative numbers to concurrent creates
 * (DataTree.createNode).
 */
export const hasOverflowedSequence = ({ sequence }: SequentialNodeInfo): boolean =>
  sequence < 0 || sequence === 0x7fff_ffff;

/**
 * Sorts znodes by sequence number. The parent's counter is a signed 32-bit integer, so after an overflow the znodes are
 * sorted by czxid instead. If a stat is missing, negative numbers sort last.
 */
export function sortByCreationOrder<T extends SequentialNodeInfo>(nodes: readonly T[]): T[] {
  if (!nodes.some(hasOverflowedSequence)) return nodes.toSorted((a, b) => a.sequence - b.sequence);
  const hasAllStats = nodes.every(({ stat }) => stat !== undefined);
  const sortKey = ({ sequence, stat }: T): bigint =>
    hasAllStats && stat !== undefined ? stat.czxid : BigInt(sequence >>> 0);
  return nodes.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : sortKey(a) > sortKey(b) ? 1 : 0));
}
