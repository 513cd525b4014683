/**
 * Measures the space usage of a tree from the stats of all its znodes. No value is read, and only the current ancestors
 * and the largest items are held in memory.
 */

import { encodeUtf8 } from '../../../core/base/text.ts';
import type { Bulk, SpaceReport, Subtree } from '../contract.ts';
import type { WalkCounts } from '../../../app/contract/scan.ts';
import { nodeName, parentPath } from '../../../core/model/zpath.ts';
import { isLeft } from '../../../core/transfer/source.ts';
import { noteUnreadable, visitAll, type Walking } from '../../../app/service/scan/ground.ts';

/** The number of largest subtrees that are kept by size, and again by znode count. */
const SUBTREES_MAX = 1_000;
const BULKS_MAX = 50;
/** The size of a getChildren reply with no names: the header and the count. */
const EMPTY_LIST_BYTES = 20;

/** Returns the bytes that a znode's name adds to its parent's getChildren reply. */
const listedBytes = (path: string): number => 4 + encodeUtf8(nodeName(path)).length;

/**
 * Keeps the largest items of a stream. On a tie the shorter path wins, so that no znode is kept without its ancestors.
 */
class Largest<T extends { readonly path: string }> {
  readonly #most: number;
  readonly #order: (a: T, b: T) => number;
  #kept: T[] = [];
  #last: T | undefined;

  constructor(most: number, sizeOf: (item: T) => number) {
    this.#most = most;
    this.#order = (a, b) => sizeOf(b) - sizeOf(a) || a.path.length - b.path.length;
  }

  add(item: T): void {
    if (this.#last !== undefined && this.#order(item, this.#last) >= 0) return;
    if (this.#kept.push(item) < 2 * this.#most) return;
    this.#kept = this.list();
    this.#last = this.#kept.at(-1);
  }

  list(): T[] {
    return this.#kept.toSorted(this.#order).slice(0, this.#most);
  }
}

/** The size of a znode's subtree, which is complete once all its children have been added. */
export interface Measured extends Subtree {
  readonly depth: number;
  readonly ownBytes: number;
  children: number;
  namesBytes: number;
}

const subtreeOf = ({ path, bytes, nodes, ephemerals }: Subtree): Subtree => ({
  path,
  bytes: Math.round(bytes),
  nodes: Math.round(nodes),
  ephemerals: Math.round(ephemerals),
});

/** Collects the largest subtrees, values and child lists for a space usage report. */
export class SpaceTally {
  readonly #depthMax: number;
  /**
   * The children of the root have separate lists, so that the contents of one large subtree cannot push out its smaller
   * siblings.
   */
  readonly #subtrees = [0, 1].map(() => [
    new Largest<Subtree>(SUBTREES_MAX, ({ bytes }) => bytes),
    new Largest<Subtree>(SUBTREES_MAX, ({ nodes }) => nodes),
  ]);
  readonly #values = new Largest<Bulk>(BULKS_MAX, ({ bytes }) => bytes);
  readonly #lists = new Largest<Bulk>(BULKS_MAX, ({ bytes }) => bytes);

  constructor(depthMax: number) {
    this.#depthMax = depthMax;
  }

  add(node: Measured): void {
    const { path, depth, ownBytes, children, namesBytes } = node;
    if (depth > 0 && depth <= this.#depthMax)
      for (const largest of this.#subtrees.slice(0, depth === 1 ? 2 : 1).flat()) largest.add(node);
    if (ownBytes > 0) this.#values.add({ path, bytes: ownBytes, children });
    if (children > 0) this.#lists.add({ path, bytes: EMPTY_LIST_BYTES + Math.round(namesBytes), children });
  }

  report(total: Subtree, counts: WalkCounts, estimated: boolean): SpaceReport {
    const subtrees = [...new Set(this.#subtrees.flat().flatMap((largest) => largest.list()))].map(subtreeOf);
    return {
      total: subtreeOf(total),
      subtrees,
      values: this.#values.list(),
      lists: this.#lists.list(),
      estimated,
      counts,
    };
  }
}

export const measured = (path: string, depth: number, bytes: number, ephemeral: boolean): Measured => ({
  path,
  depth,
  bytes,
  ownBytes: bytes,
  nodes: 1,
  ephemerals: Number(ephemeral),
  children: 0,
  namesBytes: 0,
});

/**
 * Adds a child's sizes to its parent.
 *
 * @param weight The number of children that this one represents in a sample.
 */
export function addChild(parent: Measured, child: Measured, weight: number): void {
  parent.bytes += child.bytes * weight;
  parent.nodes += child.nodes * weight;
  parent.ephemerals += child.ephemerals * weight;
  parent.namesBytes += listedBytes(child.path) * weight;
}

/**
 * Measures the subtree at `root` exactly.
 *
 * @param maxDepth Deeper subtrees are included in the totals, but not listed.
 * @throws Any error of `scanSubtree`.
 */
export async function measureSpace(walking: Walking, root: string, depthMax = Infinity): Promise<SpaceReport> {
  const tally = new SpaceTally(depthMax);
  const open: Measured[] = [];
  const closeUpTo = (path: string | null): void => {
    while (open.length > 1 && open.at(-1)?.path !== path) {
      const node = open.pop() as Measured;
      const parent = open.at(-1) as Measured;
      tally.add(node);
      addChild(parent, node, 1);
      parent.children++;
    }
  };
  await visitAll(walking, root, { acl: false, data: false, within: null }, (path, entry) => {
    closeUpTo(parentPath(path));
    if (isLeft(entry)) noteUnreadable(walking.counts, path);
    const bytes = isLeft(entry) ? entry.head?.stat.dataLength : (entry.data?.length ?? entry.stat?.dataLength);
    open.push(measured(path, open.length, bytes ?? 0, entry.kind === 'ephemeral'));
  });
  closeUpTo(root);
  const total = open[0] as Measured;
  tally.add(total);
  return tally.report(total, walking.counts, false);
}
