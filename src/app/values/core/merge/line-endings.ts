/** Merges the line endings of a text as a change of their own, because an editor may convert them all. */

import { mapSides, type Sides } from './conflict.ts';

type LineEnding = '\n' | '\r\n' | 'mixed' | 'none';

function detectLineEnding(text: string): LineEnding {
  const hasLf = /(?<!\r)\n/.test(text);
  if (text.includes('\r\n')) return hasLf ? 'mixed' : '\r\n';
  return hasLf ? '\n' : 'none';
}

/** Returns the sides with the line ending to which one of them has converted the text. */
export function alignLineEndings(texts: Sides<string>): Sides<string> {
  const [base, ...sides] = mapSides(texts, detectLineEnding);
  const ending = sides.find((side) => side !== base && (side === '\n' || side === '\r\n'));
  return ending === undefined ? texts : mapSides(texts, (text) => text.replace(/\r?\n/g, ending));
}
