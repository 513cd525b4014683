/** Which rows of a table are chosen, by clicks and keys (the rules: base/chosen-rows.ts). */

import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue';
import { allOf, NONE_CHOSEN, ranged, stillThere, type ChosenRows } from '../../base/chosen-rows.ts';
import { commandFor } from '../../base/key-bindings.ts';
import { isMac } from '../../stores/commands.ts';
import type { MenuAction } from '../base/menu-item.ts';

type State = 'all' | 'some' | 'none';

export interface ChoosableRows {
  /** Of all that can be chosen, in their order; what leaves it is no longer chosen. */
  readonly names: Readonly<Ref<readonly string[]>>;
  /** The row that the keyboard is on. */
  readonly active: Readonly<Ref<number>>;
  /** Where rows stand in groups: the names that a row stands for, and those in sight, over which a range runs. */
  readonly groups?: { readonly namesAt: (at: number) => readonly string[]; readonly inSight: () => readonly string[] };
}

export interface RowChoice {
  readonly names: ComputedRef<readonly string[]>;
  /** Of these, or of all. */
  readonly stateOf: (some?: readonly string[]) => State;
  /** Chooses these, or all; none of them where all were. */
  readonly toggle: (some?: readonly string[]) => void;
  readonly clear: () => void;
  /** @returns whether the click on a row chose something, and so means nothing else */
  readonly click: (at: number, event: MouseEvent) => boolean;
  /** After the keys that move have moved. @returns whether the key was used */
  readonly key: (event: KeyboardEvent) => boolean;
}

const MOVES: readonly string[] = ['ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Home', 'End'];

/** @param chosen where the choice is kept, if somebody else owns it */
export function useChosenRows(
  { names, active, groups }: ChoosableRows,
  chosen: Ref<ChosenRows> = shallowRef(NONE_CHOSEN),
): RowChoice {
  const namesAt = groups?.namesAt ?? ((at: number) => names.value.slice(at, at + 1));
  const isEmpty = computed(() => chosen.value.names.size === 0);
  const has = (name: string): boolean => chosen.value.names.has(name);
  /** Where the keyboard was before: a range begins there. */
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
  // All names are asked for only once something is chosen: there may be a million.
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
  /** With Shift the range reaches to that row; whoever goes there without begins the next range there. */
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

/** The keys of a node's command mean all that are chosen. @returns whether the key was one of them */
export function pressOnChosen(event: KeyboardEvent, actions: readonly MenuAction[]): boolean {
  const command = commandFor(event, isMac, ['tree', 'global']);
  const action = actions.find(({ id }) => id === command);
  if (action?.disabled !== true) action?.run();
  return action !== undefined;
}
