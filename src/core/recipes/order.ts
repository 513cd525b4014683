/** Sorts sequential znodes in the order in which they were created. */

import type { Stat } from '../model/stat.ts';

export interface Numbered {
  readonly sequence: number;
  readonly stat?: Stat | undefined;
}

/**
 * Whether the number comes from an exhausted counter, and so no longer reflects creation order. A server never lowers a
 * parent's counter (DataTree.createNode). It repeats the highest number, and assigns negative numbers to concurrent
 * creates.
 */
export const isSpent = ({ sequence }: Numbered): boolean => sequence < 0 || sequence === 0x7fff_ffff;

/**
 * Sorts znodes by sequence number. The parent's counter is a signed 32-bit integer, so after an overflow the znodes are
 * sorted by czxid instead. If a stat is missing, negative numbers sort last.
 */
export function inOrder<T extends Numbered>(nodes: readonly T[]): T[] {
  if (!nodes.some(isSpent)) return nodes.toSorted((a, b) => a.sequence - b.sequence);
  const known = nodes.every(({ stat }) => stat !== undefined);
  const place = ({ sequence, stat }: T): bigint => (known && stat !== undefined ? stat.czxid : BigInt(sequence >>> 0));
  return nodes.toSorted((a, b) => (place(a) < place(b) ? -1 : place(a) > place(b) ? 1 : 0));
}
