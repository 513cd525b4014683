<script setup lang="ts" generic="T">
/**
 * A log list with the newest row at the top. While the list is scrolled down or a row is expanded, new rows do not
 * shift the visible rows. Instead, a button shows the number of new rows.
 *
 * On the active row, Enter emits `open` and Space emits `toggle`.
 */
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import VirtualList from '../base/VirtualList.vue';

const {
  items,
  heightOf,
  idOf,
  isOpen = undefined,
} = defineProps<{
  items: readonly T[];
  heightOf: (item: T) => number;
  /** Returns a stable, unique id for an item. Newer items have higher ids. */
  idOf: (item: T) => number;
  isOpen?: ((item: T) => boolean) | undefined;
  label: string;
}>();
const emit = defineEmits<{ open: [item: T]; toggle: [item: T] }>();

interface ListHandle {
  readonly offset: number;
  readonly shift: (by: number) => void;
  readonly scrollTo: (offset: number) => void;
  readonly reveal: (at: number) => void;
}

const { count } = useText();
const list = useTemplateRef<ListHandle>('list');
const activeId = ref<number | null>(null);
const newRowCount = ref<number>(0);
let lastVisibleIndex = 0;
const active = computed(() =>
  activeId.value === null ? -1 : items.findIndex((item) => idOf(item) === activeId.value),
);
const itemAt = (at: number): T => items[at] as T;
/** Returns 0 for an index past the end, because the list may ask for rows that were just removed. */
const heightAt = (at: number): number => (at < items.length ? heightOf(itemAt(at)) : 0);

/** When rows are added at the top, scrolls down by their height so that the visible rows stay in place. */
watch(
  () => items,
  (next, before) => {
    const newest = before[0];
    if (list.value === null || newest === undefined) return;
    if (list.value.offset < 4 && !before.slice(0, lastVisibleIndex + 1).some((item) => isOpen?.(item))) return;
    const at = next.findIndex((item) => idOf(item) === idOf(newest));
    if (at <= 0) return;
    newRowCount.value += at;
    list.value.shift(next.slice(0, at).reduce((sum, item) => sum + heightOf(item), 0));
  },
);

/** Scrolls the active row fully into view when it expands. */
watch(
  () => (active.value < 0 ? 0 : heightOf(itemAt(active.value))),
  (height, before) => {
    if (height > before && before > 0) void nextTick(() => list.value?.reveal(active.value));
  },
);

function onKey(event: KeyboardEvent): void {
  const item = items[active.value];
  if (item === undefined || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
  // Ignore key presses that belong to a control inside a row.
  if ((event.target as HTMLElement).closest('button, input, pre')) return;
  if (event.key === 'Enter') emit('open', item);
  else if (event.key === ' ') emit('toggle', item);
  else return;
  event.preventDefault();
}

function onShown(first: number, last: number): void {
  lastVisibleIndex = last;
  if (first === 0) newRowCount.value = 0;
}
</script>

<template>
  <div class="newest">
    <VirtualList
      ref="list"
      v-slot="{ item }"
      class="list"
      role="list"
      :count="items.length"
      :row-px="heightAt"
      :item-of="itemAt"
      :key-of="idOf"
      recycles-rows
      :active="active"
      :label="label"
      @activate="(at) => (activeId = idOf(itemAt(at)))"
      @shown="onShown"
      @keydown="onKey"
    >
      <slot :item="item" />
    </VirtualList>
    <button v-if="newRowCount > 0" type="button" class="arrived" @click="list?.scrollTo(0)">
      {{ count('panels.newer', newRowCount) }}
    </button>
  </div>
</template>

<style scoped>
.newest {
  position: relative;
  display: flex;
  flex-direction: column;
  min-height: 0;
}

.list {
  flex: 1;
}

.list:focus-within :deep(.active) {
  background: var(--bg-selected-idle);
  box-shadow: inset 2px 0 var(--accent);
}

.arrived {
  position: absolute;
  top: var(--s-2);
  left: 50%;
  padding: 2px 10px;
  border-radius: 10px;
  background: var(--accent);
  box-shadow: var(--shadow-raised);
  color: var(--text-on-accent);
  font-size: var(--text-xs);
  font-weight: var(--weight-medium);
  transform: translateX(-50%);
}
</style>
