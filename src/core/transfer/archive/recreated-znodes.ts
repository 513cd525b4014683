/**
 * Recognizes the znodes that an undo has recreated. Such a znode has a new czxid, so the undo of an earlier change
 * would otherwise take it for one that another client has created.
 */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { isInSubtree } from '../../model/znode-path.ts';
import { asNodeRecord } from '../source.ts';
import { pairZnodeEntriesByPath, type ZnodeEntryStream } from '../walk/pairs.ts';

/** A znode that an undo has created in place of a deleted one. */
export interface Recreation {
  /** The absolute path. */
  readonly path: string;
  /** The czxid of the deleted znode. */
  readonly original: bigint;
  /** The range of the new czxid. An undo that was killed has not recorded its end. */
  readonly firstZxid: bigint;
  readonly lastZxid: bigint | null;
}

/** The subtree and the time of the change that is being undone. */
export interface RecreationScope {
  readonly root: string;
  readonly sinceMs: number;
}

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

/**
 * Yields the recreations of an undo that has imported an archive.
 *
 * @param written The entries of the undo's own archive, with the created znodes.
 * @param imported The entries that it has imported into `root`.
 */
export async function* listImportedRecreations(
  root: string,
  written: ZnodeEntryStream,
  imported: ZnodeEntryStream,
): AsyncGenerator<Recreation> {
  for await (const pairs of pairZnodeEntriesByPath(written, imported))
    for (const { path, a, b } of pairs) {
      const write = asNodeRecord(a)?.write;
      const original = asNodeRecord(b)?.stat?.czxid;
      if (write?.action !== 'create' || original === undefined) continue;

      const firstZxid = write.created === undefined ? original + 1n : BigInt(write.created.firstZxid);
      const lastZxid = write.created === undefined ? null : BigInt(write.created.lastZxid);
      yield { path: toAbsolutePath(root, path), original, firstZxid, lastZxid };
    }
}
