<script setup lang="ts">
/** Shows tables of the largest subtrees, values and child lists below a path. */
import { computed, ref } from 'vue';
import type { ZnodeDataOrChildListSize, SpaceUsageReport, SubtreeSize } from '../../contract.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import ProportionBar from '#app/shared/view/components/patterns/ProportionBar.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { getSizeLimitSeverity, type SubtreeSizeMetric } from './space-rows.ts';

const TABLES = ['subtrees', 'values', 'lists'] as const;

const { report, whole, limit } = defineProps<{
  report: SpaceUsageReport;
  whole: SubtreeSize;
  parts: readonly SubtreeSize[];
  by: SubtreeSizeMetric;
  limit: number;
}>();
const selected = defineModel<string | null>('selected', { required: true });
const emit = defineEmits<{ enter: [path: string]; open: [path: string] }>();
const { t } = useText();
const { bytes, number } = useFormat();
const table = ref<(typeof TABLES)[number]>('subtrees');

const pathOf = ({ path }: { path: string }): string => path;
const createNumericColumn = <Key extends 'bytes' | 'nodes' | 'ephemerals' | 'children'>(
  key: Key,
): TableColumn<Record<Key, number> & { isLowerBound?: boolean | undefined; isUnlisted?: boolean | undefined }> => ({
  key,
  label: t(`search.space.${key}`),
  numeric: true,
  spare: key === 'ephemerals' || key === 'nodes',
  text(row) {
    if (row.isLowerBound ? row[key] === 0 : row.isUnlisted && key === 'bytes') return t('common.unknown');
    return row[key] === 0 ? '' : `${row.isLowerBound ? '≥ ' : ''}${(key === 'bytes' ? bytes : number)(row[key])}`;
  },
  compare: (a, b) => b[key] - a[key],
});
const pathColumn = computed<TableColumn<{ path: string }>>(() => ({
  key: 'path',
  label: t('common.path'),
  mono: true,
  path: ({ path }) => path,
}));
const subtreeColumns = computed<TableColumn<SubtreeSize>[]>(() => [
  pathColumn.value,
  { key: 'share', kind: 'decoration', label: t('search.space.share') },
  createNumericColumn('bytes'),
  createNumericColumn('nodes'),
  createNumericColumn('ephemerals'),
  { key: 'actions', kind: 'buttons', label: t('search.space.actions'), numeric: true },
]);
const replySizeColumns = computed<TableColumn<ZnodeDataOrChildListSize>[]>(() => [
  pathColumn.value,
  ...(table.value === 'lists'
    ? [createNumericColumn('children'), { ...createNumericColumn('bytes'), label: t('search.space.listBytes') }]
    : [createNumericColumn('bytes')]),
  { key: 'limit', label: t('search.space.ofLimit', { limit: bytes(limit) }), numeric: true },
]);
const replySizes = computed(() =>
  table.value === 'subtrees' ? [] : report[table.value].filter(({ path }) => isInSubtree(path, whole.path)),
);
</script>

<template>
  <div>
    <SegmentedSwitch
      v-model="table"
      class="which"
      :label="t('search.space.largest')"
      :options="TABLES.map((value) => ({ value, label: t(`search.space.tables.${value}`) }))"
    />
    <DataTable
      v-if="table === 'subtrees'"
      v-model:selected="selected"
      table-id="largestSubtrees"
      :label="t('search.space.tables.subtrees')"
      :columns="subtreeColumns"
      :rows="parts"
      :key-of="pathOf"
    >
      <template #share="{ row }"
        ><ProportionBar :share="row[by] / whole[by]" :variant="row.path === selected ? 'accent' : null"
      /></template>
      <template #actions="{ row }">
        <button v-if="row.nodes > 1" type="button" class="link" @click.stop="emit('enter', row.path)">
          {{ t('search.space.enter') }}
        </button>
        <button type="button" class="link" @click.stop="emit('open', row.path)">{{ t('common.openNode') }}</button>
      </template>
    </DataTable>
    <DataTable
      v-else
      :table-id="`largest.${table}`"
      :selected="null"
      :label="t(`search.space.tables.${table}`)"
      :columns="replySizeColumns"
      :rows="replySizes"
      :key-of="pathOf"
      @update:selected="$event && emit('open', $event)"
    >
      <template #limit="{ row }"
        >{{ row.isUnlisted ? t('common.unknown') : `${Math.round((100 * row.bytes) / limit)}%` }}
        <ProportionBar
          v-if="!row.isUnlisted"
          :share="row.bytes / limit"
          :variant="getSizeLimitSeverity(row.bytes / limit)"
      /></template>
    </DataTable>
  </div>
</template>

<style scoped>
.which {
  margin-bottom: var(--s-2);
}

.link + .link {
  margin-inline-start: var(--s-3);
}
</style>
