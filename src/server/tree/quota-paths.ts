/** Finds the quota that applies to a znode (Apache's PathTrie). */

import { getParentPath } from '../../core/model/znode-path.ts';

/** The paths that have a quota, that is, a `zookeeper_limits` znode below /zookeeper/quota. */
export class QuotaRootPaths {
  readonly #paths = new Set<string>();

  get size(): number {
    return this.#paths.size;
  }

  add(path: string): void {
    this.#paths.add(path);
  }

  delete(path: string): void {
    this.#paths.delete(path);
  }

  clear(): void {
    this.#paths.clear();
  }

  /** Returns the path itself or its closest ancestor that has a quota. */
  findQuotaRoot(path: string): string | undefined {
    if (this.#paths.size === 0) return undefined;
    for (let at: string | null = path; at !== null && at !== '/'; at = getParentPath(at)) {
      if (this.#paths.has(at)) return at;
    }
    return undefined;
  }
}
