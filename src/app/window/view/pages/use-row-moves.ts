/** Lets the user move a row of the start page with its menu, the keyboard or the mouse. */

import { ArrowDown, ArrowUp } from '@lucide/vue';
import { nextTick, shallowRef } from 'vue';
import { formatShortcut } from '#app/shared/view/base/key-bindings.ts';
import type { MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getPressedShortcut, isMac } from '#app/shared/view/stores/commands.ts';

const MOVES = [
  { id: 'moveUp', step: -1, icon: ArrowUp, shortcut: 'Shift+Alt+ArrowUp' },
  { id: 'moveDown', step: 1, icon: ArrowDown, shortcut: 'Shift+Alt+ArrowDown' },
] as const;

/** A browser starts a drag after about 4 px, and then sends no click. A shorter drag than this was meant as one. */
const MIN_DRAG_PX = 12;

export interface RowMoves {
  readonly menu: readonly MenuItem[];
  /** The attributes and listeners of the row's element. */
  readonly attributes: Readonly<Record<string, unknown>>;
}

/**
 * Returns a function that describes how a row moves among its siblings. A row that is not one of them cannot move.
 *
 * @param move Puts a row at the position of another.
 */
export function useRowMoves<Row>(move: (moved: Row, target: Row) => void) {
  const { t } = useText();
  const dragged = shallowRef<Row | null>(null);
  const hovered = shallowRef<Row | null>(null);
  let dragStart: DragEvent | null = null;

  const isSlippedClick = ({ clientX, clientY }: DragEvent): boolean =>
    dragStart !== null && Math.hypot(clientX - dragStart.clientX, clientY - dragStart.clientY) < MIN_DRAG_PX;

  function onDragend(event: DragEvent): void {
    dragged.value = hovered.value = null;
    if (dragStart === null || !isSlippedClick(event)) return;

    document
      .elementFromPoint(dragStart.clientX, dragStart.clientY)
      ?.closest<HTMLElement>('button, [role=row]')
      ?.click();
  }

  function describeDragging(row: Row, siblings: readonly Row[]): RowMoves['attributes'] {
    const from = dragged.value === null ? -1 : siblings.indexOf(dragged.value);
    const acceptsDrop = from >= 0 && dragged.value !== row;
    const side = from > siblings.indexOf(row) ? 'before' : 'after';
    return {
      draggable: true,
      'data-drop': acceptsDrop && hovered.value === row ? side : undefined,
      onDragstart(event: DragEvent) {
        dragged.value = row;
        dragStart = event;
      },
      onDragend,
      onDragleave: () => (hovered.value = null),
      onDragover(event: DragEvent) {
        hovered.value = row;
        if (acceptsDrop) event.preventDefault();
      },
      onDrop: (event: DragEvent) => acceptsDrop && !isSlippedClick(event) && move(dragged.value as Row, row),
    };
  }

  return (row: Row, siblings: readonly Row[]): RowMoves => {
    const index = siblings.indexOf(row);
    if (index < 0) return { menu: [], attributes: {} };

    function moveBy(step: number): void {
      const target = siblings[index + step];
      if (target !== undefined) move(row, target);
    }

    async function onKeydown(event: KeyboardEvent): Promise<void> {
      const pressed = MOVES.find(({ shortcut }) => shortcut === getPressedShortcut(event));
      if (pressed === undefined) return;
      event.preventDefault();
      // The row's menu button would open on an arrow key.
      event.stopPropagation();
      moveBy(pressed.step);
      // An element loses the focus when it moves in the document.
      await nextTick();
      (event.target as HTMLElement).focus();
    }

    const menu = MOVES.map(({ id, step, icon, shortcut }) => ({
      id,
      icon,
      label: t(`start.${id}`),
      keys: formatShortcut(shortcut, isMac),
      disabled: siblings[index + step] === undefined,
      run: () => moveBy(step),
    }));
    return { menu, attributes: { ...describeDragging(row, siblings), onKeydownCapture: onKeydown } };
  };
}
