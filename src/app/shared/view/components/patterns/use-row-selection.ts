/** Manages the multi-row selection of a table from clicks and key presses. */

import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue';
import {
  selectAllRows,
  EMPTY_ROW_SELECTION,
  selectRowRange,
  pruneRowSelection,
  type RowSelection,
} from '../../base/row-selection.ts';
import { findCommandForKeyPress } from '../../base/key-bindings.ts';
import { getPressedShortcut, isMac } from '../../stores/commands.ts';
import type { MenuAction } from '../base/menu-item.ts';

export type SelectionState = 'all' | 'some' | 'none';

export interface RowSelectionOptions {
  /** The names of all selectable rows, in display order. A name that is removed from this list is deselected. */
  readonly names: Readonly<Ref<readonly string[]>>;
  /** The index of the row that has the keyboard cursor. */
  readonly active: Readonly<Ref<number>>;
  /**
   * Needed only if one row can stand for a group of names. `namesAt` returns all names of the row at an index.
   * `getVisibleNames` returns the names that can be selected as a range with Shift.
   */
  readonly groups?: {
    readonly namesAt: (at: number) => readonly string[];
    readonly getVisibleNames: () => readonly string[];
  };
}

export interface RowSelectionController {
  readonly names: ComputedRef<readonly string[]>;
  /** Returns whether all, some or none of the given names are selected. The default is all rows. */
  readonly getState: (subset?: readonly string[]) => SelectionState;
  /** Selects the given names (by default, all rows), or deselects them if they are all selected already. */
  readonly toggle: (subset?: readonly string[]) => void;
  readonly clear: () => void;
  /**
   * Handles a click on a row. Returns true if the click changed the selection, in which case the caller must not handle
   * it further.
   */
  readonly handleClick: (at: number, event: MouseEvent) => boolean;
  /** Handles a click on the checkbox of a row, and keeps it from the row. */
  readonly handleCheck: (at: number, event: MouseEvent) => void;
  /**
   * Handles a key press. Call this after the list has moved its active row.
   *
   * @returns True if the key was handled.
   */
  readonly handleKey: (event: KeyboardEvent) => boolean;
}

const NAVIGATION_KEYS: readonly string[] = ['ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Home', 'End'];

/**
 * Creates the selection controller of a table.
 *
 * @param selection The ref that stores the selection, if the caller owns it.
 */
export function useRowSelection(
  { names, active, groups }: RowSelectionOptions,
  selection: Ref<RowSelection> = shallowRef(EMPTY_ROW_SELECTION),
): RowSelectionController {
  const namesAt = groups?.namesAt ?? ((at: number) => names.value.slice(at, at + 1));
  const isEmpty = computed(() => selection.value.names.size === 0);
  const isSelected = (name: string): boolean => selection.value.names.has(name);
  /** The previously active row, at which a range selection starts. */
  let previousName: string | undefined;
  watch(
    () => (isEmpty.value ? null : names.value),
    (currentNames) => {
      if (currentNames !== null) selection.value = pruneRowSelection(selection.value, currentNames);
    },
  );
  watch(active, (_now, previousIndex) => void ([previousName] = namesAt(previousIndex)), { flush: 'sync' });

  const stateAmong = (subset: readonly string[]): SelectionState =>
    !subset.some(isSelected) ? 'none' : subset.every(isSelected) ? 'all' : 'some';
  // Avoid reading all names while nothing is selected, because there may be a million.
  const getState = (subset?: readonly string[]): SelectionState =>
    isEmpty.value ? 'none' : stateAmong(subset ?? names.value);
  function toggle(subset = names.value): void {
    const next = new Set(selection.value.names);
    const step = getState(subset) === 'all' ? 'delete' : 'add';
    for (const name of subset) next[step](name);
    selection.value = { names: next, anchor: subset[0] ?? null };
  }
  const clear = (): void => void (selection.value = EMPTY_ROW_SELECTION);
  /**
   * Updates the selection when the keyboard cursor moves to the row at index `at`. With Shift, the selection is
   * extended to that row. Without Shift, that row becomes the start of the next range selection.
   */
  function moveTo(at: number, shift: boolean): boolean {
    const [to] = namesAt(at);
    const order = shift ? (groups?.getVisibleNames() ?? names.value) : [];
    if (to !== undefined && order.includes(to))
      selection.value = selectRowRange(selection.value, order, previousName, to);
    else if (!shift && selection.value.anchor !== null) selection.value = { ...selection.value, anchor: null };
    return shift;
  }

  return {
    names: computed(() => (isEmpty.value ? [] : names.value.filter(isSelected))),
    getState,
    toggle,
    clear,
    handleClick(at, { shiftKey, ctrlKey, metaKey }) {
      if (shiftKey || !(ctrlKey || metaKey)) return moveTo(at, shiftKey);
      toggle(namesAt(at));
      return true;
    },
    handleCheck(at, event) {
      event.stopPropagation();
      if (event.shiftKey) moveTo(at, true);
      else toggle(namesAt(at));
    },
    handleKey(event) {
      const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
      if (getPressedShortcut(event) === 'Mod+A') selection.value = selectAllRows(names.value);
      else if (ctrlKey || metaKey || altKey) return false;
      else if (key === ' ' && active.value >= 0) toggle(namesAt(active.value));
      else if (key === 'Escape' && !isEmpty.value) clear();
      else return NAVIGATION_KEYS.includes(key) && moveTo(active.value, shiftKey);
      return true;
    },
  };
}

/**
 * Runs the bulk action whose keyboard shortcut was pressed.
 *
 * @returns True if the key belongs to one of the actions.
 */
export function runBulkActionForShortcut(event: KeyboardEvent, actions: readonly MenuAction[]): boolean {
  const command = findCommandForKeyPress(event, isMac, ['tree', 'global']);
  const action = actions.find(({ id }) => id === command);
  if (action?.disabled !== true) action?.run();
  return action !== undefined;
}
