<script setup lang="ts" generic="Row">
/**
 * A table for up to a few thousand rows, with sortable columns, optional groups and single selection. The first cell of
 * each row is a button, so that Tab, the arrow keys and Enter can do everything that the mouse can.
 */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed, ref, useTemplateRef } from 'vue';
import { listNeighbours } from '../../base/distinct-name-part.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import NodeName from '../base/NodeName.vue';
import SortButton from './SortButton.vue';
import {
  getColumnSortDirection,
  limitGroupedRows,
  groupTableRows,
  sortTableRows,
  getNextSortOrder,
  toGridStyle,
  type TableColumn,
  type SortDirection,
  type TableSortOrder,
} from './table-rows.ts';

/** The number of rows rendered per page. Rendering more at a time would slow down the UI. */
const PAGE_SIZE = 200;

const {
  columns,
  rows,
  keyOf,
  groupOf = undefined,
  first = null,
  variantOf = undefined,
  counts = undefined,
  rowsAtFirst = PAGE_SIZE,
} = defineProps<{
  /** The name of the table for screen readers. */
  label: string;
  columns: readonly TableColumn<Row>[];
  /** The rows in their default order. */
  rows: readonly Row[];
  keyOf: (row: Row) => string;
  /** Returns the name of the group that a row belongs to. */
  groupOf?: ((row: Row) => string) | undefined;
  /** Returns whether a row is included in the count next to its group's name. By default, every row is. */
  counts?: ((row: Row) => boolean) | undefined;
  /** The number of rows shown initially. Pass a number below `PAGE_SIZE` if there are other tables below this table. */
  rowsAtFirst?: number | undefined;
  /** Whether the rows are filtered. An empty table then says that nothing matches. */
  filtered?: boolean | undefined;
  /** The initial sort order. */
  first?: TableSortOrder | null | undefined;
  /** Returns the style of a row. A `changed` row flashes once. */
  variantOf?: ((row: Row) => 'changed' | 'faint' | null) | undefined;
}>();
const selected = defineModel<string | null>('selected', { default: null });
/** `edit` is emitted for F2 on a row. */
const emit = defineEmits<{ edit: [row: Row] }>();
defineSlots<Record<string, (props: { row: Row }) => unknown>>();
const { t, count } = useText();
const { number } = useFormat();

const order = ref<TableSortOrder | null>(first);
const rowLimit = ref<number>(rowsAtFirst);
const collapsedGroups = ref<ReadonlySet<string>>(new Set());
const table = useTemplateRef<HTMLElement>('table');

const sorted = computed(() => sortTableRows(rows, columns, order.value));
const groups = computed(() =>
  groupOf === undefined ? [{ name: '', rows: sorted.value }] : groupTableRows(sorted.value, groupOf),
);
const groupSizes = computed(
  () =>
    new Map(
      groups.value.map((group) => [
        group.name,
        counts === undefined ? group.rows.length : group.rows.filter(counts).length,
      ]),
    ),
);
const expandedGroups = computed(() =>
  groups.value.map((group) => (collapsedGroups.value.has(group.name) ? { name: group.name, rows: [] } : group)),
);
const shownGroups = computed(() => limitGroupedRows(expandedGroups.value, rowLimit.value));
const hiddenRowCount = computed(() =>
  Math.max(0, expandedGroups.value.reduce((sum, group) => sum + group.rows.length, 0) - rowLimit.value),
);

const getColumnDirection = ({
  key,
  numeric = false,
  largestFirst = numeric,
}: TableColumn<Row>): SortDirection | undefined => getColumnSortDirection(order.value, key, largestFirst);

function toggleGroup(name: string): void {
  const next = new Set(collapsedGroups.value);
  if (!next.delete(name)) next.add(name);
  collapsedGroups.value = next;
}

function toggleSelected(row: Row): void {
  const key = keyOf(row);
  selected.value = selected.value === key ? null : key;
}

