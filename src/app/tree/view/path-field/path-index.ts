/**
 * Holds many paths for fuzzy matching. They are stored as a tree in flat arrays, so that a znode costs only its own
 * name, in memory and for each keystroke.
 */

import { MAX_PACKED_PATHS, type PackedPaths } from '#core/model/packed-paths.ts';
import type { TimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import { PathRanker, toScatteredText, toSearchText } from './fuzzy-paths.ts';

/** The root is nobody's child or sibling, so its number also ends a list. */
const ROOT = 0;
/** This leaves room for the znodes that appear after the search. */
const MAX_NODES = 1.25 * MAX_PACKED_PATHS;
const NAMES_PER_STEP = 1_000;

const splitPath = (path: string): string[] => (path === '/' ? [] : path.slice(1).split('/'));

interface Match {
  readonly rank: number;
  readonly length: number;
  readonly path: string;
}

export class PathIndex {
  /** Whether a path was left out because of a limit. */
  isTruncated = false;
  /** A removed znode has an empty name, which also hides its descendants. */
  readonly #names = [''];
  readonly #texts = [''];
  /** Has only the URL-encoded names. */
  readonly #scatteredTexts = new Map<number, string>();
  readonly #lastChild = [ROOT];
  readonly #previousSibling = [ROOT];

  static *unpack({ steps, isTruncated }: PackedPaths): TimeSlicedTask<PathIndex> {
    const index = new PathIndex();
    index.isTruncated = isTruncated;
    // Many names repeat, such as `state` in Kafka. They share their strings.
    const firstByName = new Map<string, number>();
    const open = [ROOT];
    for (let start = 0, end = steps.indexOf('/'); end >= 0; start = end + 1, end = steps.indexOf('/', start)) {
      if (end === start) {
        open.pop();
        continue;
      }
      const name = steps.slice(start, end);
      const first = firstByName.get(name);
      const node = index.#append(open.at(-1) as number, name, first);
      if (first === undefined) firstByName.set(name, node);
      open.push(node);
      if (node % NAMES_PER_STEP === 0) yield;
    }
    return index;
  }

  /**
   * Returns the best matches, best first. Among equal ones, the shorter path comes first.
   *
   * @param onContaining Is called for each match that contains the query's fragments, also beyond the limit.
   */
  match(query: string, limit: number, onContaining?: () => void): string[] {
    const ranker = new PathRanker(query);
    const best: Match[] = [];
    const ancestors: string[] = [];
    const lengths = [0];
    // Holds pairs of a znode and its depth.
    const pending: number[] = [];
    const pushChildren = (parent: number, depth: number): void => {
      for (let node = this.#lastChild[parent] as number; node !== ROOT; node = this.#previousSibling[node] as number)
        if (this.#names[node] !== '') pending.push(node, depth);
    };
    pushChildren(ROOT, 0);
    while (pending.length > 0) {
      const depth = pending.pop() as number;
      const node = pending.pop() as number;
      const name = this.#names[node] as string;
      const text = this.#texts[node] as string;
      const scattered = text === name ? text : (this.#scatteredTexts.get(node) ?? text);
      const length = (lengths[depth] as number) + 1 + name.length;
      const rank = ranker.rank(depth, text, scattered);
      if (rank >= 0 && rank < ranker.scatteredRank) onContaining?.();
      if (rank >= 0 && (best.length < limit || isBetter(rank, length, best[limit - 1] as Match))) {
        const at = best.findIndex((other) => isBetter(rank, length, other));
        const path = ['', ...ancestors.slice(0, depth), name].join('/');
        best.splice(at < 0 ? best.length : at, 0, { rank, length, path });
        if (best.length > limit) best.pop();
      }
      if (this.#lastChild[node] === ROOT) continue;
      ranker.enter(depth, text, scattered);
      ancestors[depth] = name;
      lengths[depth + 1] = length;
      pushChildren(node, depth + 1);
    }
    return best.map(({ path }) => path);
  }

  has(path: string): boolean {
    return this.#createFinder()(path, false) !== undefined;
  }

  listMissing(paths: readonly string[]): string[] {
    const find = this.#createFinder();
    return paths.filter((path) => find(path, false) === undefined);
  }

  /** Adds paths with their ancestors. */
  add(paths: Iterable<string>): void {
    const find = this.#createFinder();
    for (const path of paths) find(path, true);
  }

  /** Removes paths with their descendants. */
  remove(paths: Iterable<string>): void {
    const find = this.#createFinder();
    for (const path of paths) this.#names[find(path, false) ?? ROOT] = '';
  }

  /** Replaces the children of znodes. A child that remains keeps its descendants. */
  setChildren(lists: Iterable<{ readonly path: string; readonly names: Iterable<string> }>): void {
    const children = new Map<number, Map<string, number>>();
    const find = this.#createFinder(children);
    for (const { path, names } of lists) {
      const parent = find(path, true);
      if (parent === undefined) continue;
      const gone = this.#listChildren(parent);
      for (const name of names) if (!gone.delete(name) && this.#append(parent, name) === ROOT) break;
      for (const node of gone.values()) this.#names[node] = '';
      children.delete(parent);
    }
  }

  /** Returns a function that finds a path, and optionally creates it. It lists the children of each parent only once. */
  #createFinder(children = new Map<number, Map<string, number>>()) {
    return (path: string, creates: boolean): number | undefined => {
      let node = ROOT;
      for (const name of splitPath(path)) {
        const known = children.get(node) ?? this.#listChildren(node);
        children.set(node, known);
        node = known.get(name) ?? (creates ? this.#append(node, name) : ROOT);
        if (node === ROOT) return undefined;
        known.set(name, node);
      }
      return node;
    };
  }

  #listChildren(parent: number): Map<string, number> {
    const children = new Map<string, number>();
    for (let node = this.#lastChild[parent] as number; node !== ROOT; node = this.#previousSibling[node] as number)
      if (this.#names[node] !== '') children.set(this.#names[node] as string, node);
    return children;
  }

  /** Returns the new znode, or ROOT if the index is full. `namesake` is a znode with the same name. */
  #append(parent: number, name: string, namesake?: number): number {
    const node = this.#names.length;
    if (node > MAX_NODES) {
      this.isTruncated = true;
      return ROOT;
    }

    const lowered = namesake === undefined ? toSearchText(name) : (this.#texts[namesake] as string);
    const stored = namesake === undefined ? name : (this.#names[namesake] as string);
    const text = lowered === stored ? stored : lowered;

    this.#names.push(stored);
    this.#texts.push(text);
    if (name.includes('%')) this.#scatteredTexts.set(node, toScatteredText(name, text));

    this.#previousSibling.push(this.#lastChild[parent] as number);
    this.#lastChild.push(ROOT);
    this.#lastChild[parent] = node;
    return node;
  }
}

const isBetter = (rank: number, length: number, other: Match): boolean =>
  rank < other.rank || (rank === other.rank && length < other.length);
