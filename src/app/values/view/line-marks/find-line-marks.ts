/** Finds the changed lines of a text, and what each of them was before. Every text in the result is masked. */

import { truncateText } from '#core/base/slice-text.ts';
import { findChangedLines, type ChangedLines } from '#core/model/line-diff.ts';
import type { ListedSetting } from '#core/model/value-details.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { diffSettings, type SettingDifference, type SettingValue } from '#core/values/fields/diff-settings.ts';
import { maskSettings } from '#core/values/fields/list-settings.ts';
import { sliceMasked, type MaskableText } from '#core/values/maskable-text.ts';
import { excerptChange } from '../change-excerpt.ts';
import { mapPair, type Pair } from '../value-difference.ts';

export const MAX_LINE_MARKS = 1_000;
export const MAX_OLD_TEXT_LENGTH = 200;

export interface LineMark {
  /** The index of the line in the new text. Removed text belongs to the line that follows it, which may not exist. */
  readonly line: number;
  readonly kind: 'changed' | 'added' | 'removed';
  /** The name of the setting, if the texts were compared by setting. */
  readonly key?: string;
  /** The old value of the setting, or else the old line. */
  readonly was?: string;
}

export interface LineMarks {
  /** Null if the changes cannot be counted. */
  readonly changes: { readonly unit: 'settings' | 'lines'; readonly count: number } | null;
  /** They are sorted by line. A line has one for each of its settings. */
  readonly marks: readonly LineMark[];
}

/** The indexes of some old lines, and of the new lines that replace them from the index `start`. */
interface Hunk {
  readonly before: number[];
  readonly after: number[];
  readonly start: number;
}

const LINE_BREAK = /\r\n?|\n/g;
const shorten = (text: string): string => truncateText(text.replace(LINE_BREAK, '\n'), MAX_OLD_TEXT_LENGTH);

const shortenOldText = (old: string, next: string): string =>
  shorten(old.length > MAX_OLD_TEXT_LENGTH ? excerptChange(old, next) : old);

export const splitLines = (text: string): string[] => (text === '' ? [] : text.split(LINE_BREAK));

class TextLines {
  readonly lines: readonly string[];
  readonly #source: MaskableText;
  readonly #starts: readonly number[];

  constructor(source: MaskableText) {
    this.#source = source;
    this.lines = splitLines(source.text);
    this.#starts = [0, ...Array.from(source.text.matchAll(LINE_BREAK), ({ 0: { length }, index }) => index + length)];
  }

