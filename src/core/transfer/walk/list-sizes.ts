/**
 * Bounds a batch of lists without stats in bytes, from the lists that the walk has received at the same depth. A count
 * bounds only the number of names, and one of Dubbo's is as long as fifty ordinary ones.
 */

import { splitRelativePath } from '../../model/relative-path.ts';
import type { SortedChildNames } from './name-list.ts';

/** A server copies a reply several times while it builds it, so a batch aims to stay below this size. */
const MAX_BATCH_REPLY_BYTES = 256 * 1024;
/** The length of a Dubbo URL. */
const LONG_NAME_BYTES = 1_100;
/** This many lists of 40 Dubbo URLs still fit into one reply. */
export const FIRST_BATCH_LISTS = 6;

/** Whether this many names fit into one reply, even if all of them are long. */
export const fitsWithAnyNames = (names: number): boolean => names * LONG_NAME_BYTES <= MAX_BATCH_REPLY_BYTES;

function locate(relative: string): { depth: number; level: string } {
  const names = splitRelativePath(relative);
  const depth = names.length;
  return { depth, level: depth > 1 ? `${names[0]}/${depth}` : `${depth}` };
}

export class ListSizes {
  readonly #largestBytesByDepth = new Map<number, number>();
  /**
   * The number of lists with names, for each depth of each top-level subtree. Those subtrees often belong to different
   * products, and Kafka's short lists say nothing about Dubbo's.
   */
  readonly #samplesByLevel = new Map<string, number>();

  record(relative: string, names: SortedChildNames): void {
    if (names.count === 0) return;

    const { depth, level } = locate(relative);
    this.#largestBytesByDepth.set(depth, Math.max(this.#largestBytesByDepth.get(depth) ?? 0, names.bytes));
    this.#samplesByLevel.set(level, (this.#samplesByLevel.get(level) ?? 0) + 1);
  }

  /**
   * Returns the share of one batch that a znode's list takes. A list with a share above 1 is sent alone.
   *
   * @param unknownNames The most names that all lists without a stat can have together.
   */
  getBatchShare(relative: string, unknownNames: number): number {
    if (fitsWithAnyNames(unknownNames)) return 0;

    // The first replies may be unlike the others, so a batch grows only with their number.
    const { depth, level } = locate(relative);
    const maxLists = Math.max(FIRST_BATCH_LISTS, 2 * (this.#samplesByLevel.get(level) ?? 0));
    const largestBytes = this.#largestBytesByDepth.get(depth) ?? 0;
    return Math.max(1 / maxLists, largestBytes / MAX_BATCH_REPLY_BYTES);
  }
}
