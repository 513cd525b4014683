<script setup lang="ts" generic="Item">
/**
 * A virtualized list: only the visible rows and a few around them are in the DOM. The arrow, Page Up, Page Down, Home
 * and End keys emit `activate`. The parent component handles all other keys and provides the content and label of each
 * row.
 */
import { computed, nextTick, renderSlot, useId, useTemplateRef, watch, type Slots } from 'vue';
import { useVirtualRows } from '../../base/virtual-rows.ts';
import { recycleKeys, type RowKey } from './recycled-keys.ts';

const {
  count,
  rowPx,
  itemOf,
  keyOf = undefined,
  recyclesRows,
  active,
  role,
  steers = true,
} = defineProps<{
  count: number;
  /** The row height in pixels, or a function that returns the height of a given row. */
  rowPx: number | ((at: number) => number);
  itemOf: (at: number) => Item;
  /**
   * Returns a stable key for an item. Set this prop if the rows contain buttons.
   *
   * With this prop, each item keeps its own DOM element, and the active row has the focus. Without it, DOM elements are
   * reused for other rows, and the list element has the focus.
   */
  keyOf?: ((item: Item) => string | number) | undefined;
  /** Whether a new item may take over the element, and thus any state, of one that has left. It needs `keyOf`. */
  recyclesRows?: boolean | undefined;
  /** The index of the active row, or -1 if there is none. */
  active: number;
  label: string;
  role: 'list' | 'listbox' | 'tree';
  /**
   * Returns extra attributes for a row, such as ARIA states and classes. The list sets the role and position itself.
   */
  attributes?: ((item: Item, at: number) => Readonly<Record<string, unknown>>) | undefined;
  /** Whether the list handles the navigation keys. Set it to false if the parent component handles them. */
  steers?: boolean | undefined;
  /**
   * Whether scrolling leaves the content of the remaining rows alone. A row is then rendered again only if its item,
   * `itemOf` or reactive state that it reads has changed, so an item must not change in place.
   */
  cachesRows?: boolean | undefined;
}>();
const slots = defineSlots<{ default: (props: { item: Item; at: number }) => unknown; sticky?: () => unknown }>();
const emit = defineEmits<{
  /** Asks the parent component to make a row active, after a key press or a click. */
  activate: [at: number];
  click: [item: Item, at: number, event: MouseEvent];
  dblclick: [item: Item, at: number];
  /** Emitted with the indexes of the first and last visible rows whenever they change. */
  shown: [first: number, last: number];
}>();

const ROW_ROLES = { list: 'listitem', listbox: 'option', tree: 'treeitem' } as const;
const listId = useId();
const scroller = useTemplateRef<HTMLDivElement>('scroller');
const rowWindow = useVirtualRows(scroller, { count: () => count, heights: () => rowPx });

const rows = computed(() => {
  const { first, end } = rowWindow.range.value;
  const indexes = Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i);
  // The active row may have the focus, so it stays in the DOM even when it is scrolled out of view.
  if (keyOf !== undefined && active >= 0 && active < count && (active < first || active >= end)) indexes.push(active);
  return indexes.map((at) => ({ at, item: itemOf(at) }));
});
/**
 * The number of DOM elements that are reused for rows during scrolling. It is at least the number of rendered rows, so
 * that each row has its own element, and hardly more, so that a jump finds most of its elements in the DOM.
 */
const elementPoolSize = computed<number>((previous = 32) => {
  const { first, end } = rowWindow.range.value;
  return Math.max(previous, 8 * Math.ceil((end - first) / 8));
});
const recycledKeys = computed<ReadonlyMap<RowKey, number>>((previous = new Map()) =>
  recycleKeys(keyOf && recyclesRows ? rows.value.map(({ item }) => keyOf(item)) : [], previous),
);

function keyFor(item: Item, at: number): RowKey {
  if (keyOf === undefined) return at % elementPoolSize.value;
  return recycledKeys.value.get(keyOf(item)) ?? keyOf(item);
}

const heightOf = (at: number): number => (typeof rowPx === 'number' ? rowPx : rowPx(at));
/** Without the word, this could equal the `useId` of an async component, such as `v-20-8`. */
const idOf = (at: number): string => `${listId}-row-${at}`;
const activeId = computed(() =>
  keyOf === undefined && rows.value.some(({ at }) => at === active) ? idOf(active) : undefined,
);

watch(
  () => [rowWindow.onScreen.value.first, rowWindow.onScreen.value.last] as const,
  ([first, last]) => emit('shown', first, last),
  { immediate: true },
);

/**
 * As a component of its own, a row's content is skipped while its props stay the same. `source` is only there to be
 * compared: a parent that renders again passes a new `itemOf`, and its slot may then have new variables too.
 */
const CachedRow = ({ item, at }: { item: Item; at: number; source: unknown }) =>
  renderSlot(slots as Slots, 'default', { item, at });
CachedRow.props = ['item', 'at', 'source'];

function onClick(item: Item, at: number, event: MouseEvent): void {
  if (keyOf === undefined) emit('activate', at);
  emit('click', item, at, event);
}

function onKey(event: KeyboardEvent): void {
  // Ignore key presses that belong to a control inside a row.
  if (
    !steers ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    (event.target as HTMLElement).closest('button, input, pre')
  )
    return;
  const { first, last } = rowWindow.onScreen.value;
  const page = Math.max(1, last - first - 1);
  const step = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -count, End: count }[event.key];
  if (step === undefined || count === 0) return;
  event.preventDefault();
  const to = active < 0 ? first : Math.min(Math.max(0, active + step), count - 1);
  emit('activate', to);
  rowWindow.reveal(to);
  if (keyOf !== undefined) void nextTick(() => document.getElementById(idOf(to))?.focus({ preventScroll: true }));
}

defineExpose({
  focus: () => scroller.value?.focus(),
  reveal: rowWindow.reveal,
  scrollTo: rowWindow.scrollTo,
  shift: rowWindow.shift,
  offset: rowWindow.offset,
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
    @scroll.passive="rowWindow.onScroll"
    @keydown="onKey"
  >
    <slot name="sticky" />
    <div class="all" role="presentation" :style="{ height: `${rowWindow.height.value}px` }">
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
        :style="{ transform: `translateY(${rowWindow.yOf(at)}px)`, height: `${heightOf(at)}px` }"
        @pointerdown="keyOf === undefined || emit('activate', at)"
        @click="onClick(item, at, $event)"
        @dblclick="emit('dblclick', item, at)"
      >
        <CachedRow v-if="cachesRows" :item="item" :at="at" :source="itemOf" />
        <slot v-else :item="item" :at="at" />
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

/* Unlike `hidden`, `clip` lets the first column of a table stick to the list's edge. */
.all {
  position: relative;
  overflow: clip;
}

.row {
  position: absolute;
  inset: 0 0 auto;
  contain: layout style;
  overflow: clip;
  cursor: default;
}

.row:focus-visible {
  outline-offset: -2px;
}

.row:hover {
  background: var(--bg-hover);
}

.row[data-changed] {
  --text-faint: var(--text-muted);

  background: var(--success-soft);
}

.row[aria-selected='true'] {
  background: var(--bg-selected);
}
</style>
