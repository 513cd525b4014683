/** Where to look first in a difference. */

import type { editor, IPosition } from 'monaco-editor/editor';

type Side = Pick<editor.ITextModel, 'getValueInRange'>;

/** On the modified side: the first change of more than blanks, else the first of any kind; null where there is none. */
export function firstChange(
  changes: readonly editor.ILineChange[],
  { original, modified }: { readonly original: Side; readonly modified: Side },
): IPosition | null {
  const letters = (
    side: Side,
    startLineNumber: number,
    startColumn: number,
    endLineNumber: number,
    endColumn: number,
  ): string => side.getValueInRange({ startLineNumber, startColumn, endLineNumber, endColumn }).replace(/\s/g, '');
  const says = (each: editor.ICharChange): boolean =>
    letters(
      original,
      each.originalStartLineNumber,
      each.originalStartColumn,
      each.originalEndLineNumber,
      each.originalEndColumn,
    ) !==
    letters(
      modified,
      each.modifiedStartLineNumber,
      each.modifiedStartColumn,
      each.modifiedEndLineNumber,
      each.modifiedEndColumn,
    );
  let blanks: IPosition | null = null;
  for (const { charChanges, modifiedStartLineNumber } of changes) {
    // Whole lines came or went.
    if (charChanges === undefined) return { lineNumber: Math.max(1, modifiedStartLineNumber), column: 1 };
    for (const each of charChanges) {
      const at = { lineNumber: each.modifiedStartLineNumber, column: each.modifiedStartColumn };
      if (says(each)) return at;
      blanks ??= at;
    }
  }
  return blanks;
}
