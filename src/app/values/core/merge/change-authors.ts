/** Determines who caused each difference between two edits of one text. */

import { findChangedLines, type ChangedLines } from '#core/model/line-diff.ts';
import { mapSides, type Sides } from './conflict.ts';

export type ChangeAuthor = 'mine' | 'theirs';

/** Has an entry for each line of a side. It is null if the other side has the same line of the base. */
export type LineAuthors = readonly (ChangeAuthor | null)[];

/** Returns null if the texts differ too much to be compared exactly. */
export function findChangeAuthors(texts: Sides<string>): Record<ChangeAuthor, LineAuthors> | null {
  const [base, mine, theirs] = mapSides(texts, (text) => text.split(/\r\n?|\n/));
  const changes = { mine: findChangedLines(base, mine), theirs: findChangedLines(base, theirs) };
  if (!changes.mine.isExact || !changes.theirs.isExact) return null;

  return { mine: attributeLines(mine, 'mine', changes), theirs: attributeLines(theirs, 'theirs', changes) };
}

/** Only one side has a line if it added the line, or if the other side removed it. */
function attributeLines(
  lines: readonly string[],
  side: ChangeAuthor,
  changes: Record<ChangeAuthor, ChangedLines>,
): LineAuthors {
  const other = side === 'mine' ? 'theirs' : 'mine';
  let baseLine = -1;

  return lines.map((_text, line) => {
    if (changes[side].after.has(line)) return side;

    baseLine++;
    while (changes[side].before.has(baseLine)) baseLine++;
    return changes[other].before.has(baseLine) ? other : null;
  });
}
