<script setup lang="ts">
/** A table of the busiest clients, paths or operations. Its last row adds up the rest, and expands the table. */
import { TriangleAlert } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import ProportionBar from '#app/shared/view/components/patterns/ProportionBar.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { TrafficFigures } from '../contract/report.ts';
import PathPattern from './PathPattern.vue';
import { sumFigures, updateRowsInPlace, type TrafficRow } from './traffic-rows.ts';

const COLLAPSED_ROW_COUNT = 7;
const REMAINDER_KEY = 'remainder';

const { kind, rows, unlisted, totalRate, columns, isHeld } = defineProps<{
  kind: 'clients' | 'paths' | 'operations';
  note: string;
  rows: readonly TrafficRow[];
  /** The sum of the entries that the report does not list. */
  unlisted: TrafficFigures | null;
  /** The rate of all requests, which includes those without a known client or path. */
  totalRate: number;
  /** The columns between the name and the share. */
  columns: readonly TableColumn<TrafficRow>[];
  /** Whether the rows keep their places while their figures change. */
  isHeld: boolean;
}>();
const selected = defineModel<string | null>('selected', { required: true });
const { t, count } = useText();
const { percent } = useFormat();
const isExpanded = ref(false);
const shown = shallowRef<readonly TrafficRow[]>([]);

watch(
  () => [rows, isHeld, isExpanded.value] as const,
  ([, , expanded], before) => {
    const keepsOrder = isHeld && expanded === before?.[2] && shown.value.length > 0;
    shown.value = keepsOrder
      ? updateRowsInPlace(shown.value, rows)
      : rows.slice(0, expanded ? undefined : COLLAPSED_ROW_COUNT);
  },
  { immediate: true },
);

const addUp = (some: readonly TrafficRow[]): TrafficFigures =>
  sumFigures([...some.map(({ figures }) => figures), ...(unlisted ? [unlisted] : [])]);
const total = computed(() => Math.max(totalRate, addUp(rows).requestsPerSecond));
const getShare = ({ figures }: TrafficRow): number => figures.requestsPerSecond / total.value || 0;
const formatShare = (share: number): string => (share > 0 && share < 0.01 ? `<${percent(0.01)}` : percent(share));
const tableRows = computed(() => {
  const rest = rows.filter((row) => !shown.value.some(({ key }) => key === row.key));
  if (rest.length === 0 && unlisted === null) return shown.value;
  const name = unlisted ? t(`traffic.${kind}.allOthers`) : count(`traffic.${kind}.others`, rest.length);
  return [...shown.value, { key: REMAINDER_KEY, name, figures: addUp(rest), hasFinding: false }];
});
const allColumns = computed(() => [
  { key: 'name', label: t(`traffic.${kind}.name`) },
  ...columns,
  { key: 'share', label: t('traffic.column.share'), numeric: true },
]);

/** The rows are sorted by load, so similar paths need not be adjacent. */
function listNearbyPaths(row: TrafficRow): string[] {
  const at = shown.value.indexOf(row);
  return shown.value
    .slice(Math.max(0, at - COLLAPSED_ROW_COUNT), at + COLLAPSED_ROW_COUNT)
    .flatMap(({ path }) => path?.path ?? []);
}

const isIdentifier = ({ name, client }: TrafficRow): boolean => name === client?.address || name.startsWith('0x');

function select(key: string | null): void {
  if (key === REMAINDER_KEY) isExpanded.value = true;
  else selected.value = key;
}
</script>

<template>
  <ViewSection
    :title="t(`traffic.${kind}.title`)"
    :note="note"
    :empty-text="tableRows.length === 0 ? t(`traffic.${kind}.none`) : undefined"
  >
    <template v-if="isExpanded || rows.length > COLLAPSED_ROW_COUNT" #actions>
      <button type="button" class="link" :aria-expanded="isExpanded" @click="isExpanded = !isExpanded">
        {{ t(isExpanded ? 'traffic.showFewer' : 'traffic.showMore') }}
      </button>
    </template>
    <DataTable
      :table-id="`traffic.${kind}`"
      class="text-sm"
      boxed
      :label="t(`traffic.${kind}.title`)"
      :columns="allColumns"
      :rows="tableRows"
      :key-of="(row) => row.key"
      :variant-of="(row) => (row.isStale ? 'faint' : null)"
      :selected="selected"
      @update:selected="select"
    >
      <template #name="{ row }">
        <span class="name" :class="{ muted: row.key === REMAINDER_KEY, 'text-strong': row.hasFinding && row.client }">
          <PathPattern
            v-if="row.path"
            class="truncate"
            :path="row.path.path"
            :kind="row.path.kind"
            :neighbours="listNearbyPaths(row)"
          />
          <span v-else class="truncate" :class="{ identifier: isIdentifier(row) }" :title="row.name"
            ><bdi>{{ row.name }}</bdi></span
          >
          <TriangleAlert v-if="row.hasFinding" :size="14" role="img" :aria-label="t('common.severity.warning')" />
        </span>
      </template>
      <template #share="{ row }">
        <span v-if="!row.isStale" class="share-cell">
          <ProportionBar :share="getShare(row)" :variant="row.hasFinding ? 'warning' : 'accent'" />
          <span class="percent">{{ formatShare(getShare(row)) }}</span>
        </span>
      </template>
    </DataTable>
  </ViewSection>
</template>

<style scoped>
.name,
.share-cell {
  display: flex;
  align-items: center;
  gap: var(--s-1);
}

.share-cell {
  justify-content: end;
}

.percent {
  min-width: 4.5ch;
}

.name svg {
  color: var(--warning);
}

/* Addresses and session IDs differ at their ends, so they are shortened at the start. */
.identifier {
  direction: rtl;
}
</style>
