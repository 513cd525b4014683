/** Finds where a position in a text is after the text has been replaced, so that a selection stays on its text. */

import { findChangedLines, type ChangedLines } from '#core/model/line-diff.ts';

/** Both numbers are 1-based. */
export interface TextPosition {
  readonly lineNumber: number;
  readonly column: number;
}

/** The start of a selection follows the text after it. Its end, and a cursor, follow the text before them. */
type Edge = 'start' | 'end';

/** Returns the range of new items that stand for an old one: the item itself, or those that replace its whole block. */
function findCounterpart({ before, after }: ChangedLines, index: number) {
  let from = 0;
  for (let at = 0; at < index; at++) {
    if (before.has(at)) continue;
    while (after.has(from)) from++;
    from++;
  }
  let to = from;
  while (after.has(to)) to++;
  return before.has(index) ? { from, to } : { from: to, to: to + 1 };
}

const splitWords = (line: string): string[] => line.match(/[\p{L}\p{N}_]+|./gsu) ?? [];
const getKey = (line = ''): string => line.split(/[=:>]/, 1).join('').trim();

function mapOffsetInLine(before: string, after: string, offset: number, edge: Edge): number {
  if (before === after || offset === 0) return offset;
  const old = splitWords(before);
  const next = splitWords(after);
  const getOffset = (index: number): number => next.slice(0, index).join('').length;
  let rest = offset;
  for (const [index, { length }] of old.entries()) {
    if (rest < length || (rest === length && edge === 'end')) {
      const changed = findChangedLines(old, next);
      const { from, to } = findCounterpart(changed, index);
      return changed.before.has(index) ? getOffset(edge === 'start' ? from : to) : getOffset(from) + rest;
    }
    rest -= length;
  }
  return after.length;
}

/** A position in a deleted line moves to the start of the line that takes its place, so its selection collapses. */
export function createPositionMapper(before: readonly string[], after: readonly string[]) {
  const changed = findChangedLines(before, after);
  return ({ lineNumber, column }: TextPosition, edge: Edge): TextPosition => {
    const line = before[lineNumber - 1] ?? '';
    const { from, to } = findCounterpart(changed, lineNumber - 1);
    if (!changed.before.has(lineNumber - 1)) return { lineNumber: from + 1, column };
    const isUnique = (lines: readonly string[]): boolean => lines.filter((each) => each === line).length === 1;
    const isOnlyChange = to - from === 1 && !changed.before.has(lineNumber - 2) && !changed.before.has(lineNumber);
    const sameKey = [...changed.after].filter((at) => at >= from && at < to && getKey(after[at]) === getKey(line));
    const moved = isUnique(before) && isUnique(after) ? after.indexOf(line) : undefined;
    // A line that has lost its key is another setting, and typing must not change that one.
    const isRewritten = isOnlyChange && (getKey(line) === line.trim() || before.length + after.length === 2);
    const target = moved ?? (sameKey.length === 1 ? sameKey[0] : isRewritten ? from : undefined);
    if (target === undefined) return { lineNumber: from + 1, column: 1 };
    return { lineNumber: target + 1, column: mapOffsetInLine(line, after[target] ?? '', column - 1, edge) + 1 };
  };
}
