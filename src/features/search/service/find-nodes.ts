/**
 * Finds the znodes that match a filter, and reports each znode as soon as it is found. The filter is first evaluated on
 * the path, then on the stat and ACL, and last on the data. The data is read only if the znode can still match.
 */

import { sliceText } from '#core/base/slice-text.ts';
import { searchErrors } from '../core/errors.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { SearchHit } from '../contract.ts';
import { extractFilterTexts, toFilterCandidate } from '#core/filter/candidate.ts';
import { listFilterConditions, filterNeedsZnodeData, type NodeFilter } from '#core/filter/filter.ts';
import {
  canMatchInSubtree,
  findValueMatchRange,
  getFilterRootPath,
  evaluateFilter,
  type FilterCandidateNode,
  type FilterEvaluationContext,
} from '#core/filter/matcher.ts';
import { UsageError } from '#core/model/errors.ts';
import type { PathPacker } from '#core/model/packed-paths.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { recordUnreadablePath, scanSubtree, type ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import type { FilterPreviewCollector } from '#core/filter/preview.ts';
import type { TextRange } from '#core/filter/text-pattern.ts';
import { unescapeValue, type UnescapedValue } from '../core/unescape.ts';

/** The maximum length of each part of an excerpt: the match, and the text before and after it. */
const MAX_EXCERPT_LENGTH = 160;

interface FindOptions {
  readonly preview?: FilterPreviewCollector | undefined;
  /** Receives the path of every visited znode, whether or not it matches. */
  readonly paths?: PathPacker | undefined;
  /**
   * `match` also searches the unescaped text of JSON and properties, and counts the results that this changes. `count`
   * only counts them.
   */
  readonly unescape?: 'match' | 'count' | undefined;
}

/**
 * Scans for the znodes that match the filter, and calls `onHit` for each one.
 *
 * @throws UsageError (KindsUnknown, NotInFile) if the source lacks the data that the filter needs, or any error of
 *   `scanSubtree`.
 */
export async function findMatchingNodes(
  context: ScanContext,
  filter: NodeFilter,
  filterContext: FilterEvaluationContext,
  onHit: (hit: SearchHit) => void,
  { preview, paths, unescape }: FindOptions = {},
): Promise<void> {
  const { source, counts } = context;
  const conditions = listFilterConditions(filter);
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
  const unescapes = unescape !== undefined && conditions.some(({ on }) => on === 'value');
  await scanSubtree(
    context,
    root,
    {
      acl,
      data: values && ((path, head) => evaluateFilter(filter, toFilterCandidate(path, head), filterContext) === null),
      within: (relative) => {
        const path = toAbsolutePath(root, relative);
        const canMatch = canMatchInSubtree(filter, path);
        if (!canMatch) preview?.add(path, 'kept');
        return canMatch;
      },
    },
    (path, entry) => {
      let node: FilterCandidateNode = isSkippedEntry(entry)
        ? toFilterCandidate(path, entry.head)
        : { path, kind: entry.kind, stat: entry.stat, acl: entry.acl, text: null, bytes: entry.data?.length ?? 0 };
      let verdict = evaluateFilter(filter, node, filterContext);
      if (verdict === null && values && !isSkippedEntry(entry)) {
        counts.values++;
        const { unopened, ...texts } = extractFilterTexts(entry.data);
        if (unopened)
          counts.unopened = { count: (counts.unopened?.count ?? 0) + 1, path: counts.unopened?.path ?? path };
        node = { ...node, ...texts };
        verdict = evaluateFilter(filter, node, filterContext);
      }
      const unescaped = unescapes && node.text !== null ? unescapeValue(node.text) : null;
      if (unescaped !== null) {
        const unescapedNode = { ...node, unescapedText: unescaped.text };
        const unescapedVerdict = evaluateFilter(filter, unescapedNode, filterContext);
        const counter = verdict === true ? 'removedByUnescape' : 'addedByUnescape';
        if ((unescapedVerdict === true) !== (verdict === true)) counts[counter] = (counts[counter] ?? 0) + 1;
        if (unescape === 'match') [node, verdict] = [unescapedNode, unescapedVerdict];
      }
      const lacksOnlyOwner =
        verdict === null && evaluateFilter(filter, node, { ...filterContext, listedSessions: undefined }) !== null;
      if (lacksOnlyOwner)
        counts.ownerUnknown = { count: (counts.ownerUnknown?.count ?? 0) + 1, path: counts.ownerUnknown?.path ?? path };
      if ((verdict === null && !lacksOnlyOwner) || isSkippedEntry(entry)) recordUnreadablePath(counts, path);
      paths?.add(path);
      preview?.add(path, verdict === true ? 'selected' : 'kept');
      if (verdict !== true) return;
      counts.found++;
      onHit({ path, stat: node.stat, excerpt: findExcerpt(filter, node, unescape === 'match' ? unescaped : null) });
    },
  );
}

function findExcerpt(
  filter: NodeFilter,
  node: FilterCandidateNode,
  unescaped: UnescapedValue | null,
): SearchHit['excerpt'] {
  for (const text of [node.text, node.storedText].filter((each) => typeof each === 'string')) {
    const range = findValueMatchRange(filter, text);
    if (range !== null) return buildExcerpt(text, range);
  }
  if (unescaped === null) return null;
  const range = findValueMatchRange(filter, unescaped.text);
  return range && buildExcerpt(...unescaped.toExcerptSource(range));
}

function buildExcerpt(text: string, range: TextRange): SearchHit['excerpt'] {
  const { start } = range;
  const end = Math.min(range.end, start + MAX_EXCERPT_LENGTH);
  // Copy the text through UTF-8, because a slice would keep the whole value in memory.
  const copySlice = (from: number, to: number): string =>
    decodeUtf8(encodeUtf8(sliceText(text, Math.max(0, from), to)));
  return {
    before: copySlice(start - MAX_EXCERPT_LENGTH, start).replace(/^[^]*[\r\n]/, ''),
    match: copySlice(start, end),
    after: copySlice(end, end + MAX_EXCERPT_LENGTH).replace(/[\r\n][^]*/, ''),
  };
}