/** The arrow keys move between rows. Escape clears the selection, which closes the detail pane. */
function onKey(event: KeyboardEvent): void {
  if (event.key === 'Escape') selected.value = null;
  const step = { ArrowDown: 1, ArrowUp: -1, Home: -Infinity, End: Infinity }[event.key];
  if (step === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  const buttons = [...(table.value?.querySelectorAll<HTMLElement>('[data-row]') ?? [])];
  const at = buttons.indexOf(document.activeElement as HTMLElement);
  if (at < 0) return;
  event.preventDefault();
  buttons[Math.min(Math.max(0, at + step), buttons.length - 1)]?.focus();
}
</script>

<template>
  <div
    ref="table"
    class="table"
    role="table"
    :aria-label="label"
    :aria-rowcount="rows.length + 1"
    :style="toGridStyle(columns)"
    @keydown="onKey"
  >
    <div class="row head table-head" role="row">
      <span
        v-for="column in columns"
        :key="column.key"
        role="columnheader"
        :class="{ numeric: column.numeric, spare: column.spare }"
        :aria-sort="getColumnDirection(column)"
      >
        <SortButton
          v-if="column.compare"
          :direction="getColumnDirection(column)"
          @click="order = getNextSortOrder(order, column.key)"
          >{{ column.label }}</SortButton
        >
        <template v-else>{{ column.label }}</template>
      </span>
    </div>
    <template v-for="group in shownGroups" :key="group.name">
      <div v-if="groupOf" class="group" role="row">
        <span role="rowheader"
          ><button type="button" :aria-expanded="!collapsedGroups.has(group.name)" @click="toggleGroup(group.name)">
            <component
              :is="collapsedGroups.has(group.name) ? ChevronRight : ChevronDown"
              :size="14"
              aria-hidden="true"
            />
            <span class="truncate">{{ group.name }}</span><span class="size numeric">{{
              number(groupSizes.get(group.name) ?? 0)
            }}</span>
          </button></span
        >
      </div>
      <div
        v-for="(row, index) in group.rows"
        :key="keyOf(row)"
        class="row item"
        :class="[variantOf?.(row), { selected: keyOf(row) === selected, within: groupOf }]"
        role="row"
        @click="toggleSelected(row)"
        @keydown.f2.exact="emit('edit', row)"
      >
        <span
          v-for="(column, at) in columns"
          :key="column.key"
          class="cell truncate"
          role="cell"
          :class="{ numeric: column.numeric, mono: column.mono, spare: column.spare }"
        >
          <button
            v-if="at === 0"
            type="button"
            class="opener truncate"
            data-row
            :aria-pressed="keyOf(row) === selected"
            @click.stop="toggleSelected(row)"
          >
            <slot :name="column.key" :row="row"
              ><NodeName
                v-if="column.path"
                :path="column.path(row)"
                :neighbours="listNeighbours(group.rows, index, column.path)"
              /><template v-else>{{ column.text?.(row) }}</template></slot
            >
          </button>
          <slot v-else :name="column.key" :row="row"
            ><NodeName
              v-if="column.path"
              :path="column.path(row)"
              :neighbours="listNeighbours(group.rows, index, column.path)"
            /><template v-else>{{ column.text?.(row) }}</template></slot
          >
        </span>
      </div>
    </template>
    <div v-if="hiddenRowCount > 0" role="row">
      <span role="cell"
        ><button type="button" class="link more" @click="rowLimit += PAGE_SIZE">
          {{ count('common.moreRows', hiddenRowCount) }}
        </button></span
      >
    </div>
    <p v-if="rows.length === 0" class="none">{{ t(filtered ? 'common.noMatch' : 'common.noRows') }}</p>
  </div>
</template>

<style scoped>
/* Rows extend past the text on both sides, so that the highlight does not touch the text. */
.row {
  display: grid;
  grid-template-columns: var(--columns);
  gap: var(--s-3);
  align-items: center;
  height: var(--row-list);
  margin: 0 -8px;
  padding: 0 8px;
  border-bottom: 1px solid var(--line);
}

.head {
  height: 26px;
  white-space: nowrap;
}

.numeric {
  text-align: end;
}

/* A right-aligned number followed by left-aligned text needs extra space between them. */
.row > .numeric + :not(.numeric) {
  padding-inline-start: var(--s-2);
}

.opener {
  display: block;
  width: 100%;
  height: 100%;
}

.item {
  border-radius: var(--radius-s);
}

.item:hover {
  background: var(--bg-hover);
}

.item.selected {
  background: var(--bg-selected);
}

.item:has(.opener:focus-visible) {
  outline: 2px solid var(--focus);
  outline-offset: -2px;
}

.opener:focus-visible {
  outline: none;
}

.faint {
  color: var(--text-faint);
}

.changed {
  animation: flash 800ms ease-out;
}

@keyframes flash {
  from {
    background: color-mix(in oklab, var(--changed) 24%, transparent);
  }
}

.group button {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  width: 100%;
  height: var(--row-list);
  font-weight: var(--weight-medium);
}

.size {
  margin-inline-start: var(--s-1);
  color: var(--text-muted);
  font-weight: normal;
}

.within .cell:first-child {
  padding-inline-start: 18px;
}

.more {
  height: var(--row-list);
}

.none {
  padding: var(--s-2) 0;
  color: var(--text-faint);
}

@container page (max-width: 700px) {
  .row {
    grid-template-columns: var(--columns-narrow);
  }

  .spare {
    display: none;
  }
}
</style>
