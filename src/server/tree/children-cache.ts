/**
 * Caches the encoded child lists of recent getChildren requests (Apache's ResponseCache). When a member joins a group,
 * all watchers request the same list at once. An entry must be invalidated whenever a child is added or removed.
 */

const MAX_LISTS = 400;
const MAX_BYTES = 8 * 1024 * 1024;

export class ChildrenCache {
  /** The lists by parent id, oldest first. */
  readonly #lists = new Map<number, Uint8Array>();
  #bytes = 0;

  get(parent: number): Uint8Array | undefined {
    return this.#lists.get(parent);
  }

  /** Caches a list that is not cached yet, unless it alone exceeds the size limit. */
  set(parent: number, list: Uint8Array): void {
    if (list.length > MAX_BYTES) return;
    this.#lists.set(parent, list);
    this.#bytes += list.length;
    for (const oldest of this.#lists.keys()) {
      if (this.#lists.size <= MAX_LISTS && this.#bytes <= MAX_BYTES) return;
      this.invalidate(oldest);
    }
  }

  invalidate(parent: number): void {
    this.#bytes -= this.#lists.get(parent)?.length ?? 0;
    this.#lists.delete(parent);
  }
}
