/** Which rows of a table are chosen, by clicks and keys (the rules: base/chosen-rows.ts). */

import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue';
import { allOf, NONE_CHOSEN, ranged, stillThere, toggled, type ChosenRows } from '../../base/chosen-rows.ts';

export interface ChosenChildren {
  /** In the order of the rows. */
  readonly names: ComputedRef<readonly string[]>;
  readonly state: ComputedRef<'all' | 'some' | 'none'>;
  readonly has: (name: string) => boolean;
  readonly toggle: (name: string) => void;
  readonly toggleAll: () => void;
  readonly clear: () => void;
  /** @returns whether the click chose something, and so means nothing else */
  readonly click: (name: string, event: MouseEvent) => boolean;
  /** After the keys that move have moved. @returns whether the key was used */
  readonly key: (event: KeyboardEvent) => boolean;
}

const MOVES: readonly string[] = ['ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Home', 'End'];

/**
 * @param rows names as they are shown; those that are not shown are not chosen
 * @param active the row that the keyboard is on
 */
export function useChosenChildren(rows: Readonly<Ref<readonly string[]>>, active: Readonly<Ref<number>>): ChosenChildren {
  const chosen = shallowRef<ChosenRows>(NONE_CHOSEN);
  /** Where the keyboard was before: a range begins there. */
  let before: string | undefined;
  watch(rows, (now) => {
    chosen.value = stillThere(chosen.value, now);
  });
  watch(active, (_now, was) => {
    before = rows.value[was];
  }, { flush: 'sync' });

  const range = (to: string | undefined): boolean => {
    if (to === undefined) return false;
    chosen.value = ranged(chosen.value, rows.value, before, to);
    return true;
  };
  const toggle = (name: string): void => {
    chosen.value = toggled(chosen.value, name);
  };
  const clear = (): void => {
    chosen.value = NONE_CHOSEN;
  };
  /** Whoever goes elsewhere begins the next range there. */
  const leave = (): void => {
    if (chosen.value.anchor !== null) chosen.value = { ...chosen.value, anchor: null };
  };
  const all = (): void => {
    chosen.value = allOf(rows.value);
  };
  const size = computed(() => chosen.value.names.size);

  return {
    names: computed(() => (size.value === 0 ? [] : rows.value.filter((name) => chosen.value.names.has(name)))),
    state: computed(() => (size.value === 0 ? 'none' : size.value === rows.value.length ? 'all' : 'some')),
    has: (name) => chosen.value.names.has(name),
    toggle,
    clear,
    toggleAll: () => (size.value === rows.value.length ? clear() : all()),
    click(name, event) {
      if (event.shiftKey) return range(name);
      if (!event.ctrlKey && !event.metaKey) {
        leave();
        return false;
      }
      toggle(name);
      return true;
    },
    key(event) {
      const name = rows.value[active.value];
      if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'a') all();
      else if (event.ctrlKey || event.metaKey || event.altKey) return false;
      else if (event.key === ' ' && name !== undefined) toggle(name);
      else if (event.key === 'Escape' && size.value > 0) clear();
      else if (MOVES.includes(event.key) && event.shiftKey) return range(name);
      else {
        if (MOVES.includes(event.key)) leave();
        return false;
      }
      return true;
    },
  };
}
