/** Decides where an indented YAML map or list ends. The library's own end includes some of the comments below it. */

import type { Field } from './model.ts';

function endsWithinLine(field: Field): boolean {
  if (field.kind === 'map' || field.kind === 'list') return field.isFlow === true;
  if (field.kind === 'alias') return true;
  return field.style !== 'literal' && field.style !== 'folded' && field.range.end > field.range.start;
}

/** Returns the offset after the line of the last value, or the position of that value if it is empty. */
export function findBlockEnd(text: string, last: Field): number {
  if (!endsWithinLine(last)) return last.range.end;

  const lineBreak = text.indexOf('\n', last.range.end);
  return lineBreak === -1 ? text.length : lineBreak + 1;
}
