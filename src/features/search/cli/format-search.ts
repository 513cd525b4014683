/** Formats the output of `zooscope find` and `zooscope du`. */

import { formatIncompleteLines } from '#core/model/completeness.ts';
import { formatByteSize, formatCount } from '#core/base/units.ts';
import type { ZnodeDataOrChildListSize, SearchHit, SpaceUsageReport, SubtreeSize } from '../contract.ts';
import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { listFieldConditions, type NodeFilter } from '#core/filter/filter.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { suggestBroaderFilter, suggestGlobCondition } from '#core/filter/suggestions.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import type { DiskUsageCommandArguments } from './command.ts';
import type { CommandError } from '#app/shared/cli/report-error.ts';

/**
 * Parses filter expressions and combines them into one filter for the znodes below `path`.
 *
 * @returns The filter, or an error whose excerpt marks the position of a syntax error.
 */
export function parseSearchFilters(
  path: string,
  texts: readonly string[],
): NodeFilter | (CommandError & { readonly excerpt: string }) {
  const filters: NodeFilter[] = [{ on: 'below', path }];
  for (const text of texts) {
    const { filter, problem } = parseFilter(text);
    if (filter === null)
      return {
        code: 'BadFilter',
        message: `invalid filter: ${problem.message}`,
        excerpt: `  ${text}\n  ${' '.repeat(problem.start)}${'^'.repeat(Math.max(1, problem.end - problem.start))}\n`,
      };
    filters.push(filter);
  }
  return { on: 'all', of: filters };
}

export const formatSearchHit = ({ path, stat, excerpt, acl }: SearchHit, json: boolean): string =>
  json
    ? toJsonOutputLine({
        path,
        stat: stat && { ...stat, ctime: Number(stat.ctime), mtime: Number(stat.mtime) },
        excerpt,
        ...(acl && { acl }),
      })
    : `${escapeForDisplay(path)}\n`;

function formatBound(value: number, format: (value: number) => string, isLowerBound = false): string {
  if (!isLowerBound) return format(value);
  return value === 0 ? 'unknown' : `at least ${format(value)}`;
}

/** Formats the output of `du`: the total, followed by the largest subtrees. */
export function formatSpaceReport(
  { total, subtrees, values, lists, estimated, incomplete }: SpaceUsageReport,
  { by, top }: DiskUsageCommandArguments,
  json: boolean,
): string {
  // A subtree of unknown size may be the largest.
  const rank = ({ isLowerBound }: SubtreeSize): number => Number(!json && by === 'bytes' && isLowerBound === true);
  const rows = subtrees
    .toSorted((a, b) => rank(b) - rank(a) || b[by] - a[by] || (a.path < b.path ? -1 : 1))
    .slice(0, top);
  if (json)
    return [{ ...total, largestValues: values.slice(0, top), largestLists: lists.slice(0, top), incomplete }, ...rows]
      .map((row) => toJsonOutputLine({ ...row, estimated }))
      .join('');
  return formatTextTable(
    ['SIZE', 'ZNODES', 'EPHEMERAL', 'PATH'],
    [total, ...rows].map(({ bytes, nodes, ephemerals, path, isLowerBound }) => [
      formatBound(bytes, formatByteSize, isLowerBound),
      formatBound(nodes, formatCount, isLowerBound),
      formatBound(ephemerals, formatCount, isLowerBound),
      escapeForDisplay(path),
    ]),
  );
}

/**
 * Formats the notes below the `du` table. The notes say what the table omits. They also name the largest znode value,
 * the largest child list, and any other value or child list that exceeds half of jute.maxbuffer.
 */
export function formatSpaceUsageFootnotes(
  { subtrees, values, lists, estimated, counts, incomplete = [] }: SpaceUsageReport,
  { top }: DiskUsageCommandArguments,
  juteMaxBuffer: number,
): string {
  const isNearLimit = ({ bytes, isUnlisted }: ZnodeDataOrChildListSize): boolean =>
    !isUnlisted && bytes > juteMaxBuffer / 2;
  const describeLargest = (
    items: readonly ZnodeDataOrChildListSize[],
    label: string,
    formatDetail: (item: ZnodeDataOrChildListSize) => string,
  ): string[] =>
    items
      .filter((item, at) => at === 0 || isNearLimit(item))
      .map(
        (item, at) =>
          `${at === 0 ? 'largest' : 'large'} ${label}: ${escapeForDisplay(item.path)}, ${formatDetail(item)}${item.isUnlisted ? 'size unknown' : formatByteSize(item.bytes)}${isNearLimit(item) ? ` (${Math.round((100 * item.bytes) / juteMaxBuffer)}% of jute.maxbuffer)` : ''}`,
      );
  return [
    ...(estimated
      ? [
          `estimated from a sample of ${formatNodeCount(counts.nodes)}. If a few znodes are much larger than the others, the sizes can be several times too high or too low`,
        ]
      : []),
    ...formatIncompleteLines(incomplete),
    ...(subtrees.length > top
      ? ['smaller subtrees are included in the total but not listed. Increase --top to list more']
      : []),
    ...describeLargest(values, 'znode', () => ''),
    ...describeLargest(lists, 'child list', ({ children }) => `${formatNodeCount(children)}, `),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

export function formatSkippedNodeNotes({ unopened, unparsed, ownerUnknown, hashHidden }: SubtreeScanCounters): string {
  const notes: string[] = [];
  if (ownerUnknown !== undefined)
    notes.push(
      `skipped ${formatNodeCount(ownerUnknown.count)} because no server lists the owner session (first: ${escapeForDisplay(ownerUnknown.path)}). Run "zooscope who" on that path to see why\n`,
    );
  if (hashHidden !== undefined)
    notes.push(
      `skipped ${formatNodeCount(hashHidden.count)} because the server hides digest hashes without ADMIN permission (first: ${escapeForDisplay(hashHidden.path)}). Use --auth to provide credentials, or omit the hash from the filter\n`,
    );
  if (unparsed !== undefined)
    notes.push(
      `skipped ${formatNodeCount(unparsed.count)} whose data may have the field, but is not recognised as JSON, YAML or properties, is ambiguous, or is too large (first: ${escapeForDisplay(unparsed.path)}). Use "value" to search it as text\n`,
    );
  if (unopened !== undefined)
    notes.push(
      `did not search the compressed data of ${formatNodeCount(unopened.count)} because the data is corrupt or too large (first: ${escapeForDisplay(unopened.path)})\n`,
    );
  return notes.join('');
}

/** Says that nothing matched, and which other filter might. */
export function formatNoMatchesNote(filter: NodeFilter, { nodes }: SubtreeScanCounters): string {
  const note = `no matches in ${formatNodeCount(nodes)}`;

  const glob = suggestGlobCondition(filter);
  if (glob !== null) return `${note}. Only "like" reads braces as alternatives: ${glob}\n`;

  const broader = suggestBroaderFilter(filter);
  if (broader !== null) return `${note}. To search znode data instead of names, use the filter: ${broader}\n`;
  if (listFieldConditions(filter, 'value').length === 0) return `${note}\n`;
  return `${note}. To search YAML and properties as well as JSON, use "field" instead of "value"\n`;
}

export const formatUnreadableNodesNote = ({ unreadable, unreadablePaths }: SubtreeScanCounters): string =>
  unreadable === 0
    ? ''
    : `zooscope: cannot read ${formatNodeCount(unreadable)}: ${unreadablePaths.map(escapeForDisplay).join(', ')}${unreadable > unreadablePaths.length ? ', ...' : ''}. Use --auth to provide credentials\n`;
