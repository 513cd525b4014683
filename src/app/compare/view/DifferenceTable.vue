<script setup lang="ts">
/**
 * The rows of a comparison, each with a checkbox and a summary of both values. A click or Space checks a row, Shift
 * extends the range, and Enter opens the znode.
 */
import { computed, shallowRef } from 'vue';
import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { canCheckDifference } from './difference-selection.ts';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import TrailingWhitespace from '../../values/view/TrailingWhitespace.vue';
import type { CompareRow } from './compare-rows.ts';
import { listValueOrigins, resolveSidePath, type ComparisonSide } from './compare-sides.ts';
import CompareSideName from './CompareSideName.vue';
import DifferenceList from './DifferenceList.vue';
import { summarizeSetting, type ZnodeSummary } from './difference-summary.ts';
import { describeRow, formatPartName } from './difference-text.ts';
import { getRowCheckState, isInSelectAll } from './row-selection.ts';
import { useDifferenceSummaries } from './use-difference-summaries.ts';

const { jobId, rows, sides, readsValues } = defineProps<{
  jobId: string;
  rows: readonly CompareRow[];
  /** The sides in display order. */
  sides: readonly [ComparisonSide, ComparisonSide];
  checked: ReadonlySet<string>;
  readsValues: boolean;
}>();
const active = defineModel<number>('active', { required: true });
const emit = defineEmits<{ check: [rows: readonly CompareRow[], isChecked: boolean]; open: [row: CompareRow] }>();
const { t } = useText();
const { bytes } = useFormat();
const app = useAppStore();
const formats = useCustomFormatsStore();

const hasValues = ({ item, parts, isQuiet }: CompareRow): boolean =>
  canCheckDifference(item) && parts.length === 0 && !isQuiet;
const isMuted = ({ item, parts, isQuiet, isExpected }: CompareRow): boolean =>
  !canCheckDifference(item) || parts.length > 0 || isQuiet || isExpected;

const columns = computed((): VirtualTableColumn<CompareRow>[] => [
  {
    key: 'difference',
    label: t('compare.difference'),
    text: (row) => describeRow(row, sides, app.settings.hideSecrets),
    isLast: (row) => !hasValues(row),
  },
  ...sides.map((side) => ({
    key: side.key,
    label: side.name,
    text: (row: CompareRow) => formatCopiedValue(row, side),
  })),
]);
const visibleRange = shallowRef<readonly [number, number]>([0, 12]);
const summaries = useDifferenceSummaries(
  () => jobId,
  () => sides,
  () =>
    rows
      .slice(visibleRange.value[0], visibleRange.value[1] + 1)
      .filter((row) => readsValues && hasValues(row) && row.setting === undefined),
);

const getTexts = ({ setting }: CompareRow) => (app.settings.hideSecrets ? setting : (setting?.unmasked ?? setting));

function getSummary(row: CompareRow, { key }: ComparisonSide): ZnodeSummary | undefined {
  const texts = getTexts(row);
  return texts === undefined ? summaries.get(row.id)?.[key] : summarizeSetting(texts, key);
}

function formatValue(row: CompareRow, side: ComparisonSide): string {
  const summary = getSummary(row, side);
  if (summary === undefined) return '';
  if (summary.kind === 'text') return summary.text;
  if (summary.kind === 'binary') return t('compare.binary', { size: bytes(summary.bytes) });
  if (summary.kind === 'notSet') return t('compare.notSet');
  return summary.kind === 'mode' ? t(`jobs.nodeKinds.${summary.mode}`) : t(`jobs.compare.${summary.kind}`);
}

/** Values are read only for the rows on the screen. An empty cell would claim that the value is empty. */
function formatCopiedValue(row: CompareRow, side: ComparisonSide): string {
  return hasValues(row) && getSummary(row, side) === undefined ? t('common.unknown') : formatValue(row, side);
}

function getTrailing(row: CompareRow, side: ComparisonSide): string | undefined {
  const summary = getSummary(row, side);
  return summary?.kind === 'text' ? summary.trailing : undefined;
}

/** Whether a cell shows the stored bytes of a custom format. Only an opened row runs its command. */
function isRaw(row: CompareRow, side: ComparisonSide): boolean {
  const kind = getSummary(row, side)?.kind;
  if ((kind !== 'text' && kind !== 'binary') || (row.differences[0] ?? 'data') !== 'data') return false;
  const origin = listValueOrigins(sides, row.path)[sides.indexOf(side)];
  return origin !== undefined && formats.find(origin.connectionId, origin.path) !== undefined;
}

function getPartName(row: CompareRow): string | undefined {
  if (row.kind === 'znode') return undefined;
  return formatPartName(row, escapeValueForDisplay(getTexts(row)?.key ?? ''));
}
</script>

<template>
  <DifferenceList
    v-model:active="active"
    class="compare-table"
    table-id="compare"
    checks-on-row-click
    :columns="columns"
    :rows="rows"
    :check-state-of="(row) => getRowCheckState(row, checked)"
    :is-in-select-all="isInSelectAll"
    :part-name-of="getPartName"
    :root="resolveSidePath(sides[0], '')"
    @check="(changed, isChecked) => emit('check', changed, isChecked)"
    @open="emit('open', $event)"
    @shown="(first, last) => (visibleRange = [first, last])"
  >
    <template v-for="side in sides" :key="side.key" #[`head-${side.key}`]>
      <span class="side"><CompareSideName :side="side" /></span>
    </template>
    <template #part="{ row }">
      <span class="part" :class="{ mono: row.setting, muted: isMuted(row) }">{{ getPartName(row) }}</span>
    </template>
    <template #difference="{ row }">
      <span :class="{ muted: isMuted(row) }">{{ describeRow(row, sides, app.settings.hideSecrets) }}</span>
    </template>
    <template v-for="side in sides" :key="side.key" #[side.key]="{ row }">
      <span class="side value">
        <span v-if="isRaw(row, side)" class="raw muted">{{ t('value.custom.raw') }}</span>
        <span class="truncate" :class="getSummary(row, side)?.kind === 'text' ? 'mono' : 'muted'">{{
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

.part {
  padding-inline-start: var(--s-4);
}

.raw {
  flex: none;
  margin-inline-end: 6px;
  font-style: italic;
}
</style>
