/** Words the marks of changed lines, and turns them into Monaco's decorations. */

import type { editor } from 'monaco-editor/editor';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LineMark } from '#app/values/view/line-marks/find-line-marks.ts';

/** Minified JSON has all its settings on one line. */
const MAX_NOTES_PER_LINE = 10;
/** These are Monaco's `OverviewRulerLane` and `TrackedRangeStickiness`, whose import would load Monaco. */
const LEFT_LANE = 1;
const NEVER_GROWS = 1;
const ASCII_PUNCTUATION = /[!-/:-@[-`{-~]/g;

export interface MarkedLine {
  /** The line number, starting at 1. */
  readonly number: number;
  readonly shape: LineMark['kind'] | 'removed-below';
  readonly notes: readonly string[];
}

function describeMark({ kind, key, was }: LineMark, time: string, isAlone: boolean): string {
  const { t } = useText();
  const old = was === '' ? t('lineMarks.empty') : was;
  const note = old === undefined ? t(`lineMarks.${kind}`, { time }) : t('lineMarks.was', { old, time });
  if (kind !== 'removed') return key === undefined || isAlone ? note : t('lineMarks.ofSetting', { key, note });
  if (key === undefined) return t('lineMarks.removedLines', { old: old ?? '', time });
  return t('lineMarks.removedSetting', { key, note });
}

/** @param time The time of the change, as the notes show it. */
export function listMarkedLines(marks: readonly LineMark[], text: string, time: string): MarkedLine[] {
  const { count } = useText();
  const lastLine = text.match(/\r\n?|\n/g)?.length ?? 0;

  return Array.from(
    Map.groupBy(marks, ({ line }) => Math.min(line, lastLine)),
    ([line, ofLine]): MarkedLine => {
      // The only setting of a value that has one line needs its name too.
      const isAlone = ofLine.length === 1 && lastLine > 0;
      const notes = ofLine.slice(0, MAX_NOTES_PER_LINE).map((mark) => describeMark(mark, time, isAlone));
      if (ofLine.length > notes.length) notes.push(count('lineMarks.more', ofLine.length - notes.length));

      const removal = ofLine.every((mark) => mark.line > lastLine) ? 'removed-below' : 'removed';
      return { number: line + 1, shape: ofLine.find(({ kind }) => kind !== 'removed')?.kind ?? removal, notes };
    },
  );
}

/** A hover is Markdown, in which a value must not become a link, an image or formatting. */
const escapeMarkdown = (text: string): string =>
  text
    .replace(ASCII_PUNCTUATION, '\\$&')
    .replace(/^[ \t]+/gm, (indentation) => '\u00a0'.repeat(indentation.length))
    .replaceAll('\n', '  \n');

export function toDecoration({ number, shape, notes }: MarkedLine): editor.IModelDeltaDecoration {
  const hover = { value: escapeMarkdown(notes.join('\n')) };
  return {
    // Monaco limits the column to the end of the line.
    range: { startLineNumber: number, startColumn: 1, endLineNumber: number, endColumn: Number.MAX_SAFE_INTEGER },
    options: {
      stickiness: NEVER_GROWS,
      linesDecorationsClassName: `unread-line ${shape}`,
      linesDecorationsTooltip: notes.join('\n'),
      lineNumberHoverMessage: hover,
      hoverMessage: hover,
      overviewRuler: { color: { id: 'focusBorder' }, position: LEFT_LANE },
    },
  };
}
