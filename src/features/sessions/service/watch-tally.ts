/** Counts the watches of each session as a server sends them, in memory that does not grow with their number. */

import type { WatchedSubtree } from '../contract.ts';

const MAX_PATHS_PER_SESSION = 1_000;
/** The total length of the paths that are retained for all sessions. */
const MAX_RETAINED_LENGTH = 8_000_000;
/** Fewer paths than this are easier to read than a summary of them. */
const MIN_SUMMARIZED_WATCHES = 20;
const MIN_SUBTREE_SHARE = 0.1;
const MAX_COUNTED_DEPTH = 12;
const MAX_COUNTED_CHILDREN = 200;
const MAX_COUNTED_SUBTREES = 10_000;

export interface SessionWatches {
  /** The number of watches, including those outside the chroot. */
  count: number;
  /** Whether the reply ended within this session's list, so that its counts are lower bounds. */
  isPartial: boolean;
  /** The first watched paths. */
  readonly paths: string[];
  /** The subtrees with most of the watches, largest first. */
  subtrees: WatchedSubtree[];
}

/** A subtree is counted from its first watch or never, so each count is exact. */
interface SubtreeCounter {
  watches: number;
  readonly children: Map<string, SubtreeCounter>;
}

const createCounter = (): SubtreeCounter => ({ watches: 0, children: new Map() });

/** Returns the subtrees that have at least `min` watches besides those of their large children. */
function findLargeSubtrees({ watches, children }: SubtreeCounter, path: string, min: number): WatchedSubtree[] {
  const large = [...children].filter(([, child]) => child.watches >= min);
  const remaining = large.reduce((sum, [, child]) => sum - child.watches, watches);
  return [
    ...(remaining >= min && path !== '' ? [{ path, watches }] : []),
    ...large.flatMap(([name, child]) => findLargeSubtrees(child, `${path}/${name}`, min)),
  ];
}

export class WatchTally {
  readonly sessions = new Map<bigint, SessionWatches>();
  readonly #chroot: string;
  #current: { session: bigint; watches: SessionWatches; root: SubtreeCounter; counters: number } | null = null;
  #retainedLength = 0;

  /** @param chroot The resulting paths are relative to it. */
  constructor(chroot: string) {
    this.#chroot = chroot;
  }

  /** Counts one watch. The watches of a session must follow each other. */
  add(session: bigint, serverPath: string): void {
    if (this.#current?.session !== session) {
      this.end(true);
      const watches = { count: 0, isPartial: false, paths: [], subtrees: [] };
      this.#current = { session, watches, root: createCounter(), counters: 0 };
      this.sessions.set(session, watches);
    }
    const current = this.#current;
    current.watches.count++;
    if (serverPath !== this.#chroot && !serverPath.startsWith(`${this.#chroot}/`)) return;
    const path = serverPath.slice(this.#chroot.length) || '/';
    if (current.watches.paths.length < MAX_PATHS_PER_SESSION && this.#retainedLength < MAX_RETAINED_LENGTH) {
      current.watches.paths.push(path);
      this.#retainedLength += serverPath.length;
    }
    let parent = current.root;
    for (const name of path.split('/', MAX_COUNTED_DEPTH + 2).slice(1, -1)) {
      let counter = parent.children.get(name);
      if (counter === undefined) {
        if (parent.children.size >= MAX_COUNTED_CHILDREN || current.counters >= MAX_COUNTED_SUBTREES) return;
        parent.children.set(name, (counter = createCounter()));
        current.counters++;
      }
      counter.watches++;
      parent = counter;
    }
  }

  /** Ends the list of the current session. */
  end(isComplete: boolean): void {
    if (this.#current === null) return;
    const { watches, root } = this.#current;
    this.#current = null;
    watches.isPartial = !isComplete;
    if (watches.count < MIN_SUMMARIZED_WATCHES) return;
    const subtrees = findLargeSubtrees(root, '', watches.count * MIN_SUBTREE_SHARE);
    watches.subtrees = subtrees.sort((a, b) => b.watches - a.watches);
  }
}
