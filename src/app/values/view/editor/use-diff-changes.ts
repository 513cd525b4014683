/** Reports the changes of a diff editor to the review that contains it. */

import type { editor } from 'monaco-editor/editor';
import { shallowRef, watch, type Ref } from 'vue';
import { useChangeSource } from '../change-navigation.ts';

export function useDiffChanges(instance: Readonly<Ref<editor.IStandaloneDiffEditor | null>>): void {
  const changes = shallowRef<readonly editor.ILineChange[]>([]);
  let mark: editor.IEditorDecorationsCollection | undefined;
  watch(instance, (created) => created?.onDidUpdateDiff(() => (changes.value = created.getLineChanges() ?? [])), {
    flush: 'sync',
  });

  function select(index: number | null): void {
    mark?.clear();
    const change = changes.value[index ?? -1];
    if (change === undefined || instance.value === null) return;
    // Monaco gives a side without changed lines the end 0.
    const isRemoval = change.modifiedEndLineNumber === 0;
    const side = isRemoval ? instance.value.getOriginalEditor() : instance.value.getModifiedEditor();
    const line = isRemoval ? change.originalStartLineNumber : change.modifiedStartLineNumber;
    const range = { startLineNumber: line, startColumn: 1, endLineNumber: line, endColumn: 1 };
    mark = side.createDecorationsCollection([{ range, options: { isWholeLine: true, className: 'current-change' } }]);
    // A wrapped line can be higher than the editor.
    const inLine = isRemoval ? undefined : change.charChanges?.[0];
    side.revealPositionInCenter({
      lineNumber: inLine?.modifiedStartLineNumber ?? line,
      column: inLine?.modifiedStartColumn ?? 1,
    });
  }

  useChangeSource({
    getElement: () => instance.value?.getContainerDomNode() ?? null,
    count: () => changes.value.length,
    select,
  });
}
