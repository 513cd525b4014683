/**
 * Caches the encoded child lists of recent getChildren requests (Apache's ResponseCache). This helps when a child is
 * added to a znode with many watchers, because all of them then request the same list at once. The caller must
 * invalidate a znode's list whenever a child is added or removed.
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

  /**
   * Caches the child list of a znode. The caller must ensure that the znode has no cached list yet. A list that is
   * larger than the whole cache is not stored.
   */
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
