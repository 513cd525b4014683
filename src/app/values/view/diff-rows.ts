/** Aligns the lines of two texts for a side-by-side diff that shows only the changes and their context. */

import { sliceText } from '#core/base/slice-text.ts';
import { findChangedLines } from '#core/model/line-diff.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { sliceMaskable, type MaskableText } from '#core/values/maskable-text.ts';
import { mapPair, type Pair } from './value-difference.ts';

const CONTEXT_LINES = 2;
export const MAX_DIFF_ROWS = 400;
/** The changed lines share this number of word edits, because the time grows with its square. */
const MAX_WORD_EDITS = 10_000;
const MAX_PART_LENGTH = 20_000;
/** Unchanged text is shortened further, so that the change in a long line stays in sight. */
const MAX_CONTEXT_LENGTH = 120;
const WORD = /\w+|[^]/gu;

export interface DiffLine {
  /** The line number, starting at 1. */
  readonly number: number;
  readonly changed: boolean;
  /** The masked text, divided where changed words begin and end. */
  readonly parts: readonly { readonly text: string; readonly changed: boolean }[];
}

/**
 * `skipped` stands for unchanged lines, and `more` for those beyond the limit. If the first row is `unmarked`, the
 * comparison gave up, and the changed rows only may have changed.
 */
export type DiffRow = Pair<DiffLine | null> | 'skipped' | 'more' | 'unmarked';

function splitLines(source: MaskableText) {
  const lines = source.text === '' ? [] : source.text.split(/\r\n?|\n/);
  const starts = [0, ...Array.from(source.text.matchAll(/\r\n?|\n/g), ({ 0: { length }, index }) => index + length)];
  /** A secret is one word, which is compared by its real text. */
  function listWords(at: number): { real: string; shown: string }[] {
    const from = starts[at] ?? 0;
    const { text, secrets } = sliceMaskable(source, from, from + (lines[at]?.length ?? 0));
    return [...secrets, undefined].flatMap((secret, index) => [
      ...(text.slice(secrets[index - 1]?.end, secret?.start).match(WORD) ?? []).map((real) => ({ real, shown: real })),
      ...(secret ? [{ real: text.slice(secret.start, secret.end), shown: SECRET_MASK }] : []),
    ]);
  }
  return { lines, listWords };
}

function joinWords(words: readonly { shown: string }[], marked: ReadonlySet<number> | undefined): DiffLine['parts'] {
  const parts: { text: string; changed: boolean }[] = [];
  for (const [at, { shown }] of words.entries()) {
    const changed = marked?.has(at) === true;
    const last = parts.at(-1);
    if (last?.changed === changed) last.text += shown;
    else parts.push({ text: shown, changed });
  }
  return parts.map(({ text, changed }) => {
    const half = (marked && !changed ? MAX_CONTEXT_LENGTH : MAX_PART_LENGTH) / 2;
    return {
      text: text.length > 2 * half ? `${sliceText(text, 0, half)}\u00a0…\u00a0${sliceText(text, -half)}` : text,
      changed,
    };
  });
}

/** If one side has no text, the other is shown completely, without highlighting. */
export function buildDiffRows(sides: Pair<MaskableText>): DiffRow[] {
  const [before, after] = mapPair(sides, splitLines);
  const changes = findChangedLines(before.lines, after.lines);
  const isComparison = sides.every(({ text }) => text !== '');
  /** The index of a line that is missing on one side is -1. */
  const rows: { left: number; right: number; changed: boolean }[] = [];
  for (let left = 0, right = 0; left < before.lines.length || right < after.lines.length;) {
    const removed = changes.before.has(left);
    const added = changes.after.has(right);
    const changed = isComparison && (removed || added);
    rows.push({ left: removed || !added ? left++ : -1, right: added || !removed ? right++ : -1, changed });
  }

  const changedRows = Math.min(rows.filter(({ changed }) => changed).length, MAX_DIFF_ROWS);

  function toRow({ left, right, changed }: (typeof rows)[number]): DiffRow {
    const words = [before.listWords(left), after.listWords(right)] as const;
    const reals = mapPair(words, (side) => side.map(({ real }) => real));
    const marked =
      changed && changes.isExact && left >= 0 && right >= 0
        ? findChangedLines(...reals, MAX_WORD_EDITS / changedRows)
        : undefined;
    return [
      left < 0 ? null : { number: left + 1, changed, parts: joinWords(words[0], marked?.before) },
      right < 0 ? null : { number: right + 1, changed, parts: joinWords(words[1], marked?.after) },
    ];
  }

  const shown: DiffRow[] = changes.isExact ? [] : ['unmarked'];
  for (const [at, row] of rows.entries()) {
    if (
      changedRows === 0 ||
      rows.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some(({ changed }) => changed)
    ) {
      if (shown.length >= MAX_DIFF_ROWS) return [...shown, 'more'];
      shown.push(toRow(row));
    } else if (typeof shown.at(-1) === 'object') shown.push('skipped');
  }
  return shown.at(-1) === 'skipped' ? shown.slice(0, -1) : shown;
}

/** Returns the index of the first row of each run of changed rows. */
export function findChangeStarts(rows: readonly DiffRow[]): number[] {
  const isChanged = (row: DiffRow | undefined): boolean => typeof row === 'object' && row.some((line) => line?.changed);
  return rows.flatMap((row, at) => (isChanged(row) && !isChanged(rows[at - 1]) ? [at] : []));
}
