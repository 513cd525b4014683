/** Decides which znodes a filtered deletion matches. Whatever cannot be decided is not a match. */

import { extractFilterTexts, toFilterCandidate } from '../../filter/candidate.ts';
import { createFieldMatcher } from '../../filter/field-matcher.ts';
import { filterNeedsZnodeData, listFilterConditions, type NodeFilter } from '../../filter/filter.ts';
import {
  canMatchInSubtree,
  evaluateFilter,
  evaluateFilterInSteps,
  hasUnparsedFields,
  needsHiddenHash,
  resolveCostlyPatterns,
  type FilterClock,
  type FilterEvaluationContext,
} from '../../filter/matcher.ts';
import { parseFilter } from '../../filter/parse-filter.ts';
import type { WrittenCondition } from '../../filter/written-filter.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { findNearMiss } from '../../filter/near-misses/find-near-miss.ts';
import { describeNearMiss } from '../../filter/near-misses/near-miss.ts';
import { listExcludedPaths } from '../../filter/near-misses/texts.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import type { NodeRecord } from '../record.ts';
import { toAbsolutePath, toRelativePath } from '../../model/relative-path.ts';
import { getParentPath, isInSubtree } from '../../model/znode-path.ts';
import { NodeReader, type NodeMetadataResult } from '../walk/node-reader.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { DeletionBaseline } from './deletion-spec.ts';

/** This is more than a walk reads ahead. A parent that is forgotten only costs the reads of its children's values. */
const MAX_UNMATCHED_PARENTS = 32_768;

/** A record from a live ensemble, which always has a stat. */
export type LiveNodeRecord = NodeRecord & { readonly stat: Stat };

/** @throws UsageError BadOptions if the filter is invalid, empty or a near miss, or needs unavailable information. */
export function parseDeletionFilter(text: string, root: string, clock: FilterClock): NodeFilter {
  const { filter, problem } = parseFilter(text);
  if (filter === null)
    throw new UsageError(
      'BadOptions',
      jobMessages.invalidFilter({ position: problem.start + 1, problem: problem.message }),
    );
  const conditions = listFilterConditions(filter);
  // An empty filter matches everything. It usually comes from a shell variable that was not set.
  if (conditions.length === 0) throw new UsageError('BadOptions', jobMessages.emptyFilter());
  if (conditions.some(({ on }) => on === 'machine')) throw new UsageError('BadOptions', jobMessages.filterByAddress());
  if (conditions.some((each) => each.on === 'kind' && (each.kind === 'container' || each.kind === 'ttl')))
    throw new UsageError('BadOptions', jobMessages.filterByKind());
  const miss = findNearMiss(text, root, clock);
  if (miss !== null) throw new UsageError('BadOptions', describeNearMiss(miss));
  return filter;
}

/** @throws UsageError BadOptions if the filter excludes an exact path that does not exist, which is usually a typo. */
export async function throwIfExcludedPathMissing(filter: string, endpoint: TransferEnsembleConnection): Promise<void> {
  const reader = new NodeReader(endpoint, false);
  for (const { path, miss } of listExcludedPaths(filter))
    if ((await reader.readMetadata(path)).absent === 'vanished')
      throw new UsageError('BadOptions', describeNearMiss(miss));
}

export class DeletionMatcher {
  readonly #filter: NodeFilter;
  readonly #root: string;
  readonly #context: FilterEvaluationContext;
  readonly #zxid: bigint;
  readonly #exclusions: readonly WrittenCondition[];
  /** The absolute paths of parents that are certainly outside every match, least recently used first. */
  readonly #unmatchedParents = new Set<string>();

  constructor(
    filter: NodeFilter,
    exclusions: readonly WrittenCondition[],
    root: string,
    { atMs, zxid }: DeletionBaseline,
    zoneMinutes: number,
  ) {
    this.#exclusions = exclusions;
    this.#filter = filter;
    this.#root = root;
    this.#context = { nowMs: atMs, zoneMinutes, sessionsOf: new Map(), fieldMatcher: createFieldMatcher(filter) };
    this.#zxid = zxid;
  }

