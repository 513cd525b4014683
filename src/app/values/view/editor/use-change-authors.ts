/** Labels each changed line of a conflict's diff with its author. The left side is theirs, and the right side mine. */

import type { editor } from 'monaco-editor/editor';
import { watch, type Ref } from 'vue';
import { findChangeAuthors, type ChangeAuthor, type LineAuthors } from '../../core/merge/change-authors.ts';

type LineRange = readonly [first: number, last: number];

function toLabels(
  side: ChangeAuthor,
  authors: LineAuthors,
  ranges: readonly LineRange[],
): editor.IModelDeltaDecoration[] {
  const labels: editor.IModelDeltaDecoration[] = [];

  for (const [first, last] of ranges) {
    for (let line = first; line <= last; line++) {
      const author = authors[line - 1];
      if (!author) continue;

      const action = author === side ? 'added' : 'removed';
      const range = { startLineNumber: line, startColumn: 1, endLineNumber: line, endColumn: 1 };
      labels.push({ range, options: { firstLineDecorationClassName: `change-author by-${author} ${action}` } });
    }
  }

  return labels;
}

/** @param getBase Returns the text that both sides have edited, or undefined if the diff is not that of a conflict. */
export function useChangeAuthors(
  instance: Readonly<Ref<editor.IStandaloneDiffEditor | null>>,
  getBase: () => string | undefined,
): void {
  function attach(diffEditor: editor.IStandaloneDiffEditor): void {
    const theirs = diffEditor.getOriginalEditor();
    const mine = diffEditor.getModifiedEditor();
    const theirLabels = theirs.createDecorationsCollection();
    const myLabels = mine.createDecorationsCollection();

    diffEditor.onDidUpdateDiff(() => {
      const base = getBase();
      if (base === undefined) return;

      const authors = findChangeAuthors([base, mine.getValue(), theirs.getValue()]);
      const changes = diffEditor.getLineChanges() ?? [];
      const left = changes.map((each): LineRange => [each.originalStartLineNumber, each.originalEndLineNumber]);
      const right = changes.map((each): LineRange => [each.modifiedStartLineNumber, each.modifiedEndLineNumber]);
      theirLabels.set(toLabels('theirs', authors?.theirs ?? [], left));
      myLabels.set(toLabels('mine', authors?.mine ?? [], right));
    });
  }

  watch(instance, (created) => created && attach(created), { flush: 'sync' });
}
