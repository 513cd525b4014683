/**
 * Measures the space usage of a tree from the stats of all its znodes. No value is read, and only the current ancestors
 * and the largest items are held in memory.
 */

import { encodeUtf8 } from '#core/base/utf8.ts';
import type { ZnodeDataOrChildListSize, SpaceUsageReport, SubtreeSize } from '../contract.ts';
import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { recordUnreadablePath, scanSubtree, type ScanContext } from '#app/shared/service/znodes/scan-source.ts';

/** The report keeps this many of the largest subtrees by bytes, and as many by znode count. */
const MAX_SUBTREES = 1_000;
const MAX_LARGEST_REPLIES = 50;
/** The size of a getChildren reply with no names: the header and the count. */
const EMPTY_LIST_BYTES = 20;

/** Returns the bytes that a znode's name adds to its parent's getChildren reply. */
const getListEntrySize = (path: string): number => 4 + encodeUtf8(getZnodeName(path)).length;

/**
 * Keeps only the largest of the added items. If two sizes are equal, the item with the shorter path is preferred. A
 * znode is therefore never kept without its ancestors.
 */
class TopItems<T extends { readonly path: string }> {
  readonly #limit: number;
  readonly #order: (a: T, b: T) => number;
  #items: T[] = [];
  #last: T | undefined;

  constructor(limit: number, sizeOf: (item: T) => number) {
    this.#limit = limit;
    this.#order = (a, b) => sizeOf(b) - sizeOf(a) || a.path.length - b.path.length;
  }

  add(item: T): void {
    if (this.#last !== undefined && this.#order(item, this.#last) >= 0) return;
    if (this.#items.push(item) < 2 * this.#limit) return;
    this.#items = this.list();
    this.#last = this.#items.at(-1);
  }

  list(): T[] {
    return this.#items.toSorted(this.#order).slice(0, this.#limit);
  }
}

/** The size of a znode's subtree. The totals are final only after the sizes of all children have been added. */
export interface SubtreeMeasurement extends SubtreeSize {
  readonly depth: number;
  readonly ownBytes: number;
  children: number;
  namesBytes: number;
  isUnlisted?: boolean;
}

const toSubtreeSize = ({ path, bytes, nodes, ephemerals, isLowerBound }: SubtreeSize): SubtreeSize => ({
  path,
  bytes: Math.round(bytes),
  nodes: Math.round(nodes),
  ephemerals: Math.round(ephemerals),
  ...(isLowerBound && { isLowerBound }),
});

/** Collects the largest subtrees, values and child lists for a space usage report. */
export class SpaceUsageReportBuilder {
  readonly #maxDepth: number;
  /**
   * Two pairs of lists. Each pair holds the largest subtrees by bytes and by znode count. The first pair covers all
   * depths, and the second only the root's children. Without the second pair, the descendants of one large child could
   * push the other children out of the report.
   */
  readonly #subtrees = [0, 1].map(() => [
    new TopItems<SubtreeSize>(MAX_SUBTREES, ({ bytes }) => bytes),
    new TopItems<SubtreeSize>(MAX_SUBTREES, ({ nodes }) => nodes),
  ]);
  readonly #values = new TopItems<ZnodeDataOrChildListSize>(MAX_LARGEST_REPLIES, ({ bytes }) => bytes);
  readonly #lists = new TopItems<ZnodeDataOrChildListSize>(MAX_LARGEST_REPLIES, ({ bytes }) => bytes);

  constructor(maxDepth: number) {
    this.#maxDepth = maxDepth;
  }

  add(node: SubtreeMeasurement): void {
    const { path, depth, ownBytes, children, namesBytes, isUnlisted } = node;
    if (depth > 0 && depth <= this.#maxDepth)
      for (const largest of this.#subtrees.slice(0, depth === 1 ? 2 : 1).flat()) largest.add(node);
    if (ownBytes > 0) this.#values.add({ path, bytes: ownBytes, children });
    if (children > 0)
      this.#lists.add({
        path,
        bytes: EMPTY_LIST_BYTES + Math.round(namesBytes),
        children,
        ...(isUnlisted && { isUnlisted }),
      });
  }

  report(total: SubtreeSize, counts: SubtreeScanCounters, estimated: boolean): SpaceUsageReport {
    const subtrees = [...new Set(this.#subtrees.flat().flatMap((largest) => largest.list()))].map(toSubtreeSize);
    return {
      total: toSubtreeSize(total),
      subtrees,
      values: this.#values.list(),
      lists: this.#lists.list(),
      estimated,
      counts,
    };
  }
}

export const createSubtreeMeasurement = (
  path: string,
  depth: number,
  bytes: number,
  ephemeral: boolean,
): SubtreeMeasurement => ({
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
 * @param weight When sampling, the number of children that this child represents. Otherwise 1.
 */
export function addChildMeasurement(parent: SubtreeMeasurement, child: SubtreeMeasurement, weight: number): void {
  parent.bytes += child.bytes * weight;
  if (child.isLowerBound) parent.isLowerBound = true;
  parent.nodes += child.nodes * weight;
  parent.ephemerals += child.ephemerals * weight;
  parent.namesBytes += getListEntrySize(child.path) * weight;
}

/**
 * Measures the subtree at `root` exactly.
 *
 * @param maxDepth Deeper subtrees are included in the totals, but not listed.
 * @throws Any error of `scanSubtree`.
 */
export async function measureSpaceUsage(
  context: ScanContext,
  root: string,
  maxDepth = Infinity,
): Promise<SpaceUsageReport> {
  const builder = new SpaceUsageReportBuilder(maxDepth);
  const open: SubtreeMeasurement[] = [];
  const finishSubtreesUpTo = (path: string | null): void => {
    while (open.length > 1 && open.at(-1)?.path !== path) {
      const node = open.pop() as SubtreeMeasurement;
      const parent = open.at(-1) as SubtreeMeasurement;
      builder.add(node);
      addChildMeasurement(parent, node, 1);
      parent.children++;
    }
  };
  await scanSubtree(context, root, { acl: false, data: false, within: null }, (path, entry) => {
    finishSubtreesUpTo(getParentPath(path));
    if (isSkippedEntry(entry)) recordUnreadablePath(context.counts, path);
    const bytes = isSkippedEntry(entry) ? entry.head?.stat.dataLength : (entry.data?.length ?? entry.stat?.dataLength);
    open.push(createSubtreeMeasurement(path, open.length, bytes ?? 0, entry.kind === 'ephemeral'));
  });
  finishSubtreesUpTo(root);
  const total = open[0] as SubtreeMeasurement;
  builder.add(total);
  return builder.report(total, context.counts, false);
}
