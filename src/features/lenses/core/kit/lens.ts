/**
 * Defines the interface of a lens, which recognises a product, describes its znodes and reports its problems. See
 * docs/writing-a-lens.md.
 */

import type { LensAnswer, LensFinding, LensTable, LocalizedText } from '../../contract.ts';
import type { DisplayFields } from './fields.ts';
import type { BilingualTemplate } from './phrases.ts';
import type { LensTree, LensNode } from './tree.ts';

export interface LensRecognition {
  /** Whether a znode's value confirms the product, in addition to the znode names. */
  readonly certain: boolean;
  readonly brief: LocalizedText;
  readonly ordinary?: boolean;
}

export interface LensReadResult {
  /** A one-line summary of the product's state, or null if too little is known. */
  readonly headline: LocalizedText | null;
  readonly findings: readonly LensFinding[];
  readonly answers: readonly LensAnswer[];
  readonly tables: readonly LensTable[];
}

/**
 * Describes the znodes that match a path pattern, relative to the product's root. The optional third element marks the
 * value as secret, or decodes it into fields.
 */
export type LensNodeDescription = readonly [
  pattern: string,
  words: BilingualTemplate,
  value?: 'secret' | ((node: LensNode) => DisplayFields),
];

export interface Lens {
  readonly id: string;
  readonly name: string;
  /** The path patterns at which the product is looked for automatically. `/` is always checked too. */
  readonly defaultPaths: readonly string[];
  /**
   * Znode names that are rare outside this product. When the user opens a path with such a name, the path's ancestors
   * are searched for the product.
   */
  readonly markerNames: readonly string[];
  /** Whether matches in sibling subtrees count as one product, as ClickHouse's tables do. */
  readonly mergesSubtrees?: boolean;
  /** The znode descriptions. The first pattern that matches a path is used. */
  readonly nodes: readonly LensNodeDescription[];
  /**
   * Checks whether the tree's root belongs to this product.
   *
   * @param names The root's children. If they do not fit the product and `expected` is false, no requests may be sent.
   * @returns Null if the product is not here.
   */
  recognise(tree: LensTree, names: readonly string[], expected: boolean): Promise<LensRecognition | null>;
  read(tree: LensTree): Promise<LensReadResult>;
}

/** Counts how many of `expectedNames` occur in `names`. */
export const countPresentNames = (names: readonly string[], expectedNames: readonly string[]): number =>
  expectedNames.filter((name) => names.includes(name)).length;
