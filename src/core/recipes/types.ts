/** Defines the input and output types of recipe recognition. */

import type { Confidence } from '../model/confidence.ts';
import type { Stat } from '../model/stat.ts';

/** A child of a recipe's parent znode. If `stat` or `value` is absent, it has not been read from the server. */
export interface RecipeChildNode {
  readonly name: string;
  readonly stat?: Stat | undefined;
  readonly value?: Uint8Array | null | undefined;
}

export interface RecipeParentNode {
  /**
   * The path of the parent znode. It helps to distinguish an election from a lock when both use the same child names.
   */
  readonly path: string;
  readonly stat?: Stat | undefined;
  readonly value?: Uint8Array | null | undefined;
  readonly children: readonly RecipeChildNode[];
  /**
   * The children of related znodes, keyed by the suffix that is appended to `path`, such as `/leases` or `-__lock__`.
   */
  readonly beside?: Readonly<Record<string, readonly RecipeChildNode[]>>;
  /** The path suffixes (keys of `beside`) for which the related znode does not exist or could not be read. */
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

/** A participant in a recipe, such as a lock holder or a group member. */
export interface RecognizedRecipeParticipant {
  /**
   * The participant's path relative to the parent, such as `/x-lock-0000000001`. It is empty if the parent itself is
   * the participant.
   */
  readonly node: string;
  /** The access mode in a read-write lock. Null for all other recipes. */
  readonly mode: 'read' | 'write' | null;
  readonly stat: Stat | null;
  /** The participant's identity from its znode data, or null if the data has no short, readable name. */
  readonly who: string | null;
  /** Whether the participant's znode data says that it is the leader. */
  readonly claimsLead: boolean;
}

export interface RecognizedRecipe {
  readonly kind: RecipeKind;
  /** Confirmed if the znodes follow a library's recipe, and inferred if they only resemble one. */
  readonly confidence: Confidence;
  /**
   * The class or product whose naming convention the znodes follow, such as `Curator InterProcessMutex`. Null if the
   * convention is generic.
   */
  readonly madeBy: string | null;
  /** The current holders, leaders, members or claimed queue items, in order. */
  readonly holders: readonly RecognizedRecipeParticipant[];
  /** The waiting participants in queue order. For a service, these are its consumers. */
  readonly waiting: readonly RecognizedRecipeParticipant[];
  /** The maximum number of concurrent holders, or null if the znodes do not reveal it. */
  readonly limit: number | null;
  /** Whether there are several holders because clients of different libraries ignore each other's znodes. */
  readonly rivals: boolean;
  /**
   * Whether this recipe normally uses ephemeral znodes. If so, any persistent znode in the recipe is a stale leftover.
   */
  readonly ephemeral: boolean;
  /**
   * The time at which the recipe expires, as Unix time in milliseconds. This expiry does not depend on any ZooKeeper
   * session. Null if the recipe has no expiry time.
   */
  readonly untilMs: number | null;
  /**
   * The related znodes that the caller must still read to get a complete result. Each is given as a path suffix, such
   * as `/leases` (see `RecipeParentNode.beside`).
   */
  readonly wants: readonly string[];
}

/** The default fields of a recognized recipe, without any participants. */
export const RECOGNIZED_RECIPE_DEFAULTS = {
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
