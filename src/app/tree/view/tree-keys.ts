/** Keyboard navigation for the tree, following the ARIA tree view pattern. */

import type { ZnodeTreeController } from './stores/tree.ts';
import { findStartRow, locateMissingRowByKey } from './stores/row-keys.ts';
import { STATUS_NOTE_ROW_INDEX, type TreeNodeRef } from './rows/flat-tree.ts';
import { findTypeaheadRow, TYPEAHEAD_PAUSE_MS } from './rows/typeahead.ts';

export interface TreeKeyActions {
  /** Returns the number of rows that fit on screen. */
  readonly getPageRowCount: () => number;
  /** Opens the row's znode, in a permanent tab if `keep` is true and otherwise in a preview tab. */
  readonly open: (row: number, keep: boolean) => void;
  /**
   * Runs the action of a row that shows a status message instead of a znode. For example, it retries loading children
   * after an error.
   */
  readonly runStatusRowAction: (row: number) => void;
}

/**
 * Implements type-ahead search. The typed prefix is reset after a pause, on a navigation key, or when the cursor is
 * moved by other means. `typeLetter` returns the matching row, or the current row if nothing matches.
 */
function createTypeahead(tree: ZnodeTreeController): {
  readonly typeLetter: (event: KeyboardEvent, current: number) => number;
  readonly reset: () => void;
} {
  const { model, cursor } = tree;
  let prefix = '';
  let typedAtMs = 0;
  let lastMatchKey: string | null = null;
  const nameOf = (row: number): string | null => {
    const { listing, index } = model.at(row);
    return listing.names.at(index) ?? null;
  };
  const reset = (): void => {
    prefix = '';
  };
  const typeLetter = ({ key, timeStamp }: KeyboardEvent, current: number): number => {
    // Use the time of the key press, so that a slow search or paint of a wide znode does not count as a pause.
    if (timeStamp - typedAtMs > TYPEAHEAD_PAUSE_MS || cursor.value !== lastMatchKey) reset();
    prefix += key;
    typedAtMs = timeStamp;
    const match = findTypeaheadRow(model.rowCount, nameOf, current, prefix);
    const row = match === -1 ? current : match;
    lastMatchKey = tree.keyOf(model.at(row));
    return row;
  };
  return { typeLetter, reset };
}

/** The maximum number of branches that one press of `*` expands. */
const MAX_EXPANDED_SIBLINGS = 30;

async function expandSiblings(tree: ZnodeTreeController, { listing }: TreeNodeRef): Promise<void> {
  const { model } = tree;
  const paths = tree
    .listVisiblePaths()
    .filter((path) => model.locate(path)?.listing === listing && tree.getNodeInfo(path).count !== 0);
  for (const path of paths.slice(0, MAX_EXPANDED_SIBLINGS)) {
    const sibling = model.locate(path);
    if (sibling !== null && !model.isExpanded(sibling)) await tree.expand(sibling);
  }
}

/** The keys that reset the type-ahead prefix. Modifiers such as Shift do not, because they are part of typing. */
const TYPEAHEAD_RESET_KEYS = /^(?:Arrow|Page|Home|End|Enter|Escape|Tab)/;

/** Returns the row that a vertical navigation key moves to, or null for any other key. */
function getTargetRow(
  key: string,
  row: number,
  rowCount: number,
  page: TreeKeyActions['getPageRowCount'],
): number | null {
  switch (key) {
    case 'ArrowDown':
      return row + 1;
    case 'ArrowUp':
      return row - 1;
    case 'PageDown':
      return row + page();
    case 'PageUp':
      return row - page();
    case 'Home':
      return 0;
    case 'End':
      return rowCount - 1;
    default:
      return null;
  }
}

/** Creates the key handler for one tree. The handler returns true if it handled the key. */
export function createTreeKeyHandler(
  tree: ZnodeTreeController,
  { getPageRowCount, open, runStatusRowAction }: TreeKeyActions,
): (event: KeyboardEvent) => boolean {
  const { model } = tree;
  const typed = createTypeahead(tree);
  const goTo = (row: number): boolean => {
    if (model.rowCount === 0) return false;
    tree.select(tree.keyOf(model.at(Math.min(Math.max(0, row), model.rowCount - 1))));
    return true;
  };
  const onArrowRight = (row: number): boolean => {
    const position = model.at(row);
    if (position.index === STATUS_NOTE_ROW_INDEX) return true;
    if (!model.isExpanded(position)) void tree.expand(position);
    else if (row + 1 < model.rowCount && model.at(row + 1).listing.parent === position.listing) goTo(row + 1);
    return true;
  };
  const onArrowLeft = (row: number): boolean => {
    const position = model.at(row);
    if (position.index !== STATUS_NOTE_ROW_INDEX && model.isExpanded(position)) {
      tree.collapse(position);
      return true;
    }
    const { parent, index } = position.listing;
    return parent === null ? true : goTo(model.rowOf({ listing: parent, index }));
  };
  const typeLetter = (event: KeyboardEvent, row: number): boolean =>
    event.key.length === 1 && !'/ *'.includes(event.key) && goTo(typed.typeLetter(event, row));
  const handleRowKey = (event: KeyboardEvent, row: number): boolean => {
    const { key } = event;
    const isNote = model.at(row).index === STATUS_NOTE_ROW_INDEX;
    if (key === 'ArrowRight') return onArrowRight(row);
    if (key === 'ArrowLeft') return onArrowLeft(row);
    if (key === 'Enter' || key === ' ') {
      if (isNote) runStatusRowAction(row);
      else open(row, key === 'Enter');
      return true;
    }
    if (key === '*') {
      void expandSiblings(tree, model.at(row));
      return true;
    }
    return typeLetter(event, row);
  };

  return (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return false;
    if (TYPEAHEAD_RESET_KEYS.test(event.key)) typed.reset();
    const row = findStartRow(model, tree.cursor.value, event.key.endsWith('Up') ? -1 : 1);
    const to = getTargetRow(event.key, row, model.rowCount, getPageRowCount);
    if (to !== null) return goTo(to);
    // Keys that act on a row must not act on the neighbour of a deleted one.
    const missing = locateMissingRowByKey(model, tree.cursor.value);
    if (missing !== null) return event.key === 'ArrowLeft' ? goTo(missing.parentRow) : typeLetter(event, row);
    return row === -1 ? false : handleRowKey(event, row);
  };
}
