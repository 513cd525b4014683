<script setup lang="ts">
/** Shows a JSON list of similar objects as a table that can be sorted and filtered. */
import { computed, ref } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { HIDDEN, isSecret, withoutSecrets } from '../../../../core/values/secrets.ts';
import { compareNames, NATURAL } from '../../base/tree/name-order.ts';
import { jsonTables } from '../../editor/value/json-tables.ts';
import { useText } from '../../i18n/use-text.ts';
import Select from '../base/Select.vue';
import DataTable from '../patterns/DataTable.vue';
import FilterField from '../patterns/FilterField.vue';
import type { Column } from '../patterns/table-rows.ts';

/** A row's key, followed by its cells. */
type Row = readonly string[];

const CELL_UNITS_MAX = 1000;
const WIDTH_CHARACTERS_MAX = 48;

const { text, hidesSecrets } = defineProps<{ text: string; hidesSecrets: boolean }>();
const { t, count } = useText();
const chosen = ref<string>('');
const filter = ref<string>('');

const tables = computed(() => jsonTables(text));
const table = computed(
  () =>
    tables.value.find(({ path }) => path === chosen.value) ?? tables.value[0] ?? { path: '$', columns: [], rows: [] },
);
const rows = computed(() => {
  const { path, columns: names, rows: found } = table.value;
  const secret = names.map((name) => isSecret(`${path.replace(/[.[]/g, '/')}/${name}`));
  return found.map(({ key, cells }): Row => [
    visible(key),
    ...names.map((name, at) => {
      const cell = cells.get(name) ?? '';
      const allowed =
        !hidesSecrets || cell === '' ? cell : secret[at] === true || isSecret(key) ? HIDDEN : withoutSecrets(cell);
      return visible(allowed.replace(/\s+/g, ' '));
    }),
  ]);
});
const shown = computed(() => {
  const wanted = filter.value.trim().toLowerCase();
  return rows.value.filter((row) => row.some((cell) => cell.toLowerCase().includes(wanted)));
});

const columns = computed(() =>
  ['#', ...table.value.columns].map((name, at): Column<Row> => {
    const cell = (row: Row): string => row[at] ?? '';
    const numeric = at > 0 && rows.value.every((row) => !Number.isNaN(Number(cell(row))));
    const widthOf = (words: string): number =>
      words.slice(0, WIDTH_CHARACTERS_MAX).replace(/[\u2e80-\uffef]/g, '..').length;
    return {
      key: `column${at}`,
      label: visible(name),
      mono: true,
      numeric,
      width: `${8 * rows.value.reduce((most, row) => Math.max(most, widthOf(cell(row))), widthOf(name)) + 16}px`,
      text: (row) => cell(row).slice(0, CELL_UNITS_MAX),
      largestFirst: false,
      compare: (one, other) =>
        (numeric ? Number(cell(one)) - Number(cell(other)) : 0) || compareNames(cell(one), cell(other), NATURAL),
    };
  }),
);
</script>

<template>
  <div class="value-table">
    <div class="bar">
      <Select
        v-if="tables.length > 1"
        :model-value="table.path"
        hide-label
        size="small"
        :label="t('value.table.which')"
        :options="tables.map(({ path }) => ({ value: path, label: visible(path) }))"
        @update:model-value="chosen = $event"
      />
      <span v-else-if="table.path !== '$'" class="mono truncate">{{ visible(table.path) }}</span>
      <span class="count numeric">{{ count('value.table.rows', shown.length) }}</span>
      <FilterField v-model="filter" :label="t('value.table.filter')" />
    </div>
    <div class="rows">
      <DataTable
        :key="table.path"
        class="wide"
        :label="t('value.table.label', { path: table.path })"
        :columns="columns"
        :rows="shown"
        :key-of="(row) => row[0] ?? ''"
      >
        <template v-for="column in columns" #[column.key]="{ row }" :key="column.key">
          <span class="selectable" :title="column.text?.(row)">{{ column.text?.(row) }}</span>
        </template>
      </DataTable>
    </div>
  </div>
</template>

<style scoped>
.value-table {
  display: flex;
  flex-direction: column;
}

.bar {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  padding: var(--s-3) var(--s-6) var(--s-2);
}

.count {
  margin-right: auto;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.rows {
  flex: 1;
  min-height: 0;
  padding: 0 var(--s-6) var(--s-3);
  overflow: auto;
}

.wide {
  min-width: max-content;
}
</style>
