/** What `find` and `du` print. */

import type { Bulk, Hit, SpaceReport } from '../contract.ts';
import type { WalkCounts } from '../../../app/contract/scan.ts';
import type { Filter } from '../../../core/filter/filter.ts';
import { parseFilter } from '../../../core/filter/parse-filter.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { jsonLine } from '../../../app/cli/json.ts';
import { bytesText, countText, nodesText } from '../../../app/cli/text-format.ts';
import { table } from '../../../app/cli/table.ts';
import type { DuTask } from './command.ts';

/** All of several filters, below a path. @returns the message, which points at the place, where one cannot be read */
export function filterOf(path: string, texts: readonly string[]): Filter | string {
  const of: Filter[] = [{ on: 'below', path }];
  for (const text of texts) {
    const { filter, problem } = parseFilter(text);
    if (filter === null)
      return `zooscope: in the filter, ${problem.message}\n  ${text}\n  ${' '.repeat(problem.start)}${'^'.repeat(Math.max(1, problem.end - problem.start))}\n`;
    of.push(filter);
  }
  return { on: 'all', of };
}

export const hitLine = ({ path, stat, excerpt }: Hit, json: boolean): string =>
  json
    ? jsonLine({ path, stat: stat && { ...stat, ctime: Number(stat.ctime), mtime: Number(stat.mtime) }, excerpt })
    : `${visible(path)}\n`;

/** The total, then the largest subtrees. */
export function spaceLines(
  { total, subtrees, values, lists, estimated }: SpaceReport,
  { by, top }: DuTask,
  json: boolean,
): string {
  const rows = subtrees.toSorted((a, b) => b[by] - a[by] || (a.path < b.path ? -1 : 1)).slice(0, top);
  if (json)
    return [{ ...total, largestValues: values.slice(0, top), largestLists: lists.slice(0, top) }, ...rows]
      .map((row) => jsonLine({ ...row, estimated }))
      .join('');
  return table(
    ['SIZE', 'NODES', 'EPHEMERAL', 'PATH'],
    [total, ...rows].map(({ bytes, nodes, ephemerals, path }) => [
      bytesText(bytes),
      countText(nodes),
      countText(ephemerals),
      visible(path),
    ]),
  );
}

/** What the table leaves out, the largest value and list, and all others that take more than half of a reply. */
export function spaceNotes(
  { subtrees, values, lists, estimated, counts }: SpaceReport,
  { top }: DuTask,
  juteMaxBuffer: number,
): string {
  const isNear = ({ bytes }: Bulk): boolean => bytes > juteMaxBuffer / 2;
  const told = (bulks: readonly Bulk[], what: string, more: (bulk: Bulk) => string): string[] =>
    bulks
      .filter((bulk, at) => at === 0 || isNear(bulk))
      .map(
        (bulk, at) =>
          `${at === 0 ? 'largest' : 'large'} ${what}: ${visible(bulk.path)}, ${more(bulk)}${bytesText(bulk.bytes)}${isNear(bulk) ? `: ${Math.round((100 * bulk.bytes) / juteMaxBuffer)}% of jute.maxbuffer` : ''}`,
      );
  return [
    ...(estimated
      ? [
          `estimated from ${nodesText(counts.nodes)}: where a few values are far larger than the rest, sizes can be several times too high or too low`,
        ]
      : []),
    ...(subtrees.length > top ? ['smaller subtrees are in the total, and not listed: --top lists more'] : []),
    ...told(values, 'value', () => ''),
    ...told(lists, 'list of children', ({ children }) => `${nodesText(children)} in `),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

export const unreadableNote = ({ unreadable, unreadablePaths }: WalkCounts): string =>
  unreadable === 0
    ? ''
    : `zooscope: ${nodesText(unreadable)} could not be read (--auth gives credentials): ${unreadablePaths.map(visible).join(', ')}${unreadable > unreadablePaths.length ? ', ...' : ''}\n`;
