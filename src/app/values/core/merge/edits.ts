/** Finds and combines the edits of a sequence, whose units are lines, tokens or the items of a list. */

import { findChangedLines } from '#core/model/line-diff.ts';
import type { Sides } from './conflict.ts';

/** Replaces the units of the base from `start` up to, but not including, `end`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly units: readonly string[];
}

type EditPair = readonly [Edit, Edit];

export interface CombinedEdits {
  /** The edits of both sides in the order of the base. An edit that both made occurs once. */
  readonly all: readonly Edit[];
  /** The edits of different sides that overlap or touch. */
  readonly adjoining: readonly EditPair[];
}

export const isOverlap = ([a, b]: EditPair): boolean => a.start < b.end && b.start < a.end;

export function findEdits(base: readonly string[], side: readonly string[]): Edit[] {
  const { before: removed, after: added } = findChangedLines(base, side);
  const edits: Edit[] = [];

  for (let end = 0, sideEnd = 0; end <= base.length; end++, sideEnd++) {
    const start = end;
    const sideStart = sideEnd;
    while (removed.has(end)) end++;
    while (added.has(sideEnd)) sideEnd++;
    if (end > start || sideEnd > sideStart) edits.push({ start, end, units: side.slice(sideStart, sideEnd) });
  }

  return edits;
}

/** Among repeated units, `findEdits` puts an edit as late as possible. This puts it as early as possible. */
export function findEarliestEdits(base: readonly string[], side: readonly string[]): Edit[] {
  return findEdits(base.toReversed(), side.toReversed())
    .map(({ start, end, units }) => ({ start: base.length - end, end: base.length - start, units: units.toReversed() }))
    .reverse();
}

/** Gives each unit that keeps its name an edit of its own, so that the other side may insert next to it. */
export function splitEditByName(edit: Edit, base: readonly string[], nameOf: (unit: string) => string): Edit[] {
  const replaced = base.slice(edit.start, edit.end);
  const { before: removed, after: added } = findChangedLines(replaced.map(nameOf), edit.units.map(nameOf));
  const parts: Edit[] = [];

  for (let from = 0, to = 0; from <= replaced.length; from++, to++) {
    const start = edit.start + from;
    const firstUnit = to;
    while (removed.has(from)) from++;
    while (added.has(to)) to++;

    const end = edit.start + from;
    if (end > start || to > firstUnit) parts.push({ start, end, units: edit.units.slice(firstUnit, to) });
    if (replaced[from] !== edit.units[to])
      parts.push({ start: end, end: end + 1, units: edit.units.slice(to, to + 1) });
  }

  return parts;
}

const toEditKey = ({ start, end, units }: Edit): string => JSON.stringify([start, end, units]);
export const byPosition = (a: Edit, b: Edit): number => a.start - b.start || a.end - b.end;

function omitSharedEdits(edits: readonly Edit[], others: readonly Edit[]): Edit[] {
  const shared = new Set(others.map(toEditKey));
  return edits.filter((edit) => !shared.has(toEditKey(edit)));
}

/** Of two insertions in one place, that of `first` comes first. */
export function combineEdits(first: readonly Edit[], second: readonly Edit[]): CombinedEdits {
  const onlyFirst = new Set(omitSharedEdits(first, second));
  const onlySecond = omitSharedEdits(second, first);
  const unshared = [...onlyFirst, ...onlySecond].sort(byPosition);

  const adjoining: EditPair[] = [];
  for (const [index, edit] of unshared.entries()) {
    for (let next = index + 1; next < unshared.length; next++) {
      const later = unshared[next] as Edit;
      if (later.start > edit.end) break;
      if (onlyFirst.has(edit) !== onlyFirst.has(later)) adjoining.push([edit, later]);
    }
  }

  return { all: [...first, ...onlySecond].sort(byPosition), adjoining };
}

/** The edits must be in order, and must not overlap. */
export function applyEdits(base: readonly string[], edits: readonly Edit[]): string[] {
  const parts: (readonly string[])[] = [];
  let kept = 0;
  for (const { start, end, units } of edits) {
    parts.push(base.slice(kept, start), units);
    kept = end;
  }
  return [...parts, base.slice(kept)].flat();
}

export function countUnits(units: readonly string[]): (unit: string) => number {
  const counts = new Map<string, number>();
  for (const unit of units) counts.set(unit, (counts.get(unit) ?? 0) + 1);
  return (unit) => counts.get(unit) ?? 0;
}

/**
 * Returns an edit whose position is unclear because of a move: both sides moved units, or one side edited next to
 * the old or new position of a unit that the other moved.
 *
 * @param canMove Whether a unit that one side removed here and inserted there is the same unit.
 */
export function findEditAtMove(
  base: readonly string[],
  [mine, theirs]: readonly [readonly Edit[], readonly Edit[]],
  canMove: (unit: string) => boolean,
): Edit | undefined {
  const listRemoved = ({ start, end }: Edit) => base.slice(start, end);
  function findMoves(edits: readonly Edit[]): Edit[] {
    const removed = new Set(edits.flatMap(listRemoved));
    const moved = new Set(edits.flatMap(({ units }) => units).filter((unit) => removed.has(unit) && canMove(unit)));
    return edits.filter((edit) => [...listRemoved(edit), ...edit.units].some((unit) => moved.has(unit)));
  }

  const myMoves = omitSharedEdits(findMoves(mine), theirs);
  const theirMoves = omitSharedEdits(findMoves(theirs), mine);
  if (myMoves.length > 0 && theirMoves.length > 0) return myMoves[0];

  const moves = new Set([...myMoves, ...theirMoves]);
  return combineEdits(mine, theirs)
    .adjoining.flat()
    .find((edit) => moves.has(edit));
}

/** Returns a unit of the base that is in the result, although one side removed it. */
export function findReturnedUnit([base, mine, theirs]: Sides<readonly string[]>, merged: readonly string[]) {
  const inMine = new Set(mine);
  const inTheirs = new Set(theirs);
  const inMerged = new Set(merged);
  return base.find((unit) => inMerged.has(unit) && !(inMine.has(unit) && inTheirs.has(unit)));
}

/** Returns a unit that only the result repeats. */
export function findDoubledUnit([, mine, theirs]: Sides<readonly string[]>, merged: readonly string[]) {
  const countMine = countUnits(mine);
  const countTheirs = countUnits(theirs);
  const countMerged = countUnits(merged);
  return merged.find((unit) => countMerged(unit) > 1 && countMine(unit) <= 1 && countTheirs(unit) <= 1);
}
