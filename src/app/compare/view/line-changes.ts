/**
 * Divides the difference between two texts into changes that can be taken one by one. A diff's blocks are too coarse
 * for that: `host` and `pool` are one block if they are neighbours.
 */

import { findChangedLines } from '#core/model/line-diff.ts';
import { findJsonSyntaxProblem } from '#core/values/json-text.ts';

/** Zero-based line numbers. The end is exclusive. */
export interface LineRange {
  readonly start: number;
  readonly end: number;
}

/** Replaces lines of the target with lines of the source. One of the ranges may be empty. */
export interface LineChange {
  readonly target: LineRange;
  readonly source: LineRange;
}

/** Matches the indentation with the name of a setting, or else only the indentation. */
const LINE_NAME = /^[^:=>]*(?=[:=>])|^\s*/;
const CLOSING_LINE = /^\s*(?:[\]}]|<\/)/;

export const splitLines = (text: string): string[] => (text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/));

const isJsonContainer = (text: string): boolean => /^\s*[{[]/.test(text) && findJsonSyntaxProblem(text) === null;
const removeComma = (line: string): string => line.replace(/,$/, '');
const getIndent = (line = ''): number => line.search(/\S|$/);
const getName = (line: string): string => LINE_NAME.exec(line)?.[0] ?? '';

/** Returns the end of the changed block that starts at a line: the line, those indented below it, and its closing line. */
function findBlockEnd(lines: readonly string[], start: number, changed: ReadonlySet<number>): number {
  const indent = getIndent(lines[start]);
  let end = start + 1;
  while (changed.has(end) && getIndent(lines[end]) > indent) end++;

  const isClosed = end > start + 1 && changed.has(end) && CLOSING_LINE.test(lines[end] ?? '');
  return isClosed && getIndent(lines[end]) === indent ? end + 1 : end;
}

/** Divides adjacent changed lines. Lines with the same name replace each other, and the others are removed or added. */
function splitRun(
  target: readonly string[],
  source: readonly string[],
  targetStart: number,
  sourceStart: number,
): LineChange[] {
  const { before: removed, after: added } = findChangedLines(target.map(getName), source.map(getName));
  const changes: LineChange[] = [];

  for (let left = 0, right = 0; left < target.length || right < source.length;) {
    let leftEnd = left + 1;
    let rightEnd = right + 1;
    if (removed.has(left)) [leftEnd, rightEnd] = [findBlockEnd(target, left, removed), right];
    else if (added.has(right)) [leftEnd, rightEnd] = [left, findBlockEnd(source, right, added)];

    const isSameLine = leftEnd > left && rightEnd > right && target[left] === source[right];
    if (!isSameLine) {
      changes.push({
        target: { start: targetStart + left, end: targetStart + leftEnd },
        source: { start: sourceStart + right, end: sourceStart + rightEnd },
      });
    }
    [left, right] = [leftEnd, rightEnd];
  }

  return changes;
}

/** Returns the changes that turn the target's lines into the source's, in order. Line endings are not compared. */
export function listLineChanges(targetText: string, sourceText: string): LineChange[] {
  // A comma in JSON depends on the next line, so it is no change of its own.
  const isJson = isJsonContainer(targetText) && isJsonContainer(sourceText);
  const toLines = (text: string): string[] => (isJson ? splitLines(text).map(removeComma) : splitLines(text));
  const target = toLines(targetText);
  const source = toLines(sourceText);
  const { before, after } = findChangedLines(target, source);

  const runs: LineChange[][] = [];
  for (let left = 0, right = 0; left < target.length || right < source.length; left++, right++) {
    const leftStart = left;
    const rightStart = right;
    while (before.has(left)) left++;
    while (after.has(right)) right++;
    if (left > leftStart || right > rightStart)
      runs.push(splitRun(target.slice(leftStart, left), source.slice(rightStart, right), leftStart, rightStart));
  }

  return runs.flat();
}

/** Ends each line of JSON with a comma exactly if another member follows. */
function repairCommas(lines: readonly string[]): string[] {
  return lines.map((line, at) => {
    const bare = removeComma(line);
    const next = lines[at + 1];
    const endsValue = /[^\s{[:]$/.test(bare);
    return endsValue && next !== undefined && !CLOSING_LINE.test(next) ? `${bare},` : bare;
  });
}

/** Applies some results of `listLineChanges`, in their order. The target keeps its line endings and its other lines. */
export function applyLineChanges(targetText: string, sourceText: string, changes: readonly LineChange[]): string {
  if (changes.length === 0) return targetText;

  const target = splitLines(targetText);
  const source = splitLines(sourceText);
  const lines = changes
    .flatMap((change, at) => [
      ...target.slice(changes[at - 1]?.target.end ?? 0, change.target.start),
      ...source.slice(change.source.start, change.source.end),
    ])
    .concat(target.slice(changes.at(-1)?.target.end));

  const lineEnding = targetText.includes('\r\n') ? '\r\n' : '\n';
  const join = (all: readonly string[]): string => all.join(lineEnding) + (targetText.endsWith('\n') ? lineEnding : '');
  const text = join(lines);
  if (!isJsonContainer(targetText) || isJsonContainer(text)) return text;

  const repaired = join(repairCommas(lines));
  return isJsonContainer(repaired) ? repaired : text;
}
