/** Splits the sides of a merge into lines, so that a missing final line break does not count as part of a line. */

import { mapSides, type Sides } from './conflict.ts';

export interface SplitTexts {
  readonly units: Sides<readonly string[]>;
  readonly join: (merged: readonly string[]) => string;
}

/** Matches a line with its line break. */
const LINE = /[^\r\n]*(?:\r\n?|\n)/g;
const LINE_BREAK = /\r\n?|\n/;
const FINAL_LINE_BREAK = /(?:\r\n?|\n)$/;

export function splitLines(texts: Sides<string>): SplitTexts {
  const lineBreak = LINE_BREAK.exec(texts.join(''))?.[0] ?? '\n';
  const isOpenEnded = (text: string): boolean => text !== '' && !FINAL_LINE_BREAK.test(text.slice(-1));
  const [baseIsOpen, mineIsOpen, theirsIsOpen] = mapSides(texts, isOpenEnded);
  const staysOpen = mineIsOpen === baseIsOpen ? theirsIsOpen : mineIsOpen;

  return {
    units: mapSides(texts, (text) => (isOpenEnded(text) ? text + lineBreak : text).match(LINE) ?? []),
    join: (lines) => (staysOpen ? lines.join('').replace(FINAL_LINE_BREAK, '') : lines.join('')),
  };
}
