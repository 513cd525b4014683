/**
 * What fills a large tree, from some of its nodes: level by level a few children of each folder stand for all of them.
 * Must hold: the requests are bounded whatever the tree is like. One large node among many small ones may be missed.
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
/** Of the folders of one level that are alike wide, the next is listed until so many names have come. */
const NAMES_OF_ALIKE = 20_000;
/** Of the whole sample: a list is one reply, which the server builds in one piece. */
const NAMES_MAX = 1_000_000;
const AT_ONCE_MAX = 16;

/** Folders within a factor of four of each other count as alike wide. */
const widthOf = ({ children }: Measured): number => Math.floor(Math.log2(children) / 2);

/** A file costs nobody anything, and is counted. @throws KeeperError NoNode for the root; as Endpoint.read */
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
  /** Of each folder that was listed: the children that were read, and for how many each stands. */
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

  /** One that was not listed is taken to be like those beside it; without any, its children are counted as empty. */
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
    // The narrow ones first: what they leave of their share goes to the wide ones.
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

  /** Paths of some children: one by chance out of each of so many stretches of the list. */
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
