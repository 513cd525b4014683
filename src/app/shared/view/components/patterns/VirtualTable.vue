<script setup lang="ts" generic="Row">
/**
 * A table for any number of rows, on a `VirtualList`. Unlike `DataTable`, it reads only the visible rows, so its parent
 * sorts and selects them. A slot named after a column replaces its cells, and `head-KEY` replaces its heading.
 */
import { computed, useTemplateRef } from 'vue';
import { listNeighbours } from '../../base/distinct-name-part.ts';
import { useText } from '../../i18n/use-text.ts';
import NodeName from '../base/NodeName.vue';
import VirtualList from '../base/VirtualList.vue';
import { CHECK_COLUMN_KEY, type CellTexts } from '../columns/column.ts';
import TableFrame from '../columns/TableFrame.vue';
import RowCheckbox from './RowCheckbox.vue';
import { VIRTUAL_ROW_PX, type TableSortOrder, type VirtualTableColumn } from './table-rows.ts';
import type { SelectionState } from './use-row-selection.ts';

const {
  columns,
  rows,
  dense,
  order = null,
  checkStateOf = undefined,
  checkAllLabel = undefined,
  attributes = undefined,
  loadChecked = undefined,
  readTexts = undefined,
} = defineProps<{
  /** The name under which the user's choice of columns is remembered. */
  tableId: string;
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
  /** Adds the missing parts of the checked rows before a copy. Returns undefined if none is missing. */
  loadChecked?: (() => Promise<void> | undefined) | undefined;
  /** Reads the cells of the checked rows for a copy, if the parent loads them only while they are visible. */
  readTexts?: ((rows: readonly Row[]) => Promise<CellTexts<Row>>) | undefined;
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
const slots = defineSlots<
  Record<string, (props: { row: Row; at: number }) => unknown> & Record<'notice' | `head-${string}`, () => unknown>
>();
const { t } = useText();
const list = useTemplateRef<Record<'scrollTo' | 'shift' | 'reveal', (value: number) => void> & { focus: () => void }>(
  'list',
);

const rowPx = computed(() => VIRTUAL_ROW_PX[dense ? 'dense' : 'normal']);
const frameColumns = computed(() =>
  checkStateOf ? [{ key: CHECK_COLUMN_KEY, label: '', kind: 'buttons' as const }, ...columns] : columns,
);
const checkState = computed(() => checkStateOf?.());

const getRowAttributes = (row: Row) => ({ 'aria-selected': checkStateOf?.(row) === 'all', ...attributes?.(row) });
const listCells = (row: Row) => columns.slice(0, columns.findIndex(({ isLast }) => isLast?.(row)) + 1 || undefined);
const listHeadSlots = () => Object.keys(slots).filter((name): name is `head-${string}` => name.startsWith('head-'));

function listChecked(): Row[] {
  if (checkStateOf === undefined || checkState.value === 'none') return [];
  return Array.from({ length: rows.length }, (_, at) => rows.at(at) as Row).filter(
    (row) => checkStateOf(row) === 'all',
  );
}

defineExpose({
  focus: () => list.value?.focus(),
  scrollToTop: () => list.value?.scrollTo(0),
  reveal: (at: number) => list.value?.reveal(at),
  /** Keeps the visible rows in place after this many rows were added above them. */
  shift: (rowCount: number) => list.value?.shift(rowCount * rowPx.value),
});
</script>

<template>
  <TableFrame
    class="virtual-table"
    :class="{ dense }"
    virtual
    :table-id="tableId"
    :columns="frameColumns"
    :order="order"
    :list-checked="listChecked"
    :load-checked="loadChecked"
    :read-texts="readTexts"
    @update:order="emit('update:order', $event)"
  >
    <template #head-check>
      <button
        v-if="checkState"
        type="button"
        class="check-all"
        role="checkbox"
        :aria-checked="checkState === 'some' ? 'mixed' : checkState === 'all'"
        :aria-label="checkAllLabel ?? t('common.chooseAll')"
        :disabled="rows.length === 0"
        @click="emit('checkAll')"
      >
        <RowCheckbox :state="checkState" />
      </button>
    </template>
    <template v-for="name in listHeadSlots()" #[name]><slot :name="name" /></template>
    <template #default="{ cells }">
      <slot name="notice" />
      <VirtualList
        v-if="!hidesRows"
        ref="list"
        v-slot="{ item: row, at }"
        class="list grow"
        role="listbox"
        caches-rows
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
        <span class="table-row line">
          <span v-if="checkStateOf" :class="cells[CHECK_COLUMN_KEY]" @click="emit('check', at, $event)"
            ><RowCheckbox :state="checkStateOf(row)"
          /></span>
          <span
            v-for="column in listCells(row)"
            :key="column.key"
            :class="column.isLast?.(row) ? `${cells[column.key]} spans` : cells[column.key]"
            :title="column.title?.(row)"
          >
            <slot v-if="slots[column.key]" :name="column.key" :row="row" :at="at" />
            <NodeName
              v-else-if="column.path"
              :path="column.path(row)"
              :neighbours="listNeighbours(rows, at, column.path)"
            />
            <template v-else>{{ column.text?.(row) }}</template>
          </span>
        </span>
      </VirtualList>
    </template>
  </TableFrame>
</template>

<style scoped>
.virtual-table {
  --table-inset: var(--s-6);
}

.dense {
  --table-inset: var(--s-3);
  --table-row-height: var(--row);
  --table-head-height: var(--row);
}

.line {
  height: 100%;
}

.dense .line {
  border: none;
}

/* The padding makes the click target larger than the checkbox. */
.check-all {
  display: block;
  margin-inline: -6px;
  padding: 5px 6px;
  outline-offset: -2px;
}

.list:focus-visible {
  outline: none;
}

.list:focus :deep(.active) {
  outline: 1px solid var(--focus);
  outline-offset: -1px;
}
</style>
