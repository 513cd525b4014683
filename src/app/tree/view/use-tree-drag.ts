/** Starts dragging the rows of a tree, and marks the rows that are cut, are dragged or would receive a drop. */

import { computed, type Ref } from 'vue';
import { findSubtreeRoots, isInAnySubtree } from './paste-plan.ts';
import type { RowSelection } from '../../shared/view/base/row-selection.ts';
import { znodeClipboard } from '../../shared/view/base/znode-clipboard.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { findRowPath, TreeDrag, treeDragState } from './tree-drag.ts';
import type { TreeRowViewModel } from './tree-row-view.ts';

export function useTreeDrag(connectionId: string, selection: Ref<RowSelection>) {
  const { t } = useText();
  /** The rows depend only on these paths, so that they are not rendered on every movement of the pointer. */
  const dropPath = computed(() => {
    const target = treeDragState.value?.target;
    return target?.connectionId === connectionId ? target.path : null;
  });
  const draggedPaths = computed(() => {
    const source = treeDragState.value?.source;
    return source?.connectionId === connectionId ? source.paths : null;
  });

  function onPointerdown(event: PointerEvent): void {
    const path = findRowPath(event.target as Element);
    // A finger scrolls the tree.
    if (path === null || path === '/' || event.button !== 0 || event.pointerType === 'touch') return;
    const { names } = selection.value;
    new TreeDrag(connectionId, findSubtreeRoots(names.has(path) ? names : [path]), event).listen();
  }

  function getRowAttributes({ path, note }: TreeRowViewModel): Record<string, unknown> {
    const held = znodeClipboard.value;
    const isCut = held?.kind === 'move' && held.connectionId === connectionId && isInAnySubtree(path, held.paths);
    return {
      'data-cut': isCut || undefined,
      'aria-description': isCut ? t('tree.marks.cut') : undefined,
      'data-dragged': draggedPaths.value?.has(path) === true || undefined,
      'data-drop-target': (note === null && path === dropPath.value) || undefined,
    };
  }

  return { treeAttributes: { 'data-connection-tree': connectionId, onPointerdown }, getRowAttributes };
}
