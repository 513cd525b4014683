<script setup lang="ts" generic="Row">
/**
 * A table for any number of rows, on a `VirtualList`. Unlike `DataTable`, it reads only the visible rows, so its parent
 * sorts and selects them. A slot named after a column replaces its cells, and `head-KEY` replaces its heading.
 */
import { computed, useTemplateRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import VirtualList from '../base/VirtualList.vue';
import RowCheckbox from './RowCheckbox.vue';
import SortButton from './SortButton.vue';
import {
  getColumnSortDirection,
  getNextSortOrder,
  toGridStyle,
  type TableSortOrder,
  type VirtualTableColumn,
} from './table-rows.ts';
import type { SelectionState } from './use-row-selection.ts';

const {
  columns,
  rows,
  dense,
  order = null,
  checkStateOf = undefined,
  checkAllLabel = undefined,
  attributes = undefined,
} = defineProps<{
  label: string;
  columns: readonly VirtualTableColumn<Row>[];
  rows: { readonly length: number; at(index: number): Row | undefined };
  /** The index of the row with the keyboard cursor, or -1. */
  active: number;
  order?: TableSortOrder | null;
  /** Whether the rows are low, and have no lines between them. */
  dense?: boolean;
  /** Whether the slot `notice` replaces the rows. */
  hidesRows?: boolean;
  /** Adds checkboxes. Returns the state of a row, which may have none, or of the whole table if it is given no row. */
  checkStateOf?: ((row?: Row) => SelectionState | undefined) | undefined;
  checkAllLabel?: string | undefined;
  attributes?: ((row: Row) => Readonly<Record<string, unknown>>) | undefined;
}>();
const emit = defineEmits<{
  /** Also emitted by a click on the row that is already active. */
  'update:active': [at: number];
  'update:order': [order: TableSortOrder];
  check: [at: number, event: MouseEvent];
  checkAll: [];
  click: [row: Row, at: number, event: MouseEvent];
  dblclick: [row: Row];
  keydown: [event: KeyboardEvent];
  shown: [first: number, last: number];
}>();
defineSlots<
  Record<string, (props: { row: Row; at: number }) => unknown> & Record<'notice' | `head-${string}`, () => unknown>
>();
const { t } = useText();
const list = useTemplateRef<{ scrollTo: (offset: number) => void; shift: (by: number) => void }>('list');

const rowPx = computed(() => (dense ? 22 : 30));
const gridStyle = computed(() => toGridStyle(checkStateOf ? [{ width: '14px' }, ...columns] : columns));
const checkState = computed(() => checkStateOf?.());

const getRowAttributes = (row: Row) => ({ 'aria-selected': checkStateOf?.(row) === 'all', ...attributes?.(row) });
const listCells = (row: Row) => columns.slice(0, columns.findIndex(({ isLast }) => isLast?.(row)) + 1 || undefined);

defineExpose({
  scrollToTop: () => list.value?.scrollTo(0),
  /** Keeps the visible rows in place after this many rows were added above them. */
  shift: (rowCount: number) => list.value?.shift(rowCount * rowPx.value),
});
</script>

<template>
  <div class="virtual-table" :class="{ dense }" :style="gridStyle">
    <div class="line head table-head" :aria-hidden="!checkStateOf && !order ? true : undefined">
      <button
        v-if="checkState"
        type="button"
        class="check"
        role="checkbox"
        :aria-checked="checkState === 'some' ? 'mixed' : checkState === 'all'"
        :aria-label="checkAllLabel ?? t('common.chooseAll')"
        :disabled="rows.length === 0"
        @click="emit('checkAll')"
      >
        <RowCheckbox :state="checkState" />
      </button>
      <template v-for="{ key, label: name, numeric, spare, sorting, hint } in columns" :key="key">
        <SortButton
          v-if="sorting"
          :class="{ end: numeric, spare }"
          :direction="getColumnSortDirection(order, key, numeric === true)"
          :aria-pressed="order?.key === key"
          :disabled="sorting === 'disabled'"
          :title="hint"
          @click="emit('update:order', getNextSortOrder(order, key))"
          >{{ name }}</SortButton
        >
        <slot v-else :name="`head-${key}`"
          ><span class="truncate" :class="{ end: numeric, spare }">{{ name }}</span></slot
        >
      </template>
    </div>
    <slot name="notice" />
    <VirtualList
      v-if="!hidesRows"
      ref="list"
      v-slot="{ item: row, at }"
      class="list grow"
      role="listbox"
      :aria-multiselectable="checkStateOf && true"
      :label="label"
      :count="rows.length"
      :row-px="rowPx"
      :item-of="(at) => rows.at(at) as Row"
      :active="active"
      :attributes="getRowAttributes"
      @activate="emit('update:active', $event)"
      @click="(row, at, event) => emit('click', row, at, event)"
      @dblclick="(row) => emit('dblclick', row)"
      @keydown="emit('keydown', $event)"
      @shown="(first, last) => emit('shown', first, last)"
    >
      <span class="line">
        <span v-if="checkStateOf" class="check" @click="emit('check', at, $event)"
          ><RowCheckbox :state="checkStateOf(row)"
        /></span>
        <template v-for="column in listCells(row)" :key="column.key">
          <slot v-if="$slots[column.key]" :name="column.key" :row="row" :at="at" />
          <span
            v-else
            :class="[column.class, column.numeric ? 'numeric end' : 'truncate', { spare: column.spare }]"
            :title="column.title?.(row)"
            >{{ column.text?.(row) }}</span
          >
        </template>
      </span>
    </VirtualList>
  </div>
</template>

<style scoped>
.virtual-table {
  display: flex;
  flex-direction: column;
  container-type: inline-size;
}

.line {
  display: grid;
  grid-template-columns: var(--columns);
  gap: var(--s-3);
  align-items: center;
  height: 100%;
  padding: 0 var(--s-6);
  border-bottom: 1px solid var(--line);
  white-space: nowrap;
}

/* The header also reserves the scroll bar's width, so that it is as wide as the rows. */
.head,
.list {
  scrollbar-gutter: stable;
}

.head {
  flex: none;
  height: var(--row-roomy);
  overflow: hidden;
}

.dense .line {
  padding: 0 var(--s-3);
}

.dense .head {
  height: var(--row);
}

.dense .list .line {
  border: none;
}

/* The padding makes the click target larger than the checkbox. */
.check {
  display: flex;
  align-items: center;
  height: 100%;
  margin-inline: calc(-1 * var(--s-3));
  padding-inline: var(--s-3);
  outline-offset: -2px;
}

.end {
  justify-content: end;
  text-align: end;
}

.list:focus-visible {
  outline: none;
}

.list:focus :deep(.active) {
  outline: 1px solid var(--focus);
  outline-offset: -1px;
}

@container (max-width: 520px) {
  .line {
    grid-template-columns: var(--columns-narrow);
    gap: var(--s-2);
  }

  .line > .spare {
    display: none;
  }
}
</style>
