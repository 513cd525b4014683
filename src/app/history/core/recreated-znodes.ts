/**
 * Recognizes the znodes that an undo has recreated. Such a znode has a new czxid, so the undo of an earlier change
 * would otherwise take it for one that another client has created.
 */

import { isInSubtree } from '#core/model/znode-path.ts';
import type { Recreation, RecreationScope } from '../contract/stored-changes.ts';

/** The ancestors of the root count too, because the change may have created them. */
export const isInScope = (path: string, { root }: RecreationScope): boolean =>
  isInSubtree(path, root) || isInSubtree(root, path);

export class RecreatedZnodes {
  readonly #read: () => AsyncIterable<Recreation>;
  readonly #byPath = new Map<string, Recreation[]>();
  #loading: Promise<void> | undefined;

  /** @param read Yields what undos have recreated. It is called only when a czxid is not the expected one. */
  constructor(read: () => AsyncIterable<Recreation>) {
    this.#read = read;
  }

  /** Returns the recreations that lead to this znode, through any number of undos. */
  async list(path: string, czxid: bigint): Promise<Recreation[]> {
    await (this.#loading ??= this.#readAll());
    const czxids = new Set([czxid]);
    const found: Recreation[] = [];
    // The loop also visits what it adds.
    for (const each of czxids)
      for (const recreation of this.#byPath.get(path) ?? []) {
        if (each < recreation.firstZxid || each > (recreation.lastZxid ?? each)) continue;
        czxids.add(recreation.original);
        found.push(recreation);
      }
    return found;
  }

  async #readAll(): Promise<void> {
    // Most znodes share a few ACLs, and an undo may have recreated millions.
    const acls = new Map<string, Recreation['acl']>();
    for await (const recreation of this.#read()) {
      const { path } = recreation;
      const key = JSON.stringify(recreation.acl);
      const acl = acls.get(key) ?? recreation.acl;
      acls.set(key, acl);
      this.#byPath.set(path, [...(this.#byPath.get(path) ?? []), { ...recreation, acl }]);
    }
  }
}
