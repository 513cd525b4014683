/** Converts search hits to table rows and to CSV. */

import type { Hit } from '../contract.ts';
import { conditionsOf, type Filter } from '../../../core/filter/filter.ts';
import { escaped } from '../../../core/filter/text-pattern.ts';
import { parentPath } from '../../../core/model/zpath.ts';
import { formatId } from '../../../core/model/zxid.ts';
import type { Found } from '../../../app/view/stores/dialogs.ts';
import { inGroups, type Group, type Order } from '../../../app/view/components/patterns/table-rows.ts';

export const HIT_COLUMNS = ['path', 'dataLength', 'numChildren', 'mtime', 'version'] as const;
export type HitRow = Hit | Group<Hit>;

/** Sorts the hits. They already arrive in path order. The other columns sort with the largest or newest value first. */
export function sortedHits(hits: readonly Hit[], { key, reversed }: Order): readonly Hit[] {
  const field = HIT_COLUMNS.find((column) => column === key) ?? 'path';
  const sorted =
    field === 'path'
      ? hits
      : hits
          .map((hit) => ({ hit, by: Number(hit.stat?.[field] ?? -1) }))
          .sort((a, b) => b.by - a.by)
          .map(({ hit }) => hit);
  return reversed ? sorted.toReversed() : sorted;
}

/** Returns a row for each parent, followed by its hits unless the group is collapsed. */
export const byParent = (hits: readonly Hit[], closed: ReadonlySet<string>): readonly HitRow[] =>
  inGroups(hits, ({ path }) => parentPath(path) ?? '/').flatMap((group): HitRow[] =>
    closed.has(group.name) ? [group] : [group, ...group.rows],
  );

/**
 * Returns the znode versions and the search text for a bulk edit of the hits. The replacement must match everything
 * that the search matched, so it ignores case when necessary.
 */
export function foundBy(filter: Filter | null, hits: readonly Hit[]): Found {
  const [pattern] = (filter === null ? [] : conditionsOf(filter, true)).flatMap((each) =>
    each.on === 'value' ? each.pattern : [],
  );
  const nodes = hits.flatMap(({ path, stat }) =>
    stat === null ? [] : [{ path, czxid: stat.czxid, version: stat.version, aversion: stat.aversion }],
  );
  if (pattern === undefined || pattern.how === 'glob' || pattern.how === 'differs') return { nodes, sought: undefined };
  const { text, how } = pattern;
  const otherCase =
    how === 'contains' && hits.some(({ excerpt }) => excerpt?.match !== text && excerpt?.match.toLowerCase() === text);
  return {
    nodes,
    sought: otherCase ? { text: `(?i)${escaped(text)}`, expression: true } : { text, expression: how === 'expression' },
  };
}

/**
 * Quotes a CSV cell. Text that starts like a formula gets an apostrophe prefix, because spreadsheets evaluate it even
 * inside quotes.
 */
const cell = (text: string): string =>
  `"${(/^\s*[=+\-@]|^[\t\r]/.test(text) ? `'${text}` : text).replaceAll('"', '""')}"`;

/**
 * Formats the hits as CSV with a byte order mark, which Excel needs to read UTF-8.
 *
 * @param formatExcerpt Returns the text to show for a hit's value.
 */
export function hitsAsCsv(hits: readonly Hit[], found: (hit: Hit) => string): string {
  const lines = hits.map((hit) => {
    const { path, stat } = hit;
    const mtime = stat && new Date(Number(stat.mtime)).toJSON();
    const owner = stat?.ephemeralOwner ? formatId(stat.ephemeralOwner) : '';
    return [cell(path), stat?.dataLength, stat?.numChildren, mtime, stat?.version, owner, cell(found(hit))].join(',');
  });
  return `\ufeff${[[...HIT_COLUMNS, 'ephemeralOwner', 'found'].join(','), ...lines].join('\r\n')}\r\n`;
}
