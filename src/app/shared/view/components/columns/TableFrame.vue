<script setup lang="ts">
/**
 * What every table has: the headings, the widths of the columns, the user's choice of them, and the copying of rows.
 * `DataTable` and `VirtualTable` add the rows. A list that draws its own gives each row the class `table-row`, and one
 * child for each column with the class `cells[key]`. A last cell with the class `spans` takes the remaining columns.
 */
import { ChevronRight, Columns3 } from '@lucide/vue';
import { computed, defineAsyncComponent, nextTick, onActivated, ref, useTemplateRef, watch } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import SortButton from '../patterns/SortButton.vue';
import { getColumnSortDirection, getNextSortOrder, type TableSortOrder } from '../patterns/table-rows.ts';
import { CHECK_COLUMN_KEY, type CellClasses, type CellTexts, type Column } from './column.ts';
import ColumnEdge from './ColumnEdge.vue';
import { useColumnLayout, type PlacedColumn } from './use-column-layout.ts';
import { useColumnMeasurements } from './use-column-measurements.ts';
import { useTableMenu } from './use-table-menu.ts';
import './table.css';

const TableMenu = defineAsyncComponent(() => import('./TableMenu.vue'));

const CELL_PADDING_PX = 6;
const MIN_SCROLL_STEP_PX = 40;

const {
  tableId,
  columns,
  virtual,
  label = undefined,
  rowCount = undefined,
  order = null,
  listChecked = undefined,
  loadChecked = undefined,
  readTexts = undefined,
} = defineProps<{
  /** The name under which the user's choices are remembered, or null if the columns depend on the data. */
  tableId: string | null;
  columns: readonly Column<never>[];
  /** Whether the rows are in a `VirtualList`, which scrolls by itself and has its own role and label. */
  virtual?: boolean | undefined;
  /** Whether the table fills a box, such as that of a `ViewSection`. */
  boxed?: boolean | undefined;
  /** Whether the keyboard reaches the table itself, so that it can scroll rows that have no controls. */
  focusable?: boolean | undefined;
  label?: string | undefined;
  rowCount?: number | undefined;
  order?: TableSortOrder | null | undefined;
  /** Returns the checked rows, including those that are not rendered. */
  listChecked?: (() => readonly unknown[]) | undefined;
  /** Adds the missing parts of the checked rows before a copy. Returns undefined if none is missing. */
  loadChecked?: (() => Promise<void> | undefined) | undefined;
  /** Reads the cells of the checked rows for a copy, if the table loads them only while they are visible. */
  readTexts?: ((rows: readonly never[]) => Promise<CellTexts<never>>) | undefined;
}>();
const emit = defineEmits<{ 'update:order': [order: TableSortOrder] }>();
defineSlots<{ default: (props: { cells: CellClasses }) => unknown } & Record<`head-${string}`, () => unknown>>();
const { t } = useText();

const frame = useTemplateRef<HTMLElement>('frame');
const top = useTemplateRef<HTMLElement>('top');
const menuButton = useTemplateRef<HTMLElement>('menuButton');
const measurements = useColumnMeasurements(frame, top, () => columns);
const layout = useColumnLayout(
  () => tableId,
  () => columns,
  measurements,
);
const { placed, fit } = layout;
const { menu, ...tableMenu } = useTableMenu({
  frame,
  layout,
  isVirtual: () => virtual === true,
  listChecked: () => listChecked?.() ?? [],
  loadChecked: () => loadChecked?.(),
  readTexts: (rows) => readTexts?.(rows),
});
const isResizing = ref<boolean>(false);
const scrollLeftPx = ref<number>(0);

function listSharedClasses({ column, kind, isShown, isPinned }: PlacedColumn): string {
  const isCheck = column.key === CHECK_COLUMN_KEY;
  return `table-cell is-${kind} ${isShown ? '' : 'omitted'} ${isPinned ? 'pinned' : ''} ${isCheck ? 'check' : ''} ${column.numeric ? 'numeric is-end' : ''}`;
}

/** The result keeps its identity while only the widths change, so that the rows are not rendered again. */
const cells = computed<CellClasses>((previous) => {
  const entries = placed.value.map((each) => {
    const { key, mono, wraps, class: own = '' } = each.column;
    return [key, `${listSharedClasses(each)} ${mono ? 'mono' : ''} ${wraps ? 'wraps' : ''} ${own}`] as const;
  });
  const next = Object.fromEntries(entries);
  return previous !== undefined && JSON.stringify(previous) === JSON.stringify(next) ? previous : next;
});

const scrollWidthPx = computed(() =>
  fit.value?.scrolls ? placed.value.reduce((sum, { widthPx }) => sum + widthPx, 0) : 0,
);
/** Some systems hide scroll bars, and a table that ends between two columns then looks complete. */
const hasMoreColumns = computed(
  () => scrollWidthPx.value - scrollLeftPx.value - measurements.roomPx.value > CELL_PADDING_PX,
);

