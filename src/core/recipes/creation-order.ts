/** Sorts sequential znodes in the order in which they were created. */

import type { Stat } from '../model/stat.ts';

export interface SequenceNumberAndStat {
  readonly sequence: number;
  readonly stat?: Stat | undefined;
}

/**
 * Whether the parent's 32-bit sequence counter has overflowed. If so, the sequence number no longer shows the creation
 * order. After an overflow, the server assigns the maximum number again and again, and concurrent creates get negative
 * numbers (DataTree.createNode).
 */
export const hasOverflowedSequence = ({ sequence }: SequenceNumberAndStat): boolean =>
  sequence < 0 || sequence === 0x7fff_ffff;

/**
 * Sorts znodes by sequence number. If the parent's signed 32-bit counter has overflowed, they are sorted by czxid
 * instead. If that is impossible because a stat is missing, the negative sequence numbers are placed last.
 */
export function sortByCreationOrder<T extends SequenceNumberAndStat>(nodes: readonly T[]): T[] {
  if (!nodes.some(hasOverflowedSequence)) return nodes.toSorted((a, b) => a.sequence - b.sequence);
  const hasAllStats = nodes.every(({ stat }) => stat !== undefined);
  const sortKey = ({ sequence, stat }: T): bigint =>
    hasAllStats && stat !== undefined ? stat.czxid : BigInt(sequence >>> 0);
  return nodes.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : sortKey(a) > sortKey(b) ? 1 : 0));
}
