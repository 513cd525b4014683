/** Declares the options of a transfer. The types of the engine, the window and the command line derive from these. */

/**
 * What to do with a target znode that already exists and differs.
 * - skip: leave it unchanged.
 * - unchanged: overwrite it only if it has not changed since the export (same czxid, mzxid and aversion). Otherwise
 *   skip and report it.
 * - overwrite: overwrite it, conditional on the version that was read.
 * - stop: end the job.
 */
export const CONFLICT_POLICIES = ['skip', 'unchanged', 'overwrite', 'stop'] as const;
export type ConflictPolicy = (typeof CONFLICT_POLICIES)[number];

/** `skip` and `stop` promise not to change existing znodes, so they do not delete any either. */
export const policyAllowsRemoval = (policy: ConflictPolicy): boolean =>
  policy === 'overwrite' || policy === 'unchanged';

/** Selects what an export, an import, a copy or a comparison leaves out. */
export interface ExclusionOptions {
  /** The subtrees to skip. See `createExclusionMatcher` for the syntax. */
  readonly exclude?: readonly string[] | undefined;
  /**
   * Whether to skip a folder's stray files, and the znodes that the folder lacks because git ignores them. If it is
   * undefined, they are a hazard.
   */
  readonly skipIgnored?: boolean | undefined;
}

export interface RemovalOptions {
  /** Whether to delete the znodes or files that exist only in the target. */
  readonly removeExtra: boolean;
}

/** The options of every job that copies znodes, including a move. */
export interface CopyOptions {
  readonly policy: ConflictPolicy;
  /**
   * Whether to advance all sequence counters of the target to those of the source. If it is undefined, a job keeps
   * those in use on the znodes that it creates, and fails if that exceeds a limit. Listed versions count as counters.
   */
  readonly keepCounters?: boolean | undefined;
}

/** The options of an import or a copy. */
export interface WriteOptions extends CopyOptions, RemovalOptions {
  /** Whether to create the missing ancestors of the target. */
  readonly parents?: boolean | undefined;
  /** Whether to delete the items that the lists of a configuration file no longer have. `overwrite` does by default. */
  readonly trimLists?: boolean | undefined;
}

export type TransferOptions = WriteOptions & ExclusionOptions;

/** Requires every key, so that a `pick` function that omits a new option does not compile. */
type Complete<Options> = Options & Record<keyof Options, unknown>;

export const pickExclusionOptions = ({ exclude, skipIgnored }: ExclusionOptions): Complete<ExclusionOptions> => ({
  exclude,
  skipIgnored,
});

/** The names of job folders and the fingerprints of stored jobs depend on the order of these keys. */
export function pickWriteOptions(options: WriteOptions): Complete<WriteOptions> {
  const { policy, removeExtra, parents, trimLists, keepCounters } = options;
  return { policy, removeExtra, parents, trimLists, keepCounters };
}
