<script setup lang="ts" generic="Item">
/**
 * The list for many rows: only those on screen, and a few around, are in the document. Arrow, page, Home and End keys
 * ask for another active row; what else keys do, and what a row shows and is called, is the owner's.
 */
import { computed, nextTick, useId, useTemplateRef, watch } from 'vue';
import { useRowWindow } from '../../base/row-window.ts';

const {
  count,
  rowPx,
  itemOf,
  keyOf = undefined,
  active,
  role,
  steers = true,
} = defineProps<{
  count: number;
  /** Pixels of every row, or of each. */
  rowPx: number | ((at: number) => number);
  itemOf: (at: number) => Item;
  /**
   * A name that stays with the item: then its element does, and the active row takes the focus, for rows with buttons.
   * Without it elements are used again for other rows, and the list keeps the focus.
   */
  keyOf?: ((item: Item) => string | number) | undefined;
  /** The active row, or -1. */
  active: number;
  label: string;
  role: 'list' | 'listbox' | 'tree';
  /** What a row is to assistive technology and to the owner's styles, beside its role and place. */
  attributes?: ((item: Item, at: number) => Readonly<Record<string, unknown>>) | undefined;
  /** False where the owner handles the keys that move. */
  steers?: boolean | undefined;
}>();
const emit = defineEmits<{
  /** A row is to become the active one: by a key, or by being pressed. */
  activate: [at: number];
  click: [item: Item, at: number, event: MouseEvent];
  dblclick: [item: Item, at: number];
  /** The first and the last row on screen, whenever they change. */
  shown: [first: number, last: number];
}>();

const ROW_ROLES = { list: 'listitem', listbox: 'option', tree: 'treeitem' } as const;
const listId = useId();
const scroller = useTemplateRef<HTMLDivElement>('scroller');
const view = useRowWindow(scroller, { count: () => count, heights: () => rowPx });

const rows = computed(() => {
  const { first, end } = view.range.value;
  const places = Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i);
  // The active row stays where it may have the focus, wherever the list is scrolled to.
  if (keyOf !== undefined && active >= 0 && active < count && (active < first || active >= end)) places.push(active);
  return places.map((at) => ({ at, item: itemOf(at) }));
});
/** Enough that no two rows in the document share an element. */
const elements = computed(() => Math.max(64, 2 ** Math.ceil(Math.log2(view.range.value.end - view.range.value.first))));
const keyFor = (item: Item, at: number): string | number => keyOf?.(item) ?? at % elements.value;
const heightOf = (at: number): number => (typeof rowPx === 'number' ? rowPx : rowPx(at));
const idOf = (at: number): string => `${listId}-${at}`;
const activeId = computed(() =>
  keyOf === undefined && rows.value.some(({ at }) => at === active) ? idOf(active) : undefined,
);

watch(
  () => [view.onScreen.value.first, view.onScreen.value.last] as const,
  ([first, last]) => emit('shown', first, last),
  { immediate: true },
);

function onClick(item: Item, at: number, event: MouseEvent): void {
  if (keyOf === undefined) emit('activate', at);
  emit('click', item, at, event);
}

function onKey(event: KeyboardEvent): void {
  // Keys in a button of a row are the button's.
  if (
    !steers ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    (event.target as HTMLElement).closest('button, input, pre')
  )
    return;
  const { first, last } = view.onScreen.value;
  const page = Math.max(1, last - first - 1);
  const step = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -count, End: count }[event.key];
  if (step === undefined || count === 0) return;
  event.preventDefault();
  const to = active < 0 ? first : Math.min(Math.max(0, active + step), count - 1);
  emit('activate', to);
  view.reveal(to);
  if (keyOf !== undefined) void nextTick(() => document.getElementById(idOf(to))?.focus({ preventScroll: true }));
}

defineExpose({
  focus: () => scroller.value?.focus(),
  reveal: view.reveal,
  scrollTo: view.scrollTo,
  shift: view.shift,
  offset: view.offset,
});
</script>

<template>
  <div
    ref="scroller"
    class="row-list"
    tabindex="0"
    :role="role"
    :aria-label="label"
    :aria-activedescendant="activeId"
    @scroll.passive="view.onScroll"
    @keydown="onKey"
  >
    <div class="all" role="presentation" :style="{ height: `${view.height.value}px` }">
      <div
        v-for="{ at, item } in rows"
        :id="idOf(at)"
        :key="keyFor(item, at)"
        class="row"
        :class="{ active: at === active }"
        :role="ROW_ROLES[role]"
        :tabindex="keyOf === undefined ? undefined : -1"
        :aria-setsize="count"
        :aria-posinset="at + 1"
        v-bind="attributes?.(item, at)"
        :style="{ transform: `translateY(${view.yOf(at)}px)`, height: `${heightOf(at)}px` }"
        @pointerdown="keyOf === undefined || emit('activate', at)"
        @click="onClick(item, at, $event)"
        @dblclick="emit('dblclick', item, at)"
      >
        <slot :item="item" :at="at" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.row-list {
  position: relative;
  min-height: 0;
  overflow: auto;
  overflow-anchor: none;
}

.row-list:focus-visible {
  outline-offset: -2px;
}

.all {
  position: relative;
  overflow: hidden;
}

.row {
  position: absolute;
  inset: 0 0 auto;
  contain: layout style;
  overflow: hidden;
  cursor: default;
}

.row:focus-visible {
  outline-offset: -2px;
}

.row:hover {
  background: var(--bg-hover);
}

.row[aria-selected='true'] {
  background: var(--bg-selected);
}
</style>
