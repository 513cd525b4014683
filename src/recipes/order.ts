/** The order in which sequential nodes were made. */

import type { Stat } from '../model/stat.ts';

export interface Numbered {
  readonly sequence: number;
  readonly stat?: Stat | undefined;
}

/**
 * In the order of their numbers. The parent's counter has 32 bits with a sign: once it has overflowed, the transactions
 * that made the nodes tell, and where those are not known, a negative number comes behind the others.
 */
export function inOrder<T extends Numbered>(nodes: readonly T[]): T[] {
  if (!nodes.some(({ sequence }) => sequence < 0)) return nodes.toSorted((a, b) => a.sequence - b.sequence);
  const known = nodes.every(({ stat }) => stat !== undefined);
  const place = ({ sequence, stat }: T): bigint => (known && stat !== undefined ? stat.czxid : BigInt(sequence >>> 0));
  return nodes.toSorted((a, b) => (place(a) < place(b) ? -1 : place(a) > place(b) ? 1 : 0));
}
