/**
 * Estimates the space usage of a large tree by sampling a few children of each parent, level by level. The number of
 * requests is bounded for any tree, but one large znode among many small ones may be missed.
 */

import { below, shuffled, type Random } from '../../../core/base/random.ts';
import type { SpaceReport } from '../contract.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { Endpoint } from '../../../core/transfer/endpoint.ts';
import { isSystemPath } from '../../../core/transfer/rules.ts';
import { NodeReader } from '../../../core/transfer/walk/node-reader.ts';
import { noteUnreadable, type Walking } from '../../../app/service/scan/ground.ts';
import { addChild, measured, measureSpace, SpaceTally, type Measured } from './measure-space.ts';

export const SAMPLE_NODES_MAX = 10_000;
const LEVEL_NODES_MAX = 1_000;
/** Parents of one level with a similar number of children are listed until this many names have been received. */
const NAMES_OF_ALIKE = 20_000;
/**
 * The limit on names for the whole sample. Listing is costly, because the server builds each child list as a single
 * reply.
 */
const NAMES_MAX = 1_000_000;
const AT_ONCE_MAX = 16;

/** Groups parents by their number of children. The counts in one class are within a factor of four. */
const widthOf = ({ children }: Measured): number => Math.floor(Math.log2(children) / 2);

/**
 * Estimates space usage from a sample. A file is measured exactly instead, because that puts no load on a server.
 *
 * @throws KeeperError (NoNode) if `root` does not exist, or any read error of the endpoint.
 */
export async function sampleSpace(
  walking: Walking,
  root: string,
  random: Random,
  depthMax = Infinity,
): Promise<SpaceReport> {
  const { endpoint } = walking.ground;
  if (endpoint === null) return measureSpace(walking, root, depthMax);
  const client = await endpoint.client();
  return new Sample(
    walking,
    endpoint,
    random,
    (path) => isSystemPath(client, path) && !isSystemPath(client, root),
  ).take(root, depthMax);
}

class Sample {
  readonly #walking: Walking;
  readonly #reader: NodeReader;
  readonly #random: Random;
  readonly #isLeftOut: (path: string) => boolean;
  /** For each listed parent, the children that were sampled and the number of children that each represents. */
  readonly #drawn = new Map<Measured, { readonly children: Measured[]; readonly weight: number }>();
  #names = 0;

  constructor(walking: Walking, endpoint: Endpoint, random: Random, isLeftOut: (path: string) => boolean) {
    this.#walking = walking;
    this.#reader = new NodeReader(endpoint, false);
    this.#random = random;
    this.#isLeftOut = isLeftOut;
  }

  async take(root: string, depthMax: number): Promise<SpaceReport> {
    const total = await this.#read(root, 0);
    if (total === null) throw new KeeperError(ErrorCode.NoNode, root);
    const levels: Measured[][] = [];
    for (let level = [total]; level.length > 0; level = await this.#levelBelow(level)) levels.unshift(level);
    const tally = new SpaceTally(depthMax);
    for (const level of levels) {
      for (const node of level) {
        if (node.children > 0) this.#estimate(node, level);
        tally.add(node);
      }
    }
    return tally.report(
      total,
      this.#walking.counts,
      levels.flat().some((node) => node.children > 0 && this.#drawn.get(node)?.weight !== 1),
    );
  }

  /**
   * Estimates a parent's subtree. An unlisted parent is assumed to resemble the sampled ones of its level and width
   * class. If there are none, its children count as empty.
   */
  #estimate(folder: Measured, level: readonly Measured[]): void {
    const own = this.#drawn.get(folder);
    const children =
      own?.children ??
      level.flatMap((other) => (widthOf(other) === widthOf(folder) ? (this.#drawn.get(other)?.children ?? []) : []));
    for (const child of children) addChild(folder, child, own?.weight ?? folder.children / children.length);
    if (own !== undefined || children.length > 0) return;
    addChild(
      folder,
      measured(joinPath(folder.path, String(folder.children)), folder.depth + 1, 0, false),
      folder.children,
    );
  }

  async #read(path: string, depth: number): Promise<Measured | null> {
    const { control, counts, onStep } = this.#walking;
    await control.grant(1);
    const head = await this.#reader.head(path);
    counts.nodes++;
    await onStep();
    if (head.absent === null)
      return {
        ...measured(path, depth, head.stat.dataLength, head.stat.ephemeralOwner !== 0n),
        children: head.stat.numChildren,
      };
    if (head.absent === 'vanished') return null;
    noteUnreadable(counts, path);
    return measured(path, depth, 0, false);
  }

  async #levelBelow(level: readonly Measured[]): Promise<Measured[]> {
    const {
      control: { signal },
      counts,
    } = this.#walking;
    let room = Math.min(LEVEL_NODES_MAX, Math.ceil((SAMPLE_NODES_MAX - counts.nodes) / 4));
    // Parents with few children come first, so that the unused part of their share goes to those with many.
    const folders = this.#toList(level, room).sort((a, b) => a.children - b.children);
    const shares = folders.map(({ children }, at) => {
      const share = Math.min(children, Math.floor(room / (folders.length - at)));
      room -= share;
      return share;
    });
    const drawn = await mapPooled(folders, AT_ONCE_MAX, signal, async (folder, at) =>
      (await this.#draw(folder, shares[at] as number)).map((path) => ({ folder, path })),
    );
    await mapPooled(drawn.flat(), AT_ONCE_MAX, signal, async ({ folder, path }) => {
      const child = await this.#read(path, folder.depth + 1);
      if (child !== null) this.#drawn.get(folder)?.children.push(child);
    });
    return folders.flatMap((folder) => this.#drawn.get(folder)?.children ?? []);
  }

  #toList(level: readonly Measured[], most: number): Measured[] {
    const namesByWidth = new Map<number, number>();
    const folders: Measured[] = [];
    for (const node of shuffled(this.#random, level)) {
      const names = namesByWidth.get(widthOf(node)) ?? 0;
      if (
        node.children === 0 ||
        folders.length >= most ||
        names >= NAMES_OF_ALIKE ||
        this.#names + node.children > NAMES_MAX
      )
        continue;
      namesByWidth.set(widthOf(node), names + node.children);
      this.#names += node.children;
      folders.push(node);
    }
    return folders;
  }

  /** Divides the child list into `share` equal segments, and returns the path of one random child from each. */
  async #draw(folder: Measured, share: number): Promise<string[]> {
    await this.#walking.control.grant(1);
    const listing = await this.#reader.names(folder.path);
    if (listing.absent === 'unreadable') noteUnreadable(this.#walking.counts, folder.path);
    const count = listing.absent === null ? listing.names.count : 0;
    const taken = Math.min(share, count);
    this.#drawn.set(folder, { children: [], weight: taken === 0 ? 1 : count / taken });
    if (listing.absent !== null) return [];
    const startOf = (stretch: number): number => Math.floor((stretch * count) / taken);
    return Array.from({ length: taken }, (_, at) =>
      joinPath(folder.path, listing.names.at(startOf(at) + below(this.#random, startOf(at + 1) - startOf(at)))),
    ).filter((path) => !this.#isLeftOut(path));
  }
}
