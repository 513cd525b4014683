/**
 * Expands the tree rows that were expanded when the tree's state was last saved. Rows that are still queued for
 * expansion are saved as expanded too, so reloading the page during the restore loses none of them.
 */

import type { FlatTree } from '../rows/flat-tree.ts';
import { isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';

/**
 * The reasons why a znode's children are not loaded in the tree: the request failed, there are too many children, or
 * access was denied.
 */
const UNLISTED_NOTE_KINDS = ['failed', 'wide', 'denied'];

/** Lists a znode immediately, and expands it after the promise has resolved. It must never reject. */
type OpenFn = (path: string, after: Promise<void>) => Promise<void>;

export class TreeExpansionRestorer {
  readonly #model: FlatTree;
  readonly #open: OpenFn;
  readonly #pending = new Set<string>();
  #running = false;

  constructor(model: FlatTree, open: OpenFn) {
    this.#model = model;
    this.#open = open;
  }

  /** The paths that still have to be expanded, parents before children. */
  get pendingPaths(): Iterable<string> {
    return this.#pending;
  }

  /** Queues paths for `resume` to expand. Parents must come before their children. */
  enqueue(paths: readonly string[]): void {
    for (const path of paths) this.#pending.add(path);
  }

  /**
   * Lists the queued paths concurrently, and expands them from the top down. Paths below a znode that could not be
   * listed stay queued.
   */
  async resume(): Promise<void> {
    if (this.#running) return;
    this.#running = true;
    for (let paths = this.#listNext(); paths.length > 0; paths = this.#listNext()) {
      let previous = Promise.resolve();
      for (const path of paths)
        previous = this.#open(path, previous).then(() => {
          if (this.#model.locate(path) !== null) this.#pending.delete(path);
        });
      await previous;
    }
    this.#running = false;
  }

  /** Removes a subtree from the queue after the user has collapsed it. */
  cancelSubtree(node: string): void {
    for (const path of this.#pending) if (isInSubtree(path, node)) this.#pending.delete(path);
  }

  /** Returns the queued paths that have a collapsed row, together with the queued paths below them. */
  #listNext(): string[] {
    const paths: string[] = [];
    for (const path of this.#pending) {
      const nodeRef = this.#model.locate(path);
      if (nodeRef === null ? paths.some((each) => isInSubtree(path, each)) : !this.#model.isExpanded(nodeRef))
        paths.push(path);
      else if (nodeRef !== null || this.#isGone(path)) this.#pending.delete(path);
    }
    return paths;
  }

  /**
   * For a path that has no row in the tree, returns whether its znode was deleted. Returns false if the children of an
   * ancestor could not be loaded, because the znode may then still exist.
   */
  #isGone(path: string): boolean {
    const nearestAncestor = listPathsFromRoot(path)
      .reverse()
      .map((ancestor) => this.#model.locate(ancestor))
      .find((nodeRef) => nodeRef !== null);
    const note = nearestAncestor == null ? undefined : this.#model.listingOf(nearestAncestor)?.note;
    return !UNLISTED_NOTE_KINDS.includes(note?.kind ?? '');
  }
}
