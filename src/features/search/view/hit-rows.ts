/** Converts search hits to table rows and to CSV. */

import { isEphemeralStat } from '#core/model/stat.ts';
import { formatCsvForExcel } from '#core/base/csv.ts';
import type { SearchHit } from '../contract.ts';
import { listFilterConditions, type NodeFilter } from '#core/filter/filter.ts';
import { escapeRegExp } from '#core/filter/regex-source.ts';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ZnodesSelectedFromSearch } from '#app/shared/view/stores/dialogs.ts';
import {
  groupTableRows,
  type TableRowGroup,
  type TableSortOrder,
} from '#app/shared/view/components/patterns/table-rows.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

const SEARCH_HIT_COLUMNS = ['path', 'dataLength', 'numChildren', 'mtime', 'version'] as const;
export type SearchHitRow = SearchHit | TableRowGroup<SearchHit>;

/**
 * Sorts search hits by a column. Paths have the order of the tree. For the other
 * columns, the largest or newest value comes first.
 */
export function sortSearchHits(hits: readonly SearchHit[], { key, reversed }: TableSortOrder): readonly SearchHit[] {
  const field = SEARCH_HIT_COLUMNS.find((column) => column === key) ?? 'path';
  const byPath = hits.toSorted((a, b) => comparePathsNaturally(a.path, b.path));
  const sorted =
    field === 'path'
      ? byPath
      : byPath
          .map((hit) => ({ hit, by: Number(hit.stat?.[field] ?? -1) }))
          .sort((a, b) => b.by - a.by)
          .map(({ hit }) => hit);
  return reversed ? sorted.toReversed() : sorted;
}

/** Returns a row for each parent, followed by its hits unless the group is collapsed. */
export const groupSearchHitsByParent = (
  hits: readonly SearchHit[],
  collapsed: ReadonlySet<string>,
): readonly SearchHitRow[] =>
  groupTableRows(hits, ({ path }) => getParentPath(path) ?? '/').flatMap((group): SearchHitRow[] =>
    collapsed.has(group.name) ? [group] : [group, ...group.rows],
  );

/**
 * Prepares a bulk edit of the search hits. Returns the versions of their znodes, and the text that was searched for. If
 * some hits contain that text in a different letter case, the text is returned as a case-insensitive regular
 * expression.
 */
export function toBulkEditSelection(filter: NodeFilter | null, hits: readonly SearchHit[]): ZnodesSelectedFromSearch {
  const [pattern] = (filter === null ? [] : listFilterConditions(filter, true)).flatMap((each) =>
    each.on === 'value' ? each.pattern : [],
  );
  const nodes = hits.flatMap(({ path, stat }) =>
    stat === null ? [] : [{ path, czxid: stat.czxid, version: stat.version, aversion: stat.aversion }],
  );
  const hasFieldTerm = filter !== null && listFilterConditions(filter).some(({ on }) => on === 'field');
  const selection = { nodes, ...(hasFieldTerm && { fieldFilter: filter }) };
  if (pattern === undefined || pattern.how === 'glob' || pattern.how === 'differs')
    return { ...selection, sought: undefined };
  const { text, how } = pattern;
  const hasOtherCase =
    how === 'contains' && hits.some(({ excerpt }) => excerpt?.match !== text && excerpt?.match.toLowerCase() === text);
  return {
    ...selection,
    sought: hasOtherCase
      ? { text: `(?i)${escapeRegExp(text)}`, expression: true }
      : { text, expression: how === 'expression' },
  };
}

/** @param formatExcerpt Returns the text to show for a hit's value. */
export function formatSearchHitsAsCsv(hits: readonly SearchHit[], formatExcerpt: (hit: SearchHit) => string): string {
  const hasAcls = hits.some(({ acl }) => acl !== undefined);
  const lines = hits.map((hit) => {
    const { path, stat } = hit;
    const mtime = stat && new Date(Number(stat.mtime)).toJSON();
    const owner = stat && isEphemeralStat(stat) ? formatHexId(stat.ephemeralOwner) : null;
    const cells = [maskZnodeNames(path), stat?.dataLength, stat?.numChildren, mtime, stat?.version, owner];
    return [...cells, formatExcerpt(hit), ...(hasAcls ? [hit.acl?.join(',')] : [])];
  });
  return formatCsvForExcel([...SEARCH_HIT_COLUMNS, 'ephemeralOwner', 'found', ...(hasAcls ? ['acl'] : [])], lines);
}
