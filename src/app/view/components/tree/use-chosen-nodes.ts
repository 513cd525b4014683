/** Multi-selection in the tree, by Ctrl+click, Shift+click, Shift+arrow keys and Ctrl+Space. */

import type { Ref } from 'vue';
import { NONE_CHOSEN, toggled, type ChosenRows } from '../../base/chosen-rows.ts';
import type { TreeSession } from '../../stores/tree/tree-session.ts';
import { rowView } from './row-view.ts';

export function useChosenNodes(tree: TreeSession, chosen: Ref<ChosenRows>) {
  const cursorRow = (): number => (tree.cursor.value === null ? -1 : tree.rowOf(tree.cursor.value));
  const pathsOf = (first: number, last: number): string[] =>
    Array.from({ length: last - first + 1 }, (_, at) => rowView(tree, first + at))
      .filter(({ note, gone }) => note === null && !gone)
      .map(({ path }) => path);

  function range(to: number): void {
    const anchor = chosen.value.anchor ?? tree.cursor.value;
    const found = anchor === null ? -1 : tree.rowOf(anchor);
    const from = found < 0 ? to : found;
    chosen.value = { names: new Set(pathsOf(Math.min(from, to), Math.max(from, to))), anchor };
  }

  function toggle(row: number, before: ChosenRows): void {
    chosen.value = { ...pathsOf(row, row).reduce(toggled, before), anchor: rowView(tree, row).key };
  }

  return {
    /**
     * Handles a click. Call this before the cursor moves.
     *
     * @param open The path of the open znode, which appears selected while the selection is empty.
     * @returns True if the click was a selection gesture.
     */
    click(row: number, open: string | null, { shiftKey, ctrlKey, metaKey }: MouseEvent): boolean {
      const withOpen =
        chosen.value.names.size === 0 && open !== null && open !== rowView(tree, row).path && tree.rowOf(open) >= 0;
      if (shiftKey) range(row);
      else if (ctrlKey || metaKey) toggle(row, withOpen ? toggled(NONE_CHOSEN, open) : chosen.value);
      else chosen.value = NONE_CHOSEN;
      return shiftKey || ctrlKey || metaKey;
    },
    /** @returns True if the key was handled. */
    key({ key, shiftKey, ctrlKey }: KeyboardEvent): boolean {
      const row = cursorRow();
      if (key === 'Escape' && chosen.value.names.size > 0) chosen.value = NONE_CHOSEN;
      // Shift+Space also works, because many systems use Ctrl+Space to switch the input method.
      else if (key === ' ' && (ctrlKey || shiftKey) && row >= 0) toggle(row, chosen.value);
      else if (shiftKey && row >= 0 && (key === 'ArrowDown' || key === 'ArrowUp')) {
        const to = Math.min(Math.max(0, row + (key === 'ArrowDown' ? 1 : -1)), tree.model.rowCount - 1);
        range(to);
        tree.select(rowView(tree, to).key);
      } else return false;
      return true;
    },
  };
}
