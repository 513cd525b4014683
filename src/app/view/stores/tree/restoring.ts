/**
 * Restores the saved expansion state of a tree. Paths that are still waiting to be expanded count as expanded, so the
 * saved state stays complete even if the page is reloaded in the meantime.
 */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { isWithin, pathLineage } from '../../../../core/model/zpath.ts';

/** The note kinds which mean that a znode's children are unknown. */
const UNHEARD = ['failed', 'wide', 'denied'];

export class Restoring {
  readonly #model: FlatTree;
  readonly #open: (path: string) => Promise<void>;
  readonly #left = new Set<string>();
  #running = false;

  /** @param open Lists and expands a znode. It must never reject. */
  constructor(model: FlatTree, open: (path: string) => Promise<void>) {
    this.#model = model;
    this.#open = open;
  }

  /** The paths that still have to be expanded, parents before children. */
  get left(): Iterable<string> {
    return this.#left;
  }

  /** Queues paths for `resume` to expand. Parents must come before their children. */
  begin(paths: readonly string[]): void {
    for (const path of paths) this.#left.add(path);
  }

  /**
   * Expands every queued path that is now in the tree, from the top down. Paths below a znode that could not be listed
   * stay queued.
   */
  async goOn(): Promise<void> {
    if (this.#running) return;
    this.#running = true;
    for (let path = this.#next(); path !== undefined; path = this.#next()) {
      await this.#open(path);
      this.#left.delete(path);
    }
    this.#running = false;
  }

  /** Removes a subtree from the queue after the user has collapsed it. */
  closed(node: string): void {
    for (const path of this.#left) if (isWithin(path, node)) this.#left.delete(path);
  }

  #next(): string | undefined {
    for (const path of this.#left) {
      const place = this.#model.locate(path);
      if (place !== null && !this.#model.isExpanded(place)) return path;
      if (place !== null || this.#isGone(path)) this.#left.delete(path);
    }
    return undefined;
  }

  /**
   * Returns whether a path that is missing from the tree no longer exists, rather than being hidden below an ancestor
   * that could not be listed.
   */
  #isGone(path: string): boolean {
    const above = pathLineage(path)
      .reverse()
      .map((ancestor) => this.#model.locate(ancestor))
      .find((place) => place !== null);
    const note = above == null ? undefined : this.#model.listingOf(above)?.note;
    return !UNHEARD.includes(note?.kind ?? '');
  }
}
