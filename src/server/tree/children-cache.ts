/**
 * Caches the encoded child lists of recent getChildren requests (Apache's ResponseCache). When a member joins a group,
 * all watchers request the same list at once. An entry must be invalidated whenever a child is added or removed.
 */

const LISTS_MAX = 400;
const BYTES_MAX = 8 * 1024 * 1024;

export class ChildrenCache {
  /** The lists by parent id, oldest first. */
  readonly #lists = new Map<number, Uint8Array>();
  #bytes = 0;

  get(parent: number): Uint8Array | undefined {
    return this.#lists.get(parent);
  }

  /** Caches a list that is not cached yet, unless it alone exceeds the size limit. */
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
