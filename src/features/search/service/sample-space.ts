/**
 * Estimates the space usage of a large tree by sampling a few children of each parent, level by level. The number of
 * requests is bounded for any tree, but one large znode among many small ones may be missed.
 */

import { randomIntBelow, createShuffledCopy, type Random } from '#core/base/random.ts';
import type { SpaceUsageReport } from '../contract.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { reportLimit } from '#core/model/completeness.ts';
import { isWideParent, TYPICAL_NAME_BYTES, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { joinPath } from '#core/model/znode-path.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { isSystemPath } from '#core/transfer/path-guards.ts';
import { NodeReader } from '#core/transfer/walk/node-reader.ts';
import { recordUnreadablePath, type ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import {
  addChildMeasurement,
  createSubtreeMeasurement,
  measureSpaceUsage,
  SpaceUsageReportBuilder,
  type SubtreeMeasurement,
} from './measure-space.ts';

export const MAX_ZNODES_IN_SPACE_USAGE_SAMPLE = 10_000;
const MAX_NODES_PER_LEVEL = 1_000;
/**
 * The maximum number of child names to list for the whole sample. Listing is costly, because the server builds each
 * child list as a single reply.
 */
const MAX_TOTAL_NAMES = 10 * WIDE_PARENT_CHILDREN;
const MAX_NAMED_PARENTS = 5;

/**
 * Returns the number of the group (width class) that a parent belongs to, based on its child count. The child counts in
 * one group differ by less than a factor of four.
 */
const getWidthClass = ({ children }: SubtreeMeasurement): number => Math.floor(Math.log2(children) / 2);

/**
 * Estimates space usage from a sample of znodes. If the source is a file, all znodes are measured instead, because
 * reading a file puts no load on a server.
 *
 * @param maxChildren A parent with more children is not listed.
 * @throws KeeperError (NoNode) if `root` does not exist, or any error from reading the znodes.
 */
export async function estimateSpaceUsage(
  context: ScanContext,
  root: string,
  random: Random,
  maxDepth = Infinity,
  maxChildren = WIDE_PARENT_CHILDREN,
): Promise<SpaceUsageReport> {
  const { endpoint } = context.source;
  if (endpoint === null) return measureSpaceUsage(context, root, maxDepth);
  const client = await endpoint.client();
  return new SpaceSampler(
    context,
    endpoint,
    random,
    (path) => isSystemPath(client, path) && !isSystemPath(client, root),
    maxChildren,
  ).run(root, maxDepth);
}

class SpaceSampler {
  readonly #context: ScanContext;
  readonly #endpoint: TransferEnsembleConnection;
  readonly #reader: NodeReader;
  readonly #random: Random;
  readonly #isExcluded: (path: string) => boolean;
  /**
   * For each parent whose children were listed, the sampled children. `weight` is the number of real children that one
   * sampled child represents.
   */
  readonly #samples = new Map<
    SubtreeMeasurement,
    { readonly children: SubtreeMeasurement[]; readonly weight: number }
  >();
  readonly #stats = new Map<string, Stat>();
  readonly #maxChildren: number;
  #names = 0;

  constructor(
    context: ScanContext,
    endpoint: TransferEnsembleConnection,
    random: Random,
    isExcluded: (path: string) => boolean,
    maxChildren: number,
  ) {
    this.#maxChildren = maxChildren;
    this.#context = context;
    this.#endpoint = endpoint;
    this.#reader = new NodeReader(endpoint, false);
    this.#random = random;
    this.#isExcluded = isExcluded;
  }

  async run(root: string, maxDepth: number): Promise<SpaceUsageReport> {
    const total = await this.#read(root, 0);
    if (total === null) throw new KeeperError(ErrorCode.NoNode, root);
    const levels: SubtreeMeasurement[][] = [];
    for (let level = [total]; level.length > 0; level = await this.#sampleNextLevel(level)) levels.unshift(level);
    const builder = new SpaceUsageReportBuilder(maxDepth);
    for (const level of levels) {
      for (const node of level) {
        if (node.children > 0) this.#estimate(node, level);
        builder.add(node);
      }
    }
    const parents = levels.flat().filter(({ children }) => children > 0);
    const isEstimated = parents.some((node) => this.#samples.get(node)?.weight !== 1);
    const incomplete = parents
      .filter((node) => node.isUnlisted && isWideParent(node.children))
      .sort((a, b) => b.children - a.children)
      .slice(0, MAX_NAMED_PARENTS)
      .flatMap(({ path, children }) =>
        reportLimit(true, 'children', children > this.#maxChildren ? this.#maxChildren : WIDE_PARENT_CHILDREN, path),
      );
    return {
      ...builder.report(total, this.#context.counts, isEstimated),
      ...(incomplete.length > 0 && { incomplete }),
    };
  }

  /**
   * Estimates the size of a parent's subtree from its sampled children. If none of its children were sampled, the
   * estimate uses the samples of other parents at the same level with a similar child count. If those parents have no
   * samples either, the sizes are only lower bounds.
   */
  #estimate(parent: SubtreeMeasurement, level: readonly SubtreeMeasurement[]): void {
    const own = this.#samples.get(parent);
    const children =
      own?.children ??
      level.flatMap((other) =>
        getWidthClass(other) === getWidthClass(parent) ? (this.#samples.get(other)?.children ?? []) : [],
      );
    for (const child of children) addChildMeasurement(parent, child, own?.weight ?? parent.children / children.length);
    parent.isUnlisted = own === undefined;
    if (own !== undefined || children.length > 0) return;
    parent.isLowerBound = true;
    parent.nodes += parent.children;
    parent.namesBytes += parent.children * TYPICAL_NAME_BYTES;
  }

  async #read(path: string, depth: number): Promise<SubtreeMeasurement | null> {
    const { control, counts, onStep } = this.#context;
    await control.acquire(1);
    const head = await this.#reader.readMetadata(path);
    counts.nodes++;
    await onStep();
    if (head.absent === null) this.#stats.set(path, head.stat);
    if (head.absent === null)
      return {
        ...createSubtreeMeasurement(path, depth, head.stat.dataLength, isEphemeralStat(head.stat)),
        children: head.stat.numChildren,
      };
    if (head.absent === 'vanished') return null;
    recordUnreadablePath(counts, path);
    return createSubtreeMeasurement(path, depth, 0, false);
  }

  async #sampleNextLevel(level: readonly SubtreeMeasurement[]): Promise<SubtreeMeasurement[]> {
    const {
      control: { signal },
      counts,
    } = this.#context;
    let budget = Math.min(MAX_NODES_PER_LEVEL, Math.ceil((MAX_ZNODES_IN_SPACE_USAGE_SAMPLE - counts.nodes) / 4));
    // Divide the number of znodes to sample among the parents. Start with the parents that have the fewest children. If
    // such a parent cannot use its whole share, the rest goes to the larger parents.
    const parents = this.#selectParents(level, budget).sort((a, b) => a.children - b.children);
    const shares = parents.map(({ children }, index) => {
      const share = Math.min(children, Math.floor(budget / (parents.length - index)));
      budget -= share;
      return share;
    });
    const drawn = await this.#endpoint.scheduler.map(parents, signal, async (parent, index) =>
      (await this.#sampleChildren(parent, shares[index] as number)).map((path) => ({ folder: parent, path })),
    );
    await this.#endpoint.scheduler.map(drawn.flat(), signal, async ({ folder: parent, path }) => {
      const child = await this.#read(path, parent.depth + 1);
      if (child !== null) this.#samples.get(parent)?.children.push(child);
    });
    return parents.flatMap((parent) => this.#samples.get(parent)?.children ?? []);
  }

  #selectParents(level: readonly SubtreeMeasurement[], limit: number): SubtreeMeasurement[] {
    const namesByWidth = new Map<number, number>();
    const parents: SubtreeMeasurement[] = [];
    for (const node of createShuffledCopy(this.#random, level)) {
      const names = namesByWidth.get(getWidthClass(node)) ?? 0;
      if (
        node.children === 0 ||
        parents.length >= limit ||
        names + node.children > (isWideParent(node.children) ? this.#maxChildren : WIDE_PARENT_CHILDREN) ||
        this.#names + node.children > MAX_TOTAL_NAMES
      )
        continue;
      namesByWidth.set(getWidthClass(node), names + node.children);
      this.#names += node.children;
      parents.push(node);
    }
    return parents;
  }

  /** Divides the child list into `share` equal segments, and returns the path of one random child from each. */
  async #sampleChildren(parent: SubtreeMeasurement, share: number): Promise<string[]> {
    await this.#context.control.acquire(1);
    const listing = await this.#reader.readChildren(parent.path, this.#stats.get(parent.path));
    if (listing.absent === 'unreadable') recordUnreadablePath(this.#context.counts, parent.path);
    const count = listing.absent === null ? listing.names.count : 0;
    const taken = Math.min(share, count);
    this.#samples.set(parent, { children: [], weight: taken === 0 ? 1 : count / taken });
    if (listing.absent !== null) return [];
    const startOf = (segment: number): number => Math.floor((segment * count) / taken);
    return Array.from({ length: taken }, (_, index) =>
      joinPath(
        parent.path,
        listing.names.at(startOf(index) + randomIntBelow(this.#random, startOf(index + 1) - startOf(index))),
      ),
    ).filter((path) => !this.#isExcluded(path));
  }
}
