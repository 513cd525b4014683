/** Finds the position to scroll to when a diff is opened. */

import type { editor, IPosition } from 'monaco-editor/editor';

type Side = Pick<editor.ITextModel, 'getValueInRange'>;

/**
 * Returns the position of the first non-whitespace change on the modified side, or else of the first whitespace change.
 * Returns null if there are no changes.
 */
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
    // Whole lines were added or removed.
    if (charChanges === undefined) return { lineNumber: Math.max(1, modifiedStartLineNumber), column: 1 };
    for (const each of charChanges) {
      const at = { lineNumber: each.modifiedStartLineNumber, column: each.modifiedStartColumn };
      if (says(each)) return at;
      blanks ??= at;
    }
  }
  return blanks;
}
