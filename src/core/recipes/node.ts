/** What the recogniser is given, and what it says. */

import type { Confidence } from '../model/confidence.ts';
import type { Stat } from '../model/stat.ts';

/** A child of a folder. What is left out was not read. */
export interface RecipeNode {
  readonly name: string;
  readonly stat?: Stat | undefined;
  readonly value?: Uint8Array | null | undefined;
}

export interface Folder {
  /** Its last name tells an election from a lock where both have nodes of the same names. */
  readonly path: string;
  readonly stat?: Stat | undefined;
  readonly value?: Uint8Array | null | undefined;
  readonly children: readonly RecipeNode[];
  /** Children of other nodes that belong to it, by what stands behind its path: `/leases`, `-__lock__`. */
  readonly beside?: Readonly<Record<string, readonly RecipeNode[]>>;
  /** The keys of `beside` whose znodes do not exist or could not be read. */
  readonly missing?: readonly string[];
}

export const RECIPE_KINDS = [
  'lock',
  'readWriteLock',
  'semaphore',
  'election',
  'lease',
  'barrier',
  'queue',
  'group',
  'service',
  'nameTable',
  'sequence',
] as const;
export type RecipeKind = (typeof RECIPE_KINDS)[number];

/** One that takes part. */
export interface Place {
  /** Behind the folder's path: `/x-lock-0000000001`; empty where the folder itself is the node. */
  readonly node: string;
  /** Of a lock that readers share. */
  readonly mode: 'read' | 'write' | null;
  readonly stat: Stat | null;
  /** What its value says of it, where that is short and readable. */
  readonly who: string | null;
  /** Its value says that it leads the others. */
  readonly claimsLead: boolean;
}

export interface Recipe {
  readonly kind: RecipeKind;
  /** Confirmed if the znodes follow a library's recipe, and inferred if they only resemble one. */
  readonly confidence: Confidence;
  /** The class, or the product, that names its nodes so: `Curator InterProcessMutex`. Null: many do. */
  readonly madeBy: string | null;
  /** Those who have it, lead, take part, or are being worked on, in their order. */
  readonly holders: readonly Place[];
  /** In the order in which they get it; of a service, its consumers. */
  readonly waiting: readonly Place[];
  /** How many may hold it at once; null: not known from the nodes. */
  readonly limit: number | null;
  /** It has more than one holder because clients of different libraries do not see each other there. */
  readonly rivals: boolean;
  /** Its nodes belong to sessions, so that a persistent one is a leftover. */
  readonly ephemeral: boolean;
  /** Ends by itself then, wall clock in ms, whoever lives; null: it does not. */
  readonly untilMs: number | null;
  /** What has to be read to be sure, as in `Folder.beside`, and was not given. */
  readonly wants: readonly string[];
}

/** What a recipe says where it does not say more. */
export const NOBODY = {
  confidence: 'inferred',
  madeBy: null,
  holders: [],
  waiting: [],
  limit: null,
  rivals: false,
  ephemeral: true,
  untilMs: null,
  wants: [],
} as const;
