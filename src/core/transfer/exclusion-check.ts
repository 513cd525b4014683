/** Finds the exclusions that match nothing. A misspelled one would export or delete what it was meant to protect. */

import { jobMessages } from '../messages/jobs.ts';
import { UsageError } from '../model/errors.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../model/relative-path.ts';
import type { LiveSubtreeRef, SubtreeRef } from './api.ts';
import { addRelativePatterns, createExclusionMatcher, isValidExcludePattern } from './exclusions.ts';
import type { OpenedSubtree } from './read-subtree.ts';
import type { TransferJobRun } from './run.ts';
import { LiveSubtreeWalker } from './walk/live-walk.ts';

/** A job that only reads does not list a larger subtree twice, unless a pattern looks misspelled. */
const MAX_UNSUSPECTED_ZNODES = 10_000;

/** Removes spaces, quotes, `./` and backslashes, and the last names of a root, which a pattern must not repeat. */
function listRespellings(pattern: string, roots: readonly string[]): string[] {
  const tidy = pattern
    .replace(/^[\s'"]+|[\s'"]+$/g, '')
    .replace(/[\\/]+/g, '/')
    .replace(/^\.\//, '/');
  const path = tidy.replace(/^\//, '');
  const prefixes = roots.flatMap((root) => {
    const names = root.split(/[\\/]/).filter((name) => name !== '');
    return names.map((_, at) => names.slice(at).join('/'));
  });
  const relative = prefixes.filter((each) => isInRelativeSubtree(path, each)).map((each) => path.slice(each.length));
  return [tidy, ...relative].filter((each) => each !== pattern && isValidExcludePattern(each));
}

function listNames(run: TransferJobRun, side: LiveSubtreeRef) {
  const options = { data: false, acl: false, ephemerals: true, kinds: null, since: null, within: null };
  const scope = { isExcluded: run.exclusions.has, needsStat: () => false, mayStopEarly: true };
  return new LiveSubtreeWalker(run.endpoint(side), side.path, { ...options, ...scope }).read(null);
}

/** A file must be opened. A side that is not listed only contributes the name of its root. */
type Sides = readonly { readonly side: SubtreeRef; readonly opened?: OpenedSubtree; readonly isListed?: boolean }[];

export interface ExclusionCheck {
  /** Whether a pattern looks misspelled. */
  readonly isSuspect: boolean;
  /**
   * Makes the patterns without a match a warning of the job.
   *
   * @param hasReadAll Whether the job has read its sides. Otherwise they are listed until each pattern has matched.
   * @throws UsageError BadOptions if a pattern matches nothing, but another spelling of it does.
   */
  finish(hasReadAll: boolean): Promise<void>;
}

/** Checks the exclusions of a job that only reads, before it starts. Throws like `ExclusionCheck.finish`. */
export async function checkExclusions(run: TransferJobRun, sides: Sides): Promise<void> {
  const check = await watchExclusions(run, sides);
  if (check === null) return;
  for (const { side } of check.isSuspect ? [] : sides)
    if (side.kind === 'live' && ((await run.countSubtree(side)) ?? 0) > MAX_UNSUSPECTED_ZNODES)
      return run.exclusions.unmatched.forEach((state) => (state.nearlyMatches = null));
  await check.finish(false);
}

/** Tests each pattern and its other spellings on the paths that the job reads from now on. */
export async function watchExclusions(run: TransferJobRun, sides: Sides): Promise<ExclusionCheck | null> {
  const { exclude = [] } = run.options;
  if (exclude.length === 0) return null;
  const { unmatched } = run.exclusions;
  const paths = sides.flatMap(({ side }) => (side.kind === 'live' ? [side.path] : []));
  const roots: string[] = [];
  for (const { side, opened } of sides)
    roots.push(
      side.kind === 'live'
        ? (await run.prepare(side)).chroot + side.path
        : `${opened?.file?.metadata.root ?? side.input.name}/${side.below}`,
    );
  const derived = exclude.flatMap((pattern) => addRelativePatterns([pattern], paths).slice(1));
  const typed = exclude.filter((pattern) => !derived.includes(pattern));
  let isSuspect = false;
  for (const pattern of typed) {
    const forms = addRelativePatterns([pattern], paths);
    const respellings = listRespellings(pattern, roots).filter((each) => !forms.includes(each));
    const nearlyMatches = createExclusionMatcher([...forms, ...respellings], true);
    unmatched.set(pattern, { matches: createExclusionMatcher(forms), nearlyMatches });
    isSuspect ||= respellings.length > 0;
  }
  return {
    isSuspect,
    async finish(hasReadAll) {
      if (!hasReadAll) await listUntilMatched(run, sides);
      for (const [pattern, state] of unmatched) {
        state.nearlyMatches = null;
        if (state.nearMiss !== undefined)
          throw new UsageError(
            'BadOptions',
            jobMessages.exclusionNearMiss({ pattern, path: toAbsolutePath('/', state.nearMiss) }),
          );
      }
      for (const pattern of sides.flatMap(({ opened }) => opened?.file?.metadata.excluded ?? []))
        unmatched.delete(pattern);
    },
  };
}

async function listUntilMatched(run: TransferJobRun, sides: Sides): Promise<void> {
  for (const { side, opened } of sides.filter(({ isListed }) => isListed !== false))
    for await (const batch of side.kind === 'live' ? listNames(run, side) : (opened?.source.read(null) ?? []))
      for (const _entry of batch) {
        if (run.exclusions.unmatched.size === 0) return;
        if (side.kind === 'live' && !run.canStepImmediately()) await run.step();
      }
}
