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
  readonly #byPath = new Map<string, Omit<Recreation, 'path'>[]>();
  #loading: Promise<void> | undefined;

  /** @param read Yields what later undos have recreated. It is called only when a czxid is not the expected one. */
  constructor(read: () => AsyncIterable<Recreation>) {
    this.#read = read;
  }

  load(): Promise<void> {
    return (this.#loading ??= this.#readAll());
  }

  /** Returns the czxids of the deleted znodes that this one replaces, through any number of undos. Call `load` first. */
  listOriginals(path: string, czxid: bigint): bigint[] {
    const chain = new Set([czxid]);
    // The loop also visits what it adds.
    for (const each of chain)
      for (const { original, firstZxid, lastZxid } of this.#byPath.get(path) ?? [])
        if (each >= firstZxid && each <= (lastZxid ?? each)) chain.add(original);
    return [...chain].slice(1);
  }

  async #readAll(): Promise<void> {
    for await (const { path, ...recreation } of this.#read())
      this.#byPath.set(path, [...(this.#byPath.get(path) ?? []), recreation]);
  }
}
