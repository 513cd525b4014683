/** Reports the changes of a diff editor to the review that contains it. */

import type { editor } from 'monaco-editor/editor';
import { computed, shallowRef, watch, type Ref } from 'vue';
import { useChangeSource } from '../change-navigation.ts';

/** Monaco's types omit this method. */
type DiffResultSource = { getDiffComputationResult?(): { quitEarly: boolean } | null };

/** Returns what a timeout has left of the marks: `unmarked` if all is one change, `coarse` if lines are still aligned. */
export function useDiffChanges(instance: Readonly<Ref<(editor.IStandaloneDiffEditor & DiffResultSource) | null>>) {
  const changes = shallowRef<readonly editor.ILineChange[]>([]);
  let mark: editor.IEditorDecorationsCollection | undefined;
  const hasTimedOut = shallowRef(false);
  const timeout = computed(() => (!hasTimedOut.value ? null : changes.value.length > 1 ? 'coarse' : 'unmarked'));
  function update(): void {
    changes.value = instance.value?.getLineChanges() ?? [];
    hasTimedOut.value = instance.value?.getDiffComputationResult?.()?.quitEarly === true;
  }
  watch(instance, (created) => created?.onDidUpdateDiff(update), { flush: 'sync' });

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
    isPartial: () => timeout.value === 'unmarked',
    select,
  });
  return timeout;
}
