/** The order in which sequential nodes were made. */

import type { Stat } from '../model/stat.ts';

export interface Numbered {
  readonly sequence: number;
  readonly stat?: Stat | undefined;
}

/**
 * Whether a number was given by a counter at its end, and no longer tells the order. A server never lowers a parent's counter
 * (DataTree.createNode): it gives the highest number again and again, and negative ones to creations that come together.
 */
export const isSpent = ({ sequence }: Numbered): boolean => sequence < 0 || sequence === 0x7fff_ffff;

/**
 * In the order of their numbers. The parent's counter has 32 bits with a sign: once it is spent, the transactions
 * that made the nodes tell, and where those are not known, a negative number comes behind the others.
 */
export function inOrder<T extends Numbered>(nodes: readonly T[]): T[] {
  if (!nodes.some(isSpent)) return nodes.toSorted((a, b) => a.sequence - b.sequence);
  const known = nodes.every(({ stat }) => stat !== undefined);
  const place = ({ sequence, stat }: T): bigint => (known && stat !== undefined ? stat.czxid : BigInt(sequence >>> 0));
  return nodes.toSorted((a, b) => (place(a) < place(b) ? -1 : place(a) > place(b) ? 1 : 0));
}
