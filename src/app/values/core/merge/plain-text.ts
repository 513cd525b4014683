/**
 * Merges text that no parser can check. Its rules are therefore stricter than those for a text with fields:
 *
 * - A removed line never returns.
 * - A line's name, which is its first word or else the whole line, is never newly repeated within its section.
 * - Edits may touch only if one changes just the value of a unique name, or inserts a comment directly after the other.
 * - An edit next to a line that the other side has moved is a conflict.
 */

import { mapSides, MergeConflictError, type ConflictReason, type Sides } from './conflict.ts';
import {
  applyEdits,
  byPosition,
  combineEdits,
  countUnits,
  findDoubledUnit,
  findEditAtMove,
  findEdits,
  findReturnedUnit,
  isOverlap,
  splitEditByName,
  type Edit,
} from './edits.ts';
import { splitLines } from './lines.ts';

/** Captures the first word of a line, such as `PORT` in `export PORT=80`. A comment or a list item has none. */
const LINE_NAME = /^\s*(?:export )?["']?([\p{L}\p{N}_$@/.][^\s=:"']*)/u;
/** Matches a line such as `[mysqld]`. */
const SECTION_HEADER = /^\[.+\]\s*$/;
const BLANK_OR_COMMENT = /^\s*(?:[#;]|\/\/|$)/;
/** Unlike a blank line or a closing bracket, a line with a letter or a digit can be recognised elsewhere. */
const DISTINCTIVE = /[\p{L}\p{N}]/u;

const readName = (line: string): string | undefined => LINE_NAME.exec(line)?.[1];
const isDefined = (name: string | undefined): name is string => name !== undefined;

/**
 * Returns each line's name, qualified by its section and by the line below which it is indented. A header or a list
 * item is its own name.
 */
function qualifyNames(lines: readonly string[]): (string | undefined)[] {
  const parents: { indent: number; scope: string }[] = [];

  return lines.map((line) => {
    if (BLANK_OR_COMMENT.test(line)) return undefined;

    const isHeader = SECTION_HEADER.test(line);
    const indent = isHeader ? -1 : line.search(/\S/);
    while ((parents.at(-1)?.indent ?? -Infinity) >= indent) parents.pop();

    const scope = parents.at(-1)?.scope ?? '';
    parents.push({ indent, scope: `${scope}${line.trim()}\n` });

    const name = (isHeader ? undefined : readName(line)) ?? line.trim();
    return DISTINCTIVE.test(line) ? scope + name : undefined;
  });
}

const conflictAt = (reason: ConflictReason, index: number) =>
  new MergeConflictError(index === -1 ? { reason } : { reason, line: index + 1 });

/** @throws MergeConflictError */
export function mergePlainText(texts: Sides<string>): string {
  const { units: lines, join } = splitLines(texts);
  const [base, mine, theirs] = lines;
  const names = mapSides(lines, qualifyNames);

  const findLineEdits = (side: readonly string[]): Edit[] =>
    findEdits(base, side).flatMap((edit) => splitEditByName(edit, base, (line) => readName(line) ?? line));
  const edits = [findLineEdits(mine), findLineEdits(theirs)] as const;
  const { all, adjoining } = combineEdits(...edits);

  const overlap = adjoining.find(isOverlap);
  if (overlap) throw conflictAt('sameLines', overlap[1].start);

  const isValueChange = createValueChangeTest(base, names);
  const unordered = adjoining.find((pair) => !pair.some(isValueChange) && !isEditBeforeNewComment(pair));
  if (unordered) throw conflictAt('adjacentLines', Math.min(unordered[1].start, base.length - 1));

  const countInBase = countUnits(base);
  const atMove = findEditAtMove(base, edits, (line) => DISTINCTIVE.test(line) && countInBase(line) === 1);
  if (atMove) throw conflictAt('moved', Math.min(atMove.start, base.length - 1));

  const merged = applyEdits(base, all.toSorted(byPositionWithCommentsLast));
  checkLines(lines, merged);
  checkNames(names, qualifyNames(merged));
  return join(merged);
}

const isNewComment = ({ start, end, units }: Edit): boolean =>
  start === end && units.every((line) => BLANK_OR_COMMENT.test(line)) && units.at(-1)?.trim() !== '';

/** A new comment describes the next line, so the other side's insertion must not come between them. */
const byPositionWithCommentsLast = (a: Edit, b: Edit): number =>
  byPosition(a, b) || Number(isNewComment(a)) - Number(isNewComment(b));

function isEditBeforeNewComment(pair: readonly [Edit, Edit]): boolean {
  const [first, second] = pair.toSorted(byPositionWithCommentsLast) as [Edit, Edit];
  return isNewComment(second) && !first.units.some((line) => second.units.includes(line)) && !isNewComment(first);
}

/** An edit that changes only the value of a unique name leaves the order clear, whatever happens next to it. */
function createValueChangeTest(base: readonly string[], names: Sides<readonly (string | undefined)[]>) {
  const counters = names.map((side) => countUnits(side.filter(isDefined)));

  return ({ start, end, units }: Edit): boolean => {
    const name = names[0][start];
    if (name === undefined || end - start !== 1 || units.length !== 1) return false;

    const keepsName = readName(base[start] ?? '') === readName(units[0] ?? '');
    return keepsName && counters.every((count) => count(name) === 1);
  };
}

function checkLines(lines: Sides<readonly string[]>, merged: readonly string[]): void {
  const distinctive = merged.filter((line) => DISTINCTIVE.test(line));
  const returned = findReturnedUnit(lines, distinctive);
  if (returned !== undefined) throw conflictAt('changedAndRemoved', lines[0].indexOf(returned));
}

function checkNames(names: Sides<readonly (string | undefined)[]>, merged: readonly (string | undefined)[]): void {
  const sides = mapSides(names, (side) => side.filter(isDefined));
  const mergedNames = merged.filter(isDefined);

  const returned = findReturnedUnit(sides, mergedNames);
  if (returned !== undefined) throw conflictAt('changedAndRemoved', names[0].indexOf(returned));

  const doubled = findDoubledUnit(sides, mergedNames);
  if (doubled !== undefined) throw conflictAt('bothAdded', names[0].indexOf(doubled));
}
