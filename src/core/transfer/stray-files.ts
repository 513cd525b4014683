/**
 * Handles the files of a working folder that are probably not meant to be znodes: those that git ignores, and the litter
 * of editors and systems. Such a file is stray only if its znode does not exist yet.
 */

import { getRelativeParent, toAbsolutePath } from '../model/relative-path.ts';
import type { SubtreeRef } from './api.ts';
import type { OpenedSubtree } from './read-subtree.ts';
import type { TransferJobRun } from './run.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from './source.ts';
import { DestinationZnodeLookup } from './walk/target-lookup.ts';

const MAX_LISTED_PATHS = 20;

/** Applies the user's answer about stray files that no option has decided. It throws like `excludeStrayFiles`. */
export type DecideStrayFilesFn = (skips: boolean) => void;

/**
 * Excludes the stray files from the job, if the options say so. Otherwise each gets a warning when it is written. Call
 * this before the job reads either side.
 *
 * @param isReviewed Whether the user selects the writes, so that a stray file that cannot be read is no obstacle.
 * @param isPlanned Whether a plan follows, with which the user can decide about the files.
 * @returns Null unless the files are a hazard that the user must decide about.
 * @throws UsageError BadExport or FileFailed if the job needs a stray file that cannot be read.
 */
export async function excludeStrayFiles(
  run: TransferJobRun,
  { source, file }: OpenedSubtree,
  [side, other]: readonly [SubtreeRef, SubtreeRef],
  { isReviewed = false, isPlanned = false } = {},
): Promise<DecideStrayFilesFn | null> {
  const strays = file?.strays;
  if (strays === undefined || side.kind !== 'file') return null;

  const toFilePath = (path: string): string => [side.below, path].filter((each) => each !== '').join('/');
  const { skipIgnored } = run.options;
  const isUndecided = skipIgnored === undefined && isPlanned && !run.hazards.accepts('strayFile');
  const unreadable = new Map<string, Error>();
  async function* readStrays(): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
    for await (const batch of source.read(null)) {
      const found = batch.filter((entry) => asNodeRecord(entry)?.isStray);
      for (const { path } of found) {
        const error = strays?.errors.get(toFilePath(path));
        if (error !== undefined) unreadable.set(path, error);
      }
      if (found.length > 0) yield found;
    }
  }

  const missing = await findMissingRoots(run, readStrays(), skipIgnored === true || isUndecided ? other : null);
  const exclude = (paths: ReadonlySet<string>): void => {
    if (paths.size > 0) run.exclusions.add((path) => isInAnySubtree(path, paths));
  };
  const decide: DecideStrayFilesFn = (skips) => {
    const [firstError] = unreadable.values();
    if (skips) exclude(missing);
    else if (firstError !== undefined && !isReviewed) throw firstError;
  };

  exclude(new Set(unreadable.keys()));
  // A clone lacks the files that git ignores, which does not make their znodes extra.
  if (skipIgnored) run.exclusions.add((path) => strays.isIgnoredAndMissing(toFilePath(path)));
  if (!isUndecided || missing.size === 0) {
    decide(skipIgnored === true);
    return null;
  }

  const root = other.kind === 'live' ? other.path : '/';
  const paths = [...missing].slice(0, MAX_LISTED_PATHS).map((path) => toAbsolutePath(root, path));
  run.hazards.add([{ kind: 'strayFile', count: missing.size, paths }]);
  return decide;
}

/** Returns the topmost of the entries that `other` lacks. Unless it is a live subtree, it is taken to lack them all. */
async function findMissingRoots(
  run: TransferJobRun,
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  other: SubtreeRef | null,
): Promise<Set<string>> {
  const roots = new Set<string>();
  const add = (path: string): void => void (path === '' || isInAnySubtree(path, roots) || roots.add(path));
  if (other?.kind === 'live') {
    const lookup = new DestinationZnodeLookup(run.endpoint(other), other.path, { acl: false, data: false });
    for await (const pairs of lookup.pairs(batches)) for (const { path, b } of pairs) if (b === null) add(path);
  } else for await (const batch of batches) for (const { path } of batch) add(path);
  return roots;
}

function isInAnySubtree(path: string, roots: ReadonlySet<string>): boolean {
  for (let at: string | null = path; at !== null; at = getRelativeParent(at)) if (roots.has(at)) return true;
  return false;
}
