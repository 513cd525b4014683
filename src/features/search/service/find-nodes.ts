/**
 * Finds the znodes that match a filter, and reports each znode as soon as it is found. The filter is first evaluated on
 * the path, then on the stat and ACL, and last on the data. The data is read only if the znode can still match.
 */

import { sliceText } from '#core/base/slice-text.ts';
import { searchErrors } from '../core/errors.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { SearchHit } from '../contract.ts';
import { extractFilterTexts, toFilterCandidate } from '#core/filter/candidate.ts';
import { createFieldMatcher } from '#core/filter/field-matcher.ts';
import { listFilterConditions, filterNeedsZnodeData, type NodeFilter } from '#core/filter/filter.ts';
import {
  canMatchInSubtree,
  findValueMatchRange,
  getFilterRootPath,
  evaluateFilter,
  evaluateFilterInSteps,
  hasExpressions,
  hasUnparsedFields,
  isFutureClockTime,
  needsHiddenHash,
  type FilterCandidateNode,
  type FilterEvaluationContext,
} from '#core/filter/matcher.ts';
import { filterMessages } from '#core/messages/filter.ts';
import { maskDigestHashes } from '#core/model/acl-comparison.ts';
import { formatAcl } from '#core/model/acl.ts';
import { UsageError } from '#core/model/errors.ts';
import type { PathPacker } from '#core/model/packed-paths.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';
import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { recordUnreadablePath, scanSubtree, type ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import type { FilterPreviewCollector } from '#core/filter/preview.ts';
import type { TextRange } from '#core/filter/text-pattern.ts';
import { unescapeValue } from '#core/filter/unescape.ts';
import { cutExcerpt, MAX_CONTEXT_LENGTH, type Excerpt } from '#core/values/excerpt.ts';
import { countEarlierOccurrences } from '#core/values/value-match.ts';

interface FindOptions {
  /** Whether the caller cancels the search at a limit of hits. */
  readonly mayStopEarly?: boolean;
  readonly preview?: FilterPreviewCollector | undefined;
  /** Receives the path of every visited znode, whether or not it matches. */
  readonly paths?: PathPacker | undefined;
  /** False if `value` must match only the stored spelling of JSON and properties. */
  readonly unescape?: boolean;
  /** Finds what `maskedExcerpt` hides. It gets the whole value, because a secret's name may be on another line. */
  readonly findSecrets?: ((text: string, path: string) => readonly TextRange[]) | undefined;
  /** Whether a hit gets its `occurrence`. */
  readonly locatesMatches?: boolean | undefined;
}

interface RunningSearch extends FindOptions {
  readonly filter: NodeFilter;
  readonly filterContext: FilterEvaluationContext;
  readonly counts: SubtreeScanCounters;
  readonly needsData: boolean;
  readonly needsAcl: boolean;
  readonly onHit: (hit: SearchHit) => void;
}

/**
 * Scans for the znodes that match the filter, and calls `onHit` for each one.
 *
 * @throws UsageError (KindsUnknown, NotInFile) if the source lacks the data that the filter needs, BadOptions for a
 *   time of day in the future, or any error of `scanSubtree`.
 */
export async function findMatchingNodes(
  context: ScanContext,
  filter: NodeFilter,
  filterContext: FilterEvaluationContext,
  onHit: (hit: SearchHit) => void,
  { preview, paths, unescape = true, mayStopEarly, findSecrets, locatesMatches }: FindOptions = {},
): Promise<void> {
  const { source, counts } = context;
  const conditions = listFilterConditions(filter);
  if (conditions.some((each) => 'moment' in each && isFutureClockTime(each.moment, filterContext)))
    throw new UsageError('BadOptions', filterMessages.futureClockTime());
  if (
    !source.kinds &&
    conditions.some((each) => each.on === 'kind' && (each.kind === 'container' || each.kind === 'ttl'))
  ) {
    throw new UsageError('KindsUnknown', searchErrors.kindsUnknown());
  }
  const acl = conditions.some(({ on }) => on === 'acl');
  if (acl && !source.acls) throw new UsageError('NotInFile', searchErrors.noAcls());
  const root = getFilterRootPath(filter);
  const values = filterNeedsZnodeData(filter);
  const fieldMatcher = createFieldMatcher(filter);
  const search: RunningSearch = {
    filter,
    filterContext: { ...filterContext, fieldMatcher },
    counts,
    needsData: values,
    needsAcl: acl,
    onHit,
    preview,
    paths,
    unescape,
    findSecrets,
    locatesMatches,
  };
  const isSliced = hasExpressions(filter) || fieldMatcher !== undefined;
  await scanSubtree(
    context,
    root,
    {
      acl,
      data: values && ((path, head) => evaluateFilter(filter, toFilterCandidate(path, head), filterContext) === null),
      needsStat: createStatSelector(filter, root, filterContext),
      mayStopEarly,
      within: (relative) => {
        const path = toAbsolutePath(root, relative);
        const canMatch = canMatchInSubtree(filter, path);
        if (!canMatch) preview?.add(path, 'kept');
        return canMatch;
      },
    },
    (path, entry) => {
      const steps = visitZnode(search, path, entry);
      return isSliced ? context.control.slicer.run(steps) : runSlicedTaskWithoutPausing(steps);
    },
  );
}

/** A znode whose path alone rules it out needs no stat. Returns undefined if the filter never looks at the path. */
function createStatSelector(filter: NodeFilter, root: string, context: FilterEvaluationContext) {
  if (!listFilterConditions(filter).some(({ on }) => on === 'name' || on === 'path')) return undefined;
  return (relative: string): boolean =>
    evaluateFilter(filter, toFilterCandidate(toAbsolutePath(root, relative), undefined), context) !== false;
}

const countSkipped = (earlier: SubtreeScanCounters['unopened'], path: string) => ({
  count: (earlier?.count ?? 0) + 1,
  path: earlier?.path ?? path,
});

function* visitZnode(search: RunningSearch, path: string, entry: ZnodeRecordOrSkippedEntry): TimeSlicedTask {
  const { filter, filterContext, counts, unescape } = search;
  let node: FilterCandidateNode = isSkippedEntry(entry)
    ? toFilterCandidate(path, entry.head)
    : { path, kind: entry.kind, stat: entry.stat, acl: entry.acl, text: null, bytes: entry.data?.length ?? 0 };
  let verdict = yield* evaluateFilterInSteps(filter, node, filterContext);
  if (verdict === null && search.needsData && !isSkippedEntry(entry)) {
    counts.values++;
    const { unopened, text, storedText, unescapedText, binary } = extractFilterTexts(entry.data);
    if (unopened) counts.unopened = countSkipped(counts.unopened, path);
    // Spreading these objects would take a tenth of a search of small values.
    const { kind, stat, acl, bytes } = node;
    node = {
      path,
      kind,
      stat,
      acl,
      bytes,
      text,
      storedText,
      unescapedText: unescape ? unescapedText : undefined,
      binary,
    };
    verdict = yield* evaluateFilterInSteps(filter, node, filterContext);
  }

  const cause = verdict === null ? yield* findUndecidedCause(search, node) : undefined;
  if (cause) counts[cause] = countSkipped(counts[cause], path);
  if (cause === null || isSkippedEntry(entry)) recordUnreadablePath(counts, path);

  search.paths?.add(path);
  search.preview?.add(path, verdict === true ? 'selected' : 'kept');
  if (verdict !== true) return;

  const match = yield* locateMatch(search, node);
  const excerpts = match === null ? { excerpt: null } : buildExcerpts(search, path, match);
  counts.found++;
  const acl = search.needsAcl && node.acl !== null && maskDigestHashes(node.acl).map(formatAcl);
  search.onHit({ path, stat: node.stat, ...excerpts, ...(acl && { acl }) });
}

/** Returns null if a part of the znode could not be read. */
function* findUndecidedCause(
  { filter, filterContext }: RunningSearch,
  node: FilterCandidateNode,
): TimeSlicedTask<'ownerUnknown' | 'hashHidden' | 'unparsed' | null> {
  if ((yield* evaluateFilterInSteps(filter, node, { ...filterContext, listedSessions: undefined })) !== null)
    return 'ownerUnknown';
  if (yield* hasUnparsedFields(filter, node, filterContext)) return 'unparsed';
  return needsHiddenHash(filter, node.acl) ? 'hashHidden' : null;
}

/** Returns the text from which the excerpt of a hit is cut, and the match in it. */
function* locateMatch(
  { filter, filterContext }: RunningSearch,
  node: FilterCandidateNode,
): TimeSlicedTask<[text: string, range: TextRange] | null> {
  for (const text of [node.text, node.storedText].filter((each) => typeof each === 'string')) {
    const range = yield* findValueMatchRange(filter, { ...node, text }, filterContext.fieldMatcher);
    if (range !== null) return [text, range];
  }
  if (node.text === null || node.unescapedText === undefined) return null;

  const range = yield* findValueMatchRange(filter, { ...node, text: node.unescapedText });
  return (range && unescapeValue(node.text)?.toExcerptSource(range)) ?? null;
}

/** Copies a text through UTF-8, because a slice would keep the whole value in memory. */
const detach = (text: string): string => decodeUtf8(encodeUtf8(text));

function buildExcerpts(
  { findSecrets, locatesMatches }: RunningSearch,
  path: string,
  [text, { start, end }]: [string, TextRange],
): Pick<SearchHit, 'excerpt' | 'maskedExcerpt' | 'occurrence'> {
  const range = { start, end: start + sliceText(text, start, Math.min(end, start + MAX_CONTEXT_LENGTH)).length };
  const cut = (secrets: readonly TextRange[]): Excerpt => {
    const { before, match, after } = cutExcerpt({ text, secrets }, range);
    return { before: detach(before), match: detach(match), after: detach(after) };
  };

  const secrets = findSecrets?.(text, path) ?? [];
  return {
    excerpt: cut([]),
    ...(secrets.length > 0 && { maskedExcerpt: cut(secrets) }),
    ...(locatesMatches && { occurrence: countEarlierOccurrences(text, range) }),
  };
}
