/**
 * Restores the saved expansion state of a tree. Paths that are still waiting to be expanded count as expanded, so the
 * saved state stays complete even if the page is reloaded in the meantime.
 */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { isInSubtree, listPathsFromRoot } from '../../../../core/model/znode-path.ts';

/** The kinds of status note which mean that a znode's children are unknown. */
const UNLISTED_NOTE_KINDS = ['failed', 'wide', 'denied'];

export class ExpansionRestorer {
  readonly #model: FlatTree;
  readonly #open: (path: string) => Promise<void>;
  readonly #pending = new Set<string>();
  #running = false;

  /** @param open Lists and expands a znode. It must never reject. */
  constructor(model: FlatTree, open: (path: string) => Promise<void>) {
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
   * Expands every queued path that is now in the tree, from the top down. Paths below a znode that could not be listed
   * stay queued.
   */
  async resume(): Promise<void> {
    if (this.#running) return;
    this.#running = true;
    for (let path = this.#next(); path !== undefined; path = this.#next()) {
      await this.#open(path);
      this.#pending.delete(path);
    }
    this.#running = false;
  }

  /** Removes a subtree from the queue after the user has collapsed it. */
  cancelSubtree(node: string): void {
    for (const path of this.#pending) if (isInSubtree(path, node)) this.#pending.delete(path);
  }

  #next(): string | undefined {
    for (const path of this.#pending) {
      const nodeRef = this.#model.locate(path);
      if (nodeRef !== null && !this.#model.isExpanded(nodeRef)) return path;
      if (nodeRef !== null || this.#isGone(path)) this.#pending.delete(path);
    }
    return undefined;
  }

  /**
   * Returns whether a path that is missing from the tree no longer exists, rather than being hidden below an ancestor
   * that could not be listed.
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
