<script setup lang="ts" generic="Row">
/**
 * A table for up to a few thousand rows, with sortable columns, optional groups and single selection. The first cell of
 * each row is a button, so that Tab, the arrow keys and Enter can do everything that the mouse can.
 */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed, ref } from 'vue';
import { listNeighbours } from '../../base/distinct-name-part.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import NodeName from '../base/NodeName.vue';
import TableFrame from '../columns/TableFrame.vue';
import {
  limitGroupedRows,
  groupTableRows,
  sortTableRows,
  type TableColumn,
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
  hasNote = undefined,
  rowsAtFirst = PAGE_SIZE,
} = defineProps<{
  /** The name under which the user's choice of columns is remembered, or null if the columns depend on the data. */
  tableId: string | null;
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
  variantOf?: ((row: Row) => 'changed' | 'faint' | 'current' | null) | undefined;
  /** Returns whether the slot `note` is shown below a row. */
  hasNote?: ((row: Row) => boolean) | undefined;
  /** Whether the rows cannot be selected. Their first cell is then no button, and their text can be selected. */
  inertRows?: boolean | undefined;
  /** Whether the table fills a box, such as that of a `ViewSection`. */
  boxed?: boolean | undefined;
}>();
const selected = defineModel<string | null>('selected', { default: null });
/** `edit` is emitted for F2 on a row. */
const emit = defineEmits<{ edit: [row: Row] }>();
const slots = defineSlots<
  Record<string, (props: { row: Row }) => unknown> &
    Record<'note', (props: { row: Row }) => unknown> &
    Record<`head-${string}`, () => unknown>
>();
const { t, count } = useText();
const { number } = useFormat();

const order = ref<TableSortOrder | null>(first);
const rowLimit = ref<number>(rowsAtFirst);
const collapsedGroups = ref<ReadonlySet<string>>(new Set());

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

const frameColumns = computed(() =>
  columns.map((column) => (column.compare ? { ...column, sorting: 'enabled' as const } : column)),
);
const listHeadSlots = () => Object.keys(slots).filter((name): name is `head-${string}` => name.startsWith('head-'));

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
  const buttons = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>('[data-row]')];
  const at = buttons.indexOf(document.activeElement as HTMLElement);
  if (at < 0) return;
  event.preventDefault();
  buttons[Math.min(Math.max(0, at + step), buttons.length - 1)]?.focus();
}
</script>

<template>
  <TableFrame
    v-model:order="order"
    class="data-table"
    :table-id="tableId"
    :columns="frameColumns"
    :label="label"
    :row-count="rows.length + 1"
    :boxed="boxed"
    :focusable="inertRows"
    @keydown="onKey"
  >
    <template v-for="name in listHeadSlots()" #[name]><slot :name="name" /></template>
    <template #default="{ cells }">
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
        <template v-for="(row, index) in group.rows" :key="keyOf(row)">
          <div
            class="table-row item"
            :class="[
              variantOf?.(row),
              { selected: keyOf(row) === selected, within: groupOf, selectable: inertRows, noted: hasNote?.(row) },
            ]"
            role="row"
            :aria-current="variantOf?.(row) === 'current' || undefined"
            @click="inertRows || toggleSelected(row)"
            @keydown.f2.exact="emit('edit', row)"
          >
            <span
              v-for="(column, at) in columns"
              :key="column.key"
              role="cell"
              :class="cells[column.key]"
              :title="column.title?.(row)"
            >
              <button
                v-if="at === 0 && !inertRows"
                type="button"
                class="opener"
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
          <div v-if="hasNote?.(row)" class="table-note note" role="row">
            <div role="cell"><slot name="note" :row="row" /></div>
          </div>
        </template>
      </template>
      <div v-if="hiddenRowCount > 0" class="table-note" role="row">
        <span role="cell"
          ><button type="button" class="link more" @click="rowLimit += PAGE_SIZE">
            {{ count('common.moreRows', hiddenRowCount) }}
          </button></span
        >
      </div>
      <p v-if="rows.length === 0" class="table-note none">{{ t(filtered ? 'common.noMatch' : 'common.noRows') }}</p>
    </template>
  </TableFrame>
</template>

<style scoped>
/* Rows extend past the text on both sides, so that the highlight does not touch the text. */
:where(.data-table:not(.boxed)) {
  margin-inline: calc(-1 * var(--s-2));
}

.noted,
.boxed :is(.item, .note):last-child {
  border-bottom: 0;
}

.note {
  border-bottom: 1px solid var(--line);
}

.opener {
  display: block;
  width: 100%;
  min-height: calc(var(--table-row-height) - 1px);
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: inherit;
}

.data-table:not(.boxed) .item {
  border-radius: var(--radius-s);
}

.item:not(.selectable):hover {
  background: var(--bg-hover);
}

.data-table .item:is(.selected, .current) {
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

.group {
  position: sticky;
  left: 0;
  padding-inline: var(--table-inset);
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

.within {
  --table-indent: 18px;
}

.more {
  height: var(--row);
}

.none {
  padding-block: var(--s-2);
  color: var(--text-faint);
}
</style>