  getMasked(line: number): string {
    const start = this.#starts[line] ?? 0;
    return sliceMasked(this.#source, start, start + (this.lines[line]?.length ?? 0)).trim();
  }

  listLinesOf(value: SettingValue | null): number[] {
    return (value?.ranges ?? []).flatMap(({ start, end }) => {
      const first = this.#findLine(start);
      return Array.from({ length: this.#findLine(Math.max(start, end - 1)) - first + 1 }, (_, at) => first + at);
    });
  }

  #findLine(offset: number): number {
    let low = 0;
    for (let high = this.#starts.length; high - low > 1;) {
      const middle = (low + high) >>> 1;
      if ((this.#starts[middle] as number) <= offset) low = middle;
      else high = middle;
    }
    return low;
  }
}

/** Returns the hunks, and for each old line the index of the new line that has its place. */
export function alignLines({ before, after }: ChangedLines, [oldCount, newCount]: Pair<number>) {
  const hunks: Hunk[] = [];
  const places: number[] = [];

  for (let left = 0, right = 0; left < oldCount || right < newCount;) {
    const hunk: Hunk = { before: [], after: [], start: right };
    while (before.has(left)) hunk.before.push(left++);
    while (after.has(right)) hunk.after.push(right++);
    for (const [at, line] of hunk.before.entries()) places[line] = Math.min(hunk.start + at, right);

    if (hunk.before.length + hunk.after.length > 0) hunks.push(hunk);
    else places[left++] = right++;
  }
  return { hunks, places };
}

type Comparison = ReturnType<typeof compareLines>;

/** In JSON, a new last item adds a comma to the line before it, which is no change of that line. */
function compareLines(sides: Pair<MaskableText>, ignoresCommas: boolean) {
  const [old, next] = mapPair(sides, (side) => new TextLines(side));
  const compared = mapPair([old, next], ({ lines }) =>
    lines.map((line) => (ignoresCommas ? line.replace(/,$/, '') : line)),
  );
  const changed = findChangedLines(...compared);
  return { old, next, changed, ...alignLines(changed, [old.lines.length, next.lines.length]) };
}

/** A list or a text of several lines is better compared line by line. */
const isEditedBlock = ({ left, right }: SettingDifference, { old, next }: Comparison): boolean =>
  left !== null && right !== null && old.listLinesOf(left).length + next.listLinesOf(right).length > 2;

function markSetting(
  { left, right }: SettingDifference,
  { key, a, b }: ListedSetting,
  { old, next, changed, places }: Comparison,
): LineMark[] {
  const texts = { key: shorten(key), ...(a !== null && { was: shortenOldText(a, b ?? '') }) };
  if (right !== null)
    return next.listLinesOf(right).map((line) => ({ line, kind: left === null ? 'added' : 'changed', ...texts }));

  const [oldLine = 0] = old.listLinesOf(left);
  return changed.isExact ? [{ line: places[oldLine] ?? 0, kind: 'removed', ...texts }] : [];
}

/** Marks the lines of a hunk that no setting explains, such as comments, or all lines of a plain text. */
function markHunk(
  hunk: Hunk,
  comparison: Comparison,
  [oldExplained, explained]: Pair<ReadonlySet<number>>,
): LineMark[] {
  const { old, next } = comparison;
  const before = hunk.before.filter((line) => !oldExplained.has(line));
  const after = hunk.after.filter((line) => !explained.has(line));
  // A line from which a setting was removed is not new.
  const isGrowing = hunk.after.length > hunk.before.length;

  const marks = after.map((line, at): LineMark => {
    const oldLine = before[at];
    if (oldLine === undefined) return { line, kind: isGrowing ? 'added' : 'changed' };
    return { line, kind: 'changed', was: shortenOldText(old.getMasked(oldLine), next.getMasked(line)) };
  });

  const removed = before.slice(after.length, after.length + MAX_OLD_TEXT_LENGTH);
  if (removed.length === 0) return marks;
  const was = shorten(removed.map((line) => old.getMasked(line)).join('\n'));
  return [...marks, { line: hunk.start + hunk.after.length, kind: 'removed', was }];
}

function countChanges(settings: number, { changed, hunks }: Comparison): LineMarks['changes'] {
  if (settings > 0) return { unit: 'settings', count: settings };
  if (!changed.isExact || hunks.length === 0) return null;
  const count = hunks.reduce((sum, { before, after }) => sum + Math.max(before.length, after.length), 0);
  return { unit: 'lines', count };
}

/**
 * This takes up to seconds for a large value, so the window calls it in a worker.
 *
 * @param sides The whole texts with their secrets, because a line alone may lack the name that identifies one.
 */
export function findLineMarks(sides: Pair<MaskableText>, path: string): LineMarks {
  const diff = runSlicedTaskWithoutPausing(diffSettings(sides[0].text, sides[1].text, path));
  const differences = diff.isComparable ? diff.differences : [];
  const comparison = compareLines(sides, diff.isComparable && diff.syntax === 'json');

  const settings = differences.filter((difference) => !isEditedBlock(difference, comparison));
  const masked = runSlicedTaskWithoutPausing(maskSettings(settings.slice(0, MAX_LINE_MARKS), sides));
  const settingMarks = masked.flatMap((texts, at) => markSetting(settings[at] as SettingDifference, texts, comparison));

  const explained = [
    new Set(settings.flatMap(({ left }) => comparison.old.listLinesOf(left))),
    new Set(settings.flatMap(({ right }) => comparison.next.listLinesOf(right))),
  ] as const;
  // The hunk of a comparison that gave up includes unchanged lines.
  const hunks = comparison.changed.isExact ? comparison.hunks : [];
  const otherMarks = hunks.flatMap((hunk) => markHunk(hunk, comparison, explained));

  return {
    changes: countChanges(differences.length, comparison),
    marks: [...settingMarks, ...otherMarks].sort((a, b) => a.line - b.line).slice(0, MAX_LINE_MARKS),
  };
}
