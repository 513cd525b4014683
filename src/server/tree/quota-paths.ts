/** Which quota a node counts towards (Apache's PathTrie). */

import { parentPath } from '../../core/model/zpath.ts';

/** The paths that have a limits node. */
export class QuotaPaths {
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

  /** The deepest path with a quota at or above this one. */
  above(path: string): string | undefined {
    if (this.#paths.size === 0) return undefined;
    for (let at: string | null = path; at !== null && at !== '/'; at = parentPath(at)) {
      if (this.#paths.has(at)) return at;
    }
    return undefined;
  }
}
