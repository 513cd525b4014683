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
  const options = { data: false, acl: false, ephemerals: false, kinds: null, since: null, within: null };
  return new LiveSubtreeWalker(run.endpoint(side), side.path, { ...options, isExcluded: run.exclusions.has }).read(
    null,
  );
}

/**
 * Lists the subtrees until each pattern has matched. Those that never do become a warning of the job.
 *
 * @param sides A file must be opened. A side that is not listed only contributes the name of its root.
 * @throws UsageError BadOptions if a pattern matches nothing, but another spelling of it does.
 */
export async function checkExclusions(
  run: TransferJobRun,
  sides: readonly { readonly side: SubtreeRef; readonly opened?: OpenedSubtree; readonly isListed?: boolean }[],
  writes = false,
): Promise<void> {
  const { exclude = [] } = run.options;
  if (exclude.length === 0) return;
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
  const checks = typed.map((pattern) => {
    const forms = addRelativePatterns([pattern], paths);
    const respellings = listRespellings(pattern, roots).filter((each) => !forms.includes(each));
    unmatched.set(pattern, createExclusionMatcher(forms));
    const nearlyMatches = createExclusionMatcher([...forms, ...respellings], true);
    return { pattern, isSuspect: respellings.length > 0, nearlyMatches };
  });
  const isThorough = writes || checks.some(({ isSuspect }) => isSuspect);
  for (const { side } of isThorough ? [] : sides)
    if (side.kind === 'live' && ((await run.countSubtree(side)) ?? 0) > MAX_UNSUSPECTED_ZNODES) return;
  const nearMisses = new Map<string, string>();
  for (const { side, opened } of sides.filter(({ isListed }) => isListed !== false)) {
    for await (const batch of side.kind === 'live' ? listNames(run, side) : (opened?.source.read(null) ?? [])) {
      for (const { path } of batch) {
        if (unmatched.size === 0) return;
        if (side.kind === 'live' && !run.canStepImmediately()) await run.step();
        for (const { pattern, nearlyMatches } of checks)
          if (!nearMisses.has(pattern) && nearlyMatches(path) && !run.exclusions.has(path))
            nearMisses.set(pattern, path);
      }
    }
  }
  for (const [pattern, path] of nearMisses)
    if (unmatched.has(pattern))
      throw new UsageError('BadOptions', jobMessages.exclusionNearMiss({ pattern, path: toAbsolutePath('/', path) }));
  for (const pattern of sides.flatMap(({ opened }) => opened?.file?.metadata.excluded ?? [])) unmatched.delete(pattern);
}
