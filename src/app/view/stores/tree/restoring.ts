/**
 * Opens the nodes of a tree as they were left. Must hold: what is still to be opened counts as open, so that what is kept
 * of the tree is whole at any moment, however soon the page is loaded again.
 */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { isWithin, pathLineage } from '../../../../core/model/zpath.ts';

/** With one of these, what a node lists is not known. */
const UNHEARD = ['failed', 'wide', 'denied'];

export class Restoring {
  readonly #model: FlatTree;
  readonly #open: (path: string) => Promise<void>;
  readonly #left = new Set<string>();
  #running = false;

  /** @param open lists a node and shows what it lists; never fails */
  constructor(model: FlatTree, open: (path: string) => Promise<void>) {
    this.#model = model;
    this.#open = open;
  }

  /** What is still to be opened, parents before children. */
  get left(): Iterable<string> {
    return this.#left;
  }

  /** @param paths to be opened by `goOn`; parents before children */
  begin(paths: readonly string[]): void {
    for (const path of paths) this.#left.add(path);
  }

  /** Opens what can be opened by now, top down. What lies below a node that could not be listed waits for it. */
  async goOn(): Promise<void> {
    if (this.#running) return;
    this.#running = true;
    for (let path = this.#next(); path !== undefined; path = this.#next()) {
      await this.#open(path);
      this.#left.delete(path);
    }
    this.#running = false;
  }

  /** A person closed a node, and with it all below. */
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

  /** Whether a node that is not in the tree will not come into it by listing those above once more. */
  #isGone(path: string): boolean {
    const above = pathLineage(path)
      .reverse()
      .map((ancestor) => this.#model.locate(ancestor))
      .find((place) => place !== null);
    const note = above == null ? undefined : this.#model.listingOf(above)?.note;
    return !UNHEARD.includes(note?.kind ?? '');
  }
}
