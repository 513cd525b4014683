<script setup lang="ts">
/**
 * Shows one table of a lens report, with the most severe rows first. Each row links to its znode. Empty columns are
 * hidden.
 */
import { computed, ref } from 'vue';
import type { LensColumn, LensRow, LensTable } from '../contract.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { collator, useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import Switch from '../../../app/view/components/base/Switch.vue';
import DataTable from '../../../app/view/components/patterns/DataTable.vue';
import ShareBar from '../../../app/view/components/patterns/ShareBar.vue';
import type { Column } from '../../../app/view/components/patterns/table-rows.ts';
import CopyChip from './CopyChip.vue';
import { cellText, copiesIn, toneIn, worded } from './lens-text.ts';

/** The initial count is small because several tables share the page. */
const ROWS_AT_FIRST = 10;
const FIGURE_WIDTHS: Partial<Record<LensColumn['kind'], number>> = { number: 48, bytes: 64, span: 76, bar: 116 };
const STATES = ['leader', 'inSync', 'behind', 'gone', 'unknown'] as const;
const ALL = '*';

const { table, root, filter, besideDetail } = defineProps<{
  table: LensTable;
  root: string;
  filter: string;
  besideDetail: boolean;
}>();
const selected = defineModel<LensRow | null>('selected', { required: true });
const emit = defineEmits<{ open: [path: string] }>();
const { t } = useText();
const { number } = useFormat();

const subset = ref<string>(ALL);
const subsets = computed(() =>
  [...table.subsets, { key: ALL, label: t('lenses.all'), count: table.rows.length }].map(({ key, label, count }) => ({
    value: key,
    label: `${worded(label)} ${number(count)}`,
  })),
);
const places = computed(() => new Map(table.rows.map((row, at) => [row, String(at)])));
const keyOf = (row: LensRow): string => places.value.get(row) ?? '';

const used = computed(() =>
  table.columns
    .map((column, at) => ({ ...column, at, slot: `cell${at}` }))
    .filter(({ at }) => at === 0 || table.rows.some(({ cells }) => (cells[at] ?? '') !== ''))
    .map((column) => ({
      ...column,
      most:
        column.kind === 'bar' ? table.rows.reduce((most, { cells }) => Math.max(most, Number(cells[column.at])), 0) : 0,
    })),
);
const legend = computed(() => {
  const at = table.columns.findIndex(({ kind }) => kind === 'copies');
  return at < 0
    ? []
    : STATES.filter((state) =>
        table.rows.some(({ cells }) => copiesIn(cells[at]).some((copy) => copy.state === state)),
      );
});

const searched = computed(() => {
  const texts = used.value.filter(({ kind }) => FIGURE_WIDTHS[kind] === undefined);
  return table.rows.map(({ cells }) =>
    texts
      .map((column) => cellText(cells[column.at], column))
      .join(' ')
      .toLowerCase(),
  );
});
const found = computed(() => {
  const words = filter
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  return table.rows.filter((_row, at) => words.every((word) => searched.value[at]?.includes(word)));
});
const inForce = computed(() => table.subsets.find(({ key }) => key === subset.value)?.key ?? ALL);
const rows = computed(() => found.value.filter((row) => inForce.value === ALL || row.subsets.includes(inForce.value)));

/** Numeric columns have a fixed width. Text columns share the remaining space in proportion to their text length. */
function widthOf(column: LensColumn & { at: number }): string {
  const head = worded(column.label).replace(/[^ -~]/g, '..').length;
  const figure = FIGURE_WIDTHS[column.kind];
  if (figure !== undefined) return `${Math.max(figure, Math.ceil(head * 6.4))}px`;
  const lengths = table.rows
    .slice(0, 100)
    .map(({ cells }) => cellText(cells[column.at], column).length + copiesIn(cells[column.at]).length);
  return `minmax(0, ${Math.min(48, Math.max(6, head, ...lengths)) + 2}fr)`;
}

