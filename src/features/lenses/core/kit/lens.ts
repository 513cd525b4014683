/**
 * Defines the interface of a lens, which recognises a product, describes its znodes and reports its problems. See
 * docs/writing-a-lens.md.
 */

import type { LensAnswer, LensFinding, LensTable, Phrase } from '../../contract.ts';
import type { Fields } from './fields.ts';
import type { Words } from './phrases.ts';
import type { Tree, ZNode } from './tree.ts';

export interface Recognition {
  /** Whether a znode's value confirms the product, in addition to the znode names. */
  readonly certain: boolean;
  readonly brief: Phrase;
  readonly ordinary?: boolean;
}

export interface Reading {
  /** A one-line summary of the product's state, or null if too little is known. */
  readonly headline: Phrase | null;
  readonly findings: readonly LensFinding[];
  readonly answers: readonly LensAnswer[];
  readonly tables: readonly LensTable[];
}

/**
 * Describes the znodes that match a path pattern, relative to the product's root. The optional third element marks the
 * value as secret, or decodes it into fields.
 */
export type NodeKind = readonly [pattern: string, words: Words, value?: 'secret' | ((node: ZNode) => Fields)];

export interface Lens {
  readonly id: string;
  readonly name: string;
  /** The path patterns at which the product is looked for automatically. `/` is always checked too. */
  readonly usual: readonly string[];
  /**
   * Znode names that are rare outside this product. Opening a path that contains one starts a search for the product
   * among its ancestors.
   */
  readonly telltales: readonly string[];
  /** Whether matches in several subtrees of one znode are merged into a single product. */
  readonly gathers?: boolean;
  /** The znode descriptions. The first pattern that matches a path is used. */
  readonly nodes: readonly NodeKind[];
  /**
   * Checks whether the tree's root belongs to this product. It must send no requests unless `names`, the root's
   * children, match or `expected` is true.
   *
   * @returns Null if the product is not here.
   */
  recognise(tree: Tree, names: readonly string[], expected: boolean): Promise<Recognition | null>;
  read(tree: Tree): Promise<Reading>;
}

/** Counts how many of `expectedNames` occur in `names`. */
export const countOf = (names: readonly string[], wanted: readonly string[]): number =>
  wanted.filter((name) => names.includes(name)).length;
