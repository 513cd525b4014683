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

/**
 * Excludes the stray files from the job, if the options or the user say so. Otherwise each gets a warning when it is
 * written. Call this before the job reads either side.
 *
 * @param isReviewed Whether the user selects the writes, so that a stray file that cannot be read is no obstacle.
 * @throws UsageError BadExport or FileFailed if the job needs a stray file that cannot be read.
 */
export async function excludeStrayFiles(
  run: TransferJobRun,
  { source, file }: OpenedSubtree,
  [side, other]: readonly [SubtreeRef, SubtreeRef],
  isReviewed = false,
): Promise<void> {
  const strays = file?.strays;
  if (strays === undefined || side.kind !== 'file') return;

  const toFilePath = (path: string): string => [side.below, path].filter((each) => each !== '').join('/');
  const { skipIgnored } = run.options;
  const confirmStrayFiles = skipIgnored === undefined ? run.deps.confirmStrayFiles : undefined;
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

  const needsLookup = skipIgnored === true || confirmStrayFiles !== undefined;
  const missing = await findMissingRoots(run, readStrays(), needsLookup ? other : null);
  const paths = [...missing].map((path) => toAbsolutePath(other.kind === 'live' ? other.path : '/', path));
  const skips = skipIgnored === true || (paths.length > 0 && (await confirmStrayFiles?.(paths)) === false);

  const [firstError] = unreadable.values();
  if (firstError !== undefined && !skips && !isReviewed) throw firstError;
  const skipped = new Set([...(skips ? missing : []), ...unreadable.keys()]);
  if (skipped.size > 0) run.exclusions.add((path) => isInAnySubtree(path, skipped));
  // A clone lacks the files that git ignores, which does not make their znodes extra.
  if (skipIgnored) run.exclusions.add((path) => strays.isIgnoredAndMissing(toFilePath(path)));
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
