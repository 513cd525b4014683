/**
 * Handles clicks on tree rows. A double click applies to the row of its first click, even if that row has moved since.
 */

import { nextTick } from 'vue';
import { NOTE_ROW } from '../../base/tree/flat-tree.ts';
import type { TreeSession } from '../../stores/tree.ts';
import { rowView, type RowView } from './row-view.ts';

/** The number of child rows to scroll into view when a branch at the bottom edge is expanded. */
const ROWS_BROUGHT = 5;

export interface RowClickActions {
  readonly open: (path: string, keep: boolean) => void;
  /** @returns True if the click was a selection gesture. */
  readonly choose: (row: number, event: MouseEvent) => boolean;
  /** Returns the index of the last visible row. */
  readonly last: () => number;
  readonly reveal: (row: number) => void;
}

export interface RowClicks {
  readonly click: (view: RowView, row: number, event: MouseEvent) => void;
  /** Opens the znode in a permanent tab, and expands or collapses its branch. */
  readonly doubleClick: () => void;
  readonly toggle: (view: RowView) => Promise<void>;
}

export function useRowClicks(tree: TreeSession, { open, choose, last, reveal }: RowClickActions): RowClicks {
  const { model } = tree;

  async function toggle({ key, row }: RowView): Promise<void> {
    const place = model.at(row);
    tree.point(key);
    if (place.index === NOTE_ROW) return;
    if (model.isExpanded(place)) return tree.collapse(place);
    await tree.expand(place);
    await nextTick();
    const now = tree.rowOf(key);
    // Do not scroll if the user has meanwhile moved to another row or scrolled away.
    if (now === -1 || tree.cursor.value !== key || Math.abs(now - last()) > 1) return;
    reveal(now + Math.min(ROWS_BROUGHT, model.listingOf(model.at(now))?.rows ?? 0));
  }

  return {
    toggle,
    click(view, row, event) {
      if (event.detail === 2 && view.key !== tree.cursor.value) return;
      const chose = choose(row, event);
      tree.point(view.key);
      if (view.note === null && !chose) open(view.path, false);
    },
    doubleClick() {
      const row = tree.cursor.value === null ? -1 : tree.rowOf(tree.cursor.value);
      const view = row === -1 ? null : rowView(tree, row);
      if (view === null || view.note !== null) return;
      open(view.path, true);
      if (view.expandable) void toggle(view);
    },
  };
}
