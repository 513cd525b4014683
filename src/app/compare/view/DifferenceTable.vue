<script setup lang="ts">
/** The rows of `DifferenceView`, each with its notes and a summary of both values. */
import { computed, shallowRef, watch } from 'vue';
import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { canCheckDifference } from './difference-selection.ts';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import type { SelectionState } from '../../shared/view/components/patterns/use-row-selection.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import TrailingWhitespace from '../../values/view/TrailingWhitespace.vue';
import { isDeferred, isZnodeRow, type CompareRow } from './compare-rows.ts';
import { listValueOrigins, resolveSidePath, type ComparisonSide } from './compare-sides.ts';
import CompareSideName from './CompareSideName.vue';
import DifferenceList from './DifferenceList.vue';
import { findCommonStart, summarizeSetting, type ZnodeSummary } from './difference-summary.ts';
import { formatPartName, isMutedRow, type NoteColumn } from './difference-text.ts';
import type { TickChange } from './row-selection.ts';
import { useDifferenceSummaries, type ValuesReader } from './use-difference-summaries.ts';

const {
  rows,
  sides,
  notes,
  readValues = undefined,
  loadChecked = undefined,
} = defineProps<{
  tableId: string;
  rows: readonly CompareRow[];
  /** The sides in display order. */
  sides: readonly [ComparisonSide, ComparisonSide];
  notes: readonly NoteColumn[];
  readValues?: ValuesReader | undefined;
  loadChecked?: (() => Promise<void> | undefined) | undefined;
  checkStateOf: ((row: CompareRow) => SelectionState | undefined) | undefined;
  isInSelectAll?: ((row: CompareRow) => boolean) | undefined;
}>();
const active = defineModel<number>('active', { required: true });
const emit = defineEmits<{
  check: [change: TickChange];
  open: [row: CompareRow];
  shown: [range: readonly [number, number]];
}>();
const { t } = useText();
const { bytes } = useFormat();
const app = useAppStore();
const formats = useCustomFormatsStore();

const hasValues = ({ item, parts, isQuiet, setting }: CompareRow): boolean =>
  setting !== undefined || (readValues !== undefined && canCheckDifference(item) && parts.length === 0 && !isQuiet);
const showsValues = computed(() => rows.some(hasValues));

const columns = computed((): VirtualTableColumn<CompareRow>[] => {
  const leading = notes.filter(({ spare }) => !spare);
  const trailing = notes.filter(({ spare }) => spare);
  const values = sides.map((side) => ({
    key: side.key,
    label: side.name,
    text: (row: CompareRow) => formatCopiedValue(row, side),
  }));
  const isLast = (row: CompareRow): boolean => showsValues.value && trailing.length === 0 && !hasValues(row);
  return [
    ...leading.map((note) => (note === leading.at(-1) ? { ...note, isLast } : note)),
    ...(showsValues.value ? values : []),
    ...trailing,
  ];
});
/** The path inside a snapshot is relative to its root, and need not exist in the ensemble. */
const root = computed(() => {
  const { source } = sides[0];
  return resolveSidePath(source.kind === 'file' && source.isPast ? sides[1] : sides[0], '');
});
const visibleRange = shallowRef<readonly [number, number]>([0, 12]);
const summaries = useDifferenceSummaries(
  () => readValues,
  () => sides,
  () =>
    rows
      .slice(visibleRange.value[0], visibleRange.value[1] + 1)
      .filter((row) => hasValues(row) && !row.setting && !isDeferred(row.item)),
);
watch(visibleRange, (range) => emit('shown', range));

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
  if (hasValues(row) && getSummary(row, side) === undefined) return t('common.unknown');
  return formatValue(row, side) + (getTrailing(row, side) ?? '');
}

/** Splits a value into the start that both sides have, which a narrow cell cuts first, and the rest. */
function splitValue(row: CompareRow, side: ComparisonSide): string[] {
  const text = formatValue(row, side);
  const start = findCommonStart(text, formatValue(row, sides[0] === side ? sides[1] : sides[0]));
  return start === '' ? [text] : [start, text.slice(start.length)];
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
  if (isZnodeRow(row)) return undefined;
  return formatPartName(row, escapeValueForDisplay(getTexts(row)?.key ?? ''));
}
</script>

<template>
  <DifferenceList
    v-model:active="active"
    :table-id="tableId"
    :columns="columns"
    :rows="rows"
    :check-state-of="checkStateOf"
    :is-in-select-all="isInSelectAll"
    :load-checked="loadChecked"
    :part-name-of="getPartName"
    :root="root"
    @check="emit('check', $event)"
    @open="emit('open', $event)"
    @shown="(first, last) => (visibleRange = [first, last])"
  >
    <template v-for="side in sides" :key="side.key" #[`head-${side.key}`]>
      <span class="side"><CompareSideName :side="side" /></span>
    </template>
    <template #part="{ row }">
      <span class="part" :class="{ mono: row.setting, muted: isMutedRow(row) }">{{ getPartName(row) }}</span>
    </template>
    <template v-for="note in notes" :key="note.key" #[note.key]="{ row }">
      <span :class="note.getClass?.(row)">{{ note.text(row) }}</span>
    </template>
    <template v-for="side in sides" :key="side.key" #[side.key]="{ row }">
      <span class="side value">
        <span v-if="isRaw(row, side)" class="raw muted">{{ t('value.custom.raw') }}</span>
        <span
          v-for="(piece, at) in splitValue(row, side)"
          :key="at"
          class="piece truncate"
          :class="getSummary(row, side)?.kind === 'text' ? 'mono' : 'muted'"
          :title="formatValue(row, side)"
          :data-copied-text="at === 0 ? formatValue(row, side) : ''"
          >{{ piece }}</span
        >
        <TrailingWhitespace class="mono" :whitespace="getTrailing(row, side)" />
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

.piece {
  white-space: pre;
}

.piece:has(+ .piece) {
  flex-shrink: 1000;
  min-width: 2ch;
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
