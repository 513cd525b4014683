<script setup lang="ts">
/**
 * The differences of a comparison, with a checkbox and a summary of both values in each row. A click or Space checks a
 * row, Shift extends the range, and Enter opens the znode.
 */
import { computed, shallowRef } from 'vue';
import { canCheckDifference } from './difference-selection.ts';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import TrailingWhitespace from '../../values/view/TrailingWhitespace.vue';
import { listValueOrigins, resolveSidePath, type ComparisonSide } from './compare-sides.ts';
import CompareSideName from './CompareSideName.vue';
import DifferenceList from './DifferenceList.vue';
import { describeDifference } from './difference-text.ts';
import { useDifferenceSummaries } from './use-difference-summaries.ts';

const { jobId, rows, sides, readsValues } = defineProps<{
  jobId: string;
  rows: readonly TransferZnodeResult[];
  /** The sides in display order. */
  sides: readonly [ComparisonSide, ComparisonSide];
  checked: ReadonlySet<string>;
  readsValues: boolean;
}>();
const active = defineModel<number>('active', { required: true });
const emit = defineEmits<{
  check: [rows: readonly TransferZnodeResult[], isChecked: boolean];
  open: [row: TransferZnodeResult];
}>();
const { t } = useText();
const { bytes } = useFormat();
const formats = useCustomFormatsStore();

const columns = computed((): VirtualTableColumn<TransferZnodeResult>[] => [
  {
    key: 'difference',
    label: t('compare.difference'),
    text: (row) => describeDifference(row, sides),
    isLast: (row) => !canCheckDifference(row),
  },
  ...sides.map(({ key }) => ({ key, label: '' })),
]);
const visibleRange = shallowRef<readonly [number, number]>([0, 12]);
const summaries = useDifferenceSummaries(
  () => jobId,
  () => sides,
  () => (readsValues ? rows.slice(visibleRange.value[0], visibleRange.value[1] + 1).filter(canCheckDifference) : []),
);

function formatValue({ path }: TransferZnodeResult, { key }: ComparisonSide): string {
  const summary = summaries.get(path)?.[key];
  if (summary === undefined) return '';
  if (summary.kind === 'text') return summary.text;
  if (summary.kind === 'binary') return t('compare.binary', { size: bytes(summary.bytes) });
  return summary.kind === 'mode' ? t(`jobs.nodeKinds.${summary.mode}`) : t(`jobs.compare.${summary.kind}`);
}

function getTrailing({ path }: TransferZnodeResult, { key }: ComparisonSide): string | undefined {
  const summary = summaries.get(path)?.[key];
  return summary?.kind === 'text' ? summary.trailing : undefined;
}

/** Whether a cell shows the stored bytes of a custom format. Only an opened row runs its command. */
function isRaw({ path, differences }: TransferZnodeResult, side: ComparisonSide): boolean {
  const kind = summaries.get(path)?.[side.key].kind;
  if ((kind !== 'text' && kind !== 'binary') || (differences[0] ?? 'data') !== 'data') return false;
  const origin = listValueOrigins(sides, path)[sides.indexOf(side)];
  return origin !== undefined && formats.find(origin.connectionId, origin.path) !== undefined;
}
</script>

<template>
  <DifferenceList
    v-model:active="active"
    class="compare-table"
    checks-on-row-click
    table-id="compare"
    :columns="columns"
    :rows="rows"
    :checked="checked"
    :can-check="canCheckDifference"
    :root="resolveSidePath(sides[0], '')"
    @check="(changed, isChecked) => emit('check', changed, isChecked)"
    @open="emit('open', $event)"
    @shown="(first, last) => (visibleRange = [first, last])"
  >
    <template v-for="side in sides" :key="side.key" #[`head-${side.key}`]>
      <span class="side"><CompareSideName :side="side" /></span>
    </template>
    <template #difference="{ row }">
      <span class="truncate" :class="{ skipped: !canCheckDifference(row) }" :title="describeDifference(row, sides)">{{
        describeDifference(row, sides)
      }}</span>
    </template>
    <template v-for="side in sides" :key="side.key" #[side.key]="{ row }">
      <span class="side" :title="formatValue(row, side)">
        <span v-if="isRaw(row, side)" class="raw muted">{{ t('value.custom.raw') }}</span>
        <span class="truncate" :class="summaries.get(row.path)?.[side.key].kind === 'text' ? 'mono' : 'muted'">{{
          formatValue(row, side)
        }}</span>
        <TrailingWhitespace class="mono" :symbols="getTrailing(row, side)" />
      </span>
    </template>
  </DifferenceList>
</template>

<style scoped>
.side {
  display: flex;
  align-items: center;
  min-width: 0;
}

.side :deep(.connection-badge) {
  flex: 0 1 auto;
  min-width: 0;
}

.raw {
  flex: none;
  margin-inline-end: 6px;
  font-style: italic;
}

.skipped {
  color: var(--text-muted);
}
</style>
