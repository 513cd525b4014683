/**
 * The lists of children that were asked for last, as they go out (Apache's ResponseCache): when a member joins a group,
 * all who watch it ask for the same list at once. Must hold: a list is forgotten when a child comes or goes.
 */

const LISTS_MAX = 400;
const BYTES_MAX = 8 * 1024 * 1024;

export class ChildrenCache {
  /** By the parent's id, the oldest first. */
  readonly #lists = new Map<number, Uint8Array>();
  #bytes = 0;

  get(parent: number): Uint8Array | undefined {
    return this.#lists.get(parent);
  }

  /** Keeps a list that is not there yet, unless it alone is beyond the bound. */
  keep(parent: number, list: Uint8Array): void {
    if (list.length > BYTES_MAX) return;
    this.#lists.set(parent, list);
    this.#bytes += list.length;
    for (const oldest of this.#lists.keys()) {
      if (this.#lists.size <= LISTS_MAX && this.#bytes <= BYTES_MAX) return;
      this.forget(oldest);
    }
  }

  forget(parent: number): void {
    this.#bytes -= this.#lists.get(parent)?.length ?? 0;
    this.#lists.delete(parent);
  }
}
