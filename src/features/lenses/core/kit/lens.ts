/** What a lens is: how to recognise a product, what each of its nodes means, and what is odd in it. See docs/writing-a-lens.md. */

import type { LensAnswer, LensFinding, LensTable, Phrase } from '../../contract.ts';
import type { Fields } from './fields.ts';
import type { Words } from './phrases.ts';
import type { Tree, ZNode } from './tree.ts';

export interface Recognition {
  /** Whether a value confirms what the names suggest. */
  readonly certain: boolean;
  readonly brief: Phrase;
  readonly ordinary?: boolean;
}

export interface Reading {
  /** Null where too little is known. */
  readonly headline: Phrase | null;
  readonly findings: readonly LensFinding[];
  readonly answers: readonly LensAnswer[];
  readonly tables: readonly LensTable[];
}

/** Nodes by their path below the root (patterns.ts), what they are, and how to read a value that does not explain itself. */
export type NodeKind = readonly [pattern: string, words: Words, value?: 'secret' | ((node: ZNode) => Fields)];

export interface Lens {
  readonly id: string;
  readonly name: string;
  /** Patterns of the paths where it is looked for unasked; `/` is always among them. */
  readonly usual: readonly string[];
  /** Names that are rare elsewhere: whoever opens a path with one has the product looked for above it. */
  readonly telltales: readonly string[];
  /** Whether what is found in several places below one node is one product. */
  readonly gathers?: boolean;
  /** The first that fits a path counts. */
  readonly nodes: readonly NodeKind[];
  /** Reads nothing unless the names of the root's children fit, or it is `expected` here. @returns null: it is something else */
  recognise(tree: Tree, names: readonly string[], expected: boolean): Promise<Recognition | null>;
  read(tree: Tree): Promise<Reading>;
}

/** How many of the wanted names are there. */
export const countOf = (names: readonly string[], wanted: readonly string[]): number =>
  wanted.filter((name) => names.includes(name)).length;