  get needsAcl(): boolean {
    return listFilterConditions(this.#filter).some(({ on }) => on === 'acl');
  }

  get needsData(): boolean {
    return filterNeedsZnodeData(this.#filter);
  }

  /** Whether the znode at a relative path, or any of its descendants, can match. */
  canMatchBelow(relative: string): boolean {
    return canMatchInSubtree(this.#filter, toAbsolutePath(this.#root, relative));
  }

  /**
   * Whether a znode may match, judging by its stat and ACL. The data or the children of such a znode are always read,
   * because only that proves that the session has the READ permission.
   */
  mayMatch(path: string, head: NodeMetadataResult): boolean {
    return evaluateFilter(this.#filter, toFilterCandidate(path, head), this.#context) !== false;
  }

  /** Returns whether a znode matches, or why that cannot be decided. */
  *matches(record: LiveNodeRecord): TimeSlicedTask<boolean | 'undecodable' | 'unparsed' | 'hashHidden'> {
    const candidate = toFilterCandidate(toAbsolutePath(this.#root, record.path), record);
    const verdict = yield* evaluateFilterInSteps(this.#filter, candidate, this.#context);
    if (verdict !== null) return verdict;
    const { unopened, ...texts } = extractFilterTexts(record.data);
    const node = { ...candidate, ...texts };
    const withData = unopened ? null : yield* evaluateFilterInSteps(this.#filter, node, this.#context);
    if (withData !== null) return withData;

    if (needsHiddenHash(this.#filter, record.acl)) return 'hashHidden';
    const isUnparsed = !unopened && (yield* hasUnparsedFields(this.#filter, node, this.#context));
    return isUnparsed ? 'unparsed' : 'undecodable';
  }

  /** Whether the znode at an absolute path, or an ancestor, may match. Call it for a parent before its children. */
  mayBeInMatch(path: string, head: NodeMetadataResult): boolean {
    const unmatched = this.#unmatchedParents;
    const parent = getParentPath(path) ?? '';
    const isParentUnmatched = unmatched.delete(parent);
    if (isParentUnmatched) unmatched.add(parent);
    unmatched.delete(path);
    if (this.mayMatch(path, head) || (!isParentUnmatched && this.#mayBeBelowMatch(path))) return true;
    if (head.stat.numChildren > 0 && unmatched.add(path).size > MAX_UNMATCHED_PARENTS)
      for (const old of [...unmatched].slice(0, MAX_UNMATCHED_PARENTS / 2)) unmatched.delete(old);
    return false;
  }

  /** Whether an ancestor of the znode at an absolute path may match, judging by its path alone. */
  #mayBeBelowMatch(path: string): boolean {
    for (let at = getParentPath(path); at !== null && at.length > this.#root.length; at = getParentPath(at))
      if (evaluateFilter(this.#filter, toFilterCandidate(at, undefined), this.#context) !== false) return true;
    return false;
  }

  /** Whether a negated `name` or `path` applies to the znode at a relative path. */
  *isExcluded(relative: string): TimeSlicedTask<boolean> {
    const candidate = toFilterCandidate(toAbsolutePath(this.#root, relative), undefined);
    for (const { node, isNegated } of this.#exclusions)
      if (node.on !== 'below' && (yield* evaluateFilterInSteps(node, candidate, this.#context)) === isNegated)
        return true;
    return false;
  }

  /** Returns the relative path of a descendant that `not below` names. The scan does not read such a znode. */
  findExcludedSubtree(relative: string): string | null {
    const path = toAbsolutePath(this.#root, relative);
    for (const { node } of this.#exclusions)
      if (node.on === 'below' && node.path !== path && isInSubtree(node.path, path))
        return toRelativePath(this.#root, node.path);
    return null;
  }

  /** Returns a test of whether a match would still match with the times of a descendant, or null if times are irrelevant. */
  *createAgeCheck(match: LiveNodeRecord): TimeSlicedTask<((descendant: Stat) => boolean) | null> {
    if (match.stat.numChildren === 0 || !listFilterConditions(this.#filter).some((each) => 'moment' in each))
      return null;
    const texts = filterNeedsZnodeData(this.#filter) ? extractFilterTexts(match.data) : null;
    const candidate = {
      ...toFilterCandidate(toAbsolutePath(this.#root, match.path), match),
      ...(texts?.unopened === false && texts),
    };
    const filter = yield* resolveCostlyPatterns(this.#filter, candidate, this.#context);
    return ({ ctime, mtime }) =>
      evaluateFilter(filter, { ...candidate, stat: { ...match.stat, ctime, mtime } }, this.#context) === true;
  }

  /** Whether a znode was created or modified after the preview or the start of the job. */
  wasWritten({ stat }: LiveNodeRecord): boolean {
    return stat.mzxid > this.#zxid;
  }

  /** Whether a znode was created or modified, or its children changed, after the preview or the start of the job. */
  hasChanged({ changed, stat }: LiveNodeRecord): boolean {
    return changed || stat.mzxid > this.#zxid || stat.pzxid > this.#zxid;
  }
}
