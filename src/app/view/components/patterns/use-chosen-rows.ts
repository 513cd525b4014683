/** Manages the multi-row selection of a table from clicks and key presses. */

import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue';
import { allOf, NONE_CHOSEN, ranged, stillThere, type ChosenRows } from '../../base/chosen-rows.ts';
import { commandFor } from '../../base/key-bindings.ts';
import { isMac } from '../../stores/commands.ts';
import type { MenuAction } from '../base/menu-item.ts';

type State = 'all' | 'some' | 'none';

export interface ChoosableRows {
  /** The names of all selectable rows, in display order. A name that is removed from this list is deselected. */
  readonly names: Readonly<Ref<readonly string[]>>;
  /** The index of the row that has the keyboard cursor. */
  readonly active: Readonly<Ref<number>>;
  /**
   * For grouped rows: `namesAt` returns the names that a row represents, and `getVisibleNames` returns the names that a
   * range selection can span.
   */
  readonly groups?: { readonly namesAt: (at: number) => readonly string[]; readonly inSight: () => readonly string[] };
}

export interface RowChoice {
  readonly names: ComputedRef<readonly string[]>;
  /** Returns whether all, some or none of the given names are selected. The default is all rows. */
  readonly stateOf: (some?: readonly string[]) => State;
  /** Selects the given names (by default, all rows), or deselects them if they are all selected already. */
  readonly toggle: (some?: readonly string[]) => void;
  readonly clear: () => void;
  /** @returns True if the click was a selection gesture, in which case the caller must not handle it further. */
  readonly click: (at: number, event: MouseEvent) => boolean;
  /**
   * Handles a key press. Call this after the list has moved its active row.
   *
   * @returns True if the key was handled.
   */
  readonly key: (event: KeyboardEvent) => boolean;
}

const MOVES: readonly string[] = ['ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Home', 'End'];

/** @param selection The ref that stores the selection, if the caller owns it. */
export function useChosenRows(
  { names, active, groups }: ChoosableRows,
  chosen: Ref<ChosenRows> = shallowRef(NONE_CHOSEN),
): RowChoice {
  const namesAt = groups?.namesAt ?? ((at: number) => names.value.slice(at, at + 1));
  const isEmpty = computed(() => chosen.value.names.size === 0);
  const has = (name: string): boolean => chosen.value.names.has(name);
  /** The previously active row, at which a range selection starts. */
  let before: string | undefined;
  watch(
    () => (isEmpty.value ? null : names.value),
    (now) => {
      if (now !== null) chosen.value = stillThere(chosen.value, now);
    },
  );
  watch(
    active,
    (_now, was) => {
      [before] = namesAt(was);
    },
    { flush: 'sync' },
  );

  const stateAmong = (some: readonly string[]): State => (!some.some(has) ? 'none' : some.every(has) ? 'all' : 'some');
  // Avoid reading all names while nothing is selected, because there may be a million.
  const stateOf = (some?: readonly string[]): State => (isEmpty.value ? 'none' : stateAmong(some ?? names.value));
  function toggle(some = names.value): void {
    const next = new Set(chosen.value.names);
    const step = stateOf(some) === 'all' ? 'delete' : 'add';
    for (const name of some) next[step](name);
    chosen.value = { names: next, anchor: some[0] ?? null };
  }
  function clear(): void {
    chosen.value = NONE_CHOSEN;
  }
  /**
   * With Shift, extends the selection to the row. Without Shift, resets the anchor so that the next range starts at
   * that row.
   */
  function goTo(at: number, shift: boolean): boolean {
    const [to] = namesAt(at);
    const order = shift ? (groups?.inSight() ?? names.value) : [];
    if (to !== undefined && order.includes(to)) chosen.value = ranged(chosen.value, order, before, to);
    else if (!shift && chosen.value.anchor !== null) chosen.value = { ...chosen.value, anchor: null };
    return shift;
  }

  return {
    names: computed(() => (isEmpty.value ? [] : names.value.filter(has))),
    stateOf,
    toggle,
    clear,
    click(at, { shiftKey, ctrlKey, metaKey }) {
      if (shiftKey || !(ctrlKey || metaKey)) return goTo(at, shiftKey);
      toggle(namesAt(at));
      return true;
    },
    key({ key, shiftKey, ctrlKey, metaKey, altKey }) {
      if ((ctrlKey || metaKey) && key.toLowerCase() === 'a') chosen.value = allOf(names.value);
      else if (ctrlKey || metaKey || altKey) return false;
      else if (key === ' ' && active.value >= 0) toggle(namesAt(active.value));
      else if (key === 'Escape' && !isEmpty.value) clear();
      else return MOVES.includes(key) && goTo(active.value, shiftKey);
      return true;
    },
  };
}

/**
 * Runs the bulk action whose keyboard shortcut was pressed.
 *
 * @returns True if the key belongs to one of the actions.
 */
export function pressOnChosen(event: KeyboardEvent, actions: readonly MenuAction[]): boolean {
  const command = commandFor(event, isMac, ['tree', 'global']);
  const action = actions.find(({ id }) => id === command);
  if (action?.disabled !== true) action?.run();
  return action !== undefined;
}