const columns = computed<Column<LensRow>[]>(() => [
  ...used.value.map((column, place): Column<LensRow> => {
    const { at, kind, slot, label } = column;
    const numeric = FIGURE_WIDTHS[kind] !== undefined;
    return {
      key: slot,
      label: worded(label),
      width: widthOf(column),
      mono: kind === 'mono',
      numeric,
      spare: place > 3,
      compare: ({ cells: a }, { cells: b }) =>
        numeric
          ? Number(b[at]) - Number(a[at])
          : collator.value.compare(cellText(a[at], column), cellText(b[at], column)),
    };
  }),
  ...(besideDetail
    ? []
    : [
        {
          key: 'node',
          label: t('lenses.node'),
          width: used.value.length > 5 ? '16%' : '28%',
          numeric: true,
          spare: true,
        },
      ]),
]);

/**
 * Returns a path relative to the application's root. An encoded URL is replaced by an ellipsis, because its parameters
 * may contain secrets.
 */
const shortPath = (path: string): string =>
  visible((path.startsWith(`${root}/`) ? path.slice(root.length + 1) : path).replace(/[\w+-]*%3A%2F%2F.*/i, '…'));
</script>

<template>
  <section v-if="found.length > 0" class="product-table">
    <div class="head">
      <h3 class="part-title">
        {{ worded(table.title) }} <span class="numeric size">{{ number(found.length) }}</span>
      </h3>
      <span v-for="state in legend" :key="state" class="legend" aria-hidden="true"
        ><CopyChip name="" :state="state" />{{ t(`lenses.copy.${state}`) }}</span
      >
      <Switch
        v-if="table.subsets.length > 0"
        :model-value="inForce"
        :label="worded(table.title)"
        :options="subsets"
        @update:model-value="subset = $event"
      />
    </div>
    <DataTable
      :label="worded(table.title)"
      :columns="columns"
      :rows="rows"
      :key-of="keyOf"
      :rows-at-first="ROWS_AT_FIRST"
      :selected="selected && keyOf(selected)"
      @update:selected="selected = table.rows[Number($event ?? -1)] ?? null"
    >
      <template v-for="column in used" :key="column.slot" #[column.slot]="{ row }">
        <template v-if="column.kind === 'copies'"
          ><CopyChip v-for="(copy, at) in copiesIn(row.cells[column.at])" :key="at" v-bind="copy"
        /></template>
        <span v-else-if="column.kind === 'bar' && row.cells[column.at] !== null" class="bar">
          <ShareBar :share="Number(row.cells[column.at]) / column.most" />
          <span :style="{ width: `${number(column.most).length}ch` }">{{
            cellText(row.cells[column.at], column)
          }}</span>
        </span>
        <span v-else :class="toneIn(row.cells[column.at])" :title="cellText(row.cells[column.at], column)">{{
          cellText(row.cells[column.at], column)
        }}</span>
      </template>
      <template #node="{ row }">
        <button
          v-if="row.path"
          type="button"
          class="node mono truncate"
          :title="shortPath(row.path)"
          @click.stop="emit('open', row.path)"
        >
          <bdi dir="ltr">{{ shortPath(row.path) }}</bdi>
        </button>
      </template>
    </DataTable>
  </section>
</template>

<style scoped>
.product-table {
  margin-top: var(--s-5);
}

.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-3);
  min-height: 26px;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

h3 {
  flex: 1 0 auto;
}

.size {
  font-weight: normal;
}

.legend,
.bar {
  display: flex;
  align-items: center;
  justify-content: flex-end;
}

.bar {
  gap: var(--s-1);
}

.wrong {
  color: var(--danger);
}

.risky {
  color: var(--warning);
}

.leads {
  color: var(--accent);
}

/* A long path is truncated at the start. */
.node {
  display: block;
  max-width: 100%;
  height: var(--control-small);
  margin-inline-end: auto;
  color: var(--text-muted);
  direction: rtl;
  outline-offset: -2px;
}

.node:hover {
  color: var(--accent);
  text-decoration: underline;
}
</style>