const style = computed(() => {
  const shown = placed.value.filter(({ isShown }) => isShown);
  return {
    '--table-columns': shown.map(({ widthPx }) => (fit.value ? `${widthPx}px` : 'minmax(0, 1fr)')).join(' '),
    '--table-width': `${scrollWidthPx.value}px`,
    '--table-room': fit.value?.scrolls ? `${measurements.roomPx.value}px` : 'none',
    '--table-check-width': `${placed.value.find(({ column }) => column.key === CHECK_COLUMN_KEY)?.widthPx ?? 0}px`,
  };
});

const getDirection = ({ key, numeric = false, largestFirst = numeric }: Column<never>) =>
  getColumnSortDirection(order, key, largestFirst);

const findScroller = () => frame.value?.querySelector(virtual ? '.row-list' : '.table-body');

function followScrollPosition(): void {
  if (!fit.value?.scrolls) return;
  scrollLeftPx.value = findScroller()?.scrollLeft ?? 0;
  // The headings of a virtual list are outside the element that scrolls.
  if (virtual && top.value !== null) top.value.scrollLeft = scrollLeftPx.value;
}
// The browser also resets the position without an event, when the table is hidden or stops scrolling.
onActivated(followScrollPosition);
watch(scrollWidthPx, followScrollPosition, { flush: 'post' });

/** A pinned column covers a part of the room, so a whole page would skip columns. */
function scrollToMoreColumns(): void {
  const pinnedPx = placed.value.reduce((sum, { isPinned, widthPx }) => sum + (isPinned ? widthPx : 0), 0);
  findScroller()?.scrollBy({ left: Math.max(measurements.roomPx.value - pinnedPx, MIN_SCROLL_STEP_PX) });
}

function openMenuAtButton(): void {
  const { left = 0, bottom = 0 } = menuButton.value?.getBoundingClientRect() ?? {};
  if (menu.value === null) tableMenu.open(left, bottom);
}

async function startResizing(): Promise<void> {
  isResizing.value = true;
  await nextTick();
  top.value?.querySelector<HTMLElement>(':not(.omitted) > .column-edge')?.focus();
}

function leaveHeadings({ relatedTarget }: FocusEvent): void {
  if (!top.value?.contains(relatedTarget as Node | null)) isResizing.value = false;
}

function stopResizing(event: KeyboardEvent): void {
  if (!isResizing.value) return;
  event.stopPropagation();
  menuButton.value?.focus();
}
</script>

<template>
  <div
    ref="frame"
    class="table-frame"
    :class="{ virtual, boxed, scrolls: fit?.scrolls, undecorated: fit?.showsDecoration === false }"
    :style="style"
    :data-table="tableId"
    @scroll.capture.passive="followScrollPosition"
    @contextmenu="tableMenu.onContextMenu"
    @keydown="tableMenu.onKey"
  >
    <div
      class="table-body"
      :role="virtual ? undefined : 'table'"
      :aria-label="label"
      :aria-rowcount="rowCount"
      :tabindex="!virtual && (focusable || fit?.scrolls) ? 0 : undefined"
    >
      <div ref="top" class="table-top" @focusout="leaveHeadings" @keydown.esc="stopResizing">
        <div class="table-row table-head" :role="virtual ? undefined : 'row'">
          <span
            v-for="({ column, kind, widthPx }, at) in placed"
            :key="column.key"
            :class="listSharedClasses(placed[at]!)"
            :role="virtual ? undefined : 'columnheader'"
            :aria-sort="virtual ? undefined : getDirection(column)"
            :title="column.sorting ? undefined : column.hint"
          >
            <SortButton
              v-if="column.sorting"
              :direction="getDirection(column)"
              :aria-pressed="virtual ? order?.key === column.key : undefined"
              :disabled="column.sorting === 'disabled'"
              :title="column.hint"
              @click="emit('update:order', getNextSortOrder(order, column.key))"
              >{{ column.label }}</SortButton
            >
            <slot v-else :name="`head-${column.key}`"
              ><span :class="{ 'sr-only': column.hidesLabel }">{{ column.label }}</span></slot
            >
            <ColumnEdge
              v-if="kind !== 'buttons'"
              :label="column.label"
              :width-px="widthPx"
              :is-focusable="isResizing"
              @resize="layout.resize(at, $event)"
              @fit="layout.fitToContent(at)"
            />
          </span>
        </div>
      </div>
      <slot :cells="cells" />
    </div>
    <div v-if="hasMoreColumns" class="table-more">
      <button
        type="button"
        tabindex="-1"
        :aria-label="t('common.table.more')"
        :title="t('common.table.more')"
        @click="scrollToMoreColumns"
      >
        <ChevronRight :size="14" aria-hidden="true" />
      </button>
    </div>
    <button
      ref="menuButton"
      type="button"
      class="table-menu"
      aria-haspopup="menu"
      :aria-expanded="menu !== null"
      :aria-label="t('common.table.menu')"
      :title="t('common.table.menu')"
      @click="openMenuAtButton"
    >
      <Columns3 :size="13" aria-hidden="true" />
    </button>
    <TableMenu
      v-for="each in menu ? [menu] : []"
      :key="each.id"
      :layout="layout"
      :x="each.x"
      :y="each.y"
      :scopes="each.scopes"
      :copy="tableMenu.copy"
      :start-resizing="startResizing"
      @closed="tableMenu.onClosed(each)"
    />
  </div>
</template>
