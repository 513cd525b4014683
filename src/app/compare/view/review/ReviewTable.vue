<script setup lang="ts">
/** The differences of a review: what differs, what the job will do about it, and when the znode was last modified. */
import { computed } from 'vue';
import { needsExplicitSelection } from '#core/model/hazards.ts';
import DifferenceList from '../DifferenceList.vue';
import type { VirtualTableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isSelectable, type ReviewRow } from './review-selection.ts';
import {
  describeRowDifference,
  describeRowEffect,
  getReviewKind,
  isFromSnapshot,
  type SettingCounts,
} from './review-text.ts';
import type { FinishedPreview } from './use-review-preview.ts';

const { preview, selected } = defineProps<{ preview: FinishedPreview; selected: ReadonlySet<string> }>();
const active = defineModel<number>('active', { required: true });
const emit = defineEmits<{ check: [rows: readonly ReviewRow[], isChecked: boolean] }>();
const { t } = useText();
const { shortTime, dateTime } = useFormat();

const kind = computed(() => getReviewKind(preview.work));
const differenceHeading = computed(() => {
  if (kind.value !== 'putBack') return t('compare.difference');
  return t(`jobReview.columns.${isFromSnapshot(preview.work) ? 'sinceSnapshot' : 'sinceThen'}`);
});

const columns = computed((): VirtualTableColumn<ReviewRow>[] => [
  {
    key: 'difference',
    label: differenceHeading.value,
    text: (row) => describeRowDifference(row, kind.value),
  },
  { key: 'effect', label: t(`jobReview.columns.${kind.value}`), text: describeEffect },
  {
    key: 'modified',
    label: t('jobReview.columns.modified'),
    kind: 'whole',
    spare: true,
    class: 'numeric',
    text: ({ review }) => (review?.modifiedMs ? shortTime(review.modifiedMs, preview.job.startedAtMs) : '–'),
    title: ({ review }) => (review?.modifiedMs ? dateTime(review.modifiedMs) : undefined),
  },
]);

const selections = computed(
  () => new Map(preview.work.kind === 'write' ? preview.work.only?.map((each) => [each.path, each]) : []),
);

function countSettings({ path }: ReviewRow): SettingCounts {
  const selection = selections.value.get(path);
  return { copied: selection?.settings?.length ?? 0, removed: selection?.removedSettings ?? 0 };
}

function describeEffect(row: ReviewRow): string {
  return describeRowEffect(row, selected.has(row.path), preview.changed.has(row.path), countSettings(row));
}

function getCheckState(row: ReviewRow) {
  if (selected.has(row.path)) return 'all';
  return isSelectable(row) ? 'none' : undefined;
}

function getEffectClass(row: ReviewRow): string {
  if (row.action === 'fail') return 'text-danger';
  if (!selected.has(row.path))
    return isSelectable(row) && (preview.changed.has(row.path) || needsExplicitSelection(row.warnings))
      ? 'text-warning'
      : 'muted';
  if (row.action === 'remove') return 'text-danger';
  return row.warnings?.length || countSettings(row).removed > 0 ? 'text-warning' : '';
}
</script>

<template>
  <DifferenceList
    v-model:active="active"
    class="review-table"
    table-id="review"
    :columns="columns"
    :rows="preview.shownRows"
    :check-state-of="getCheckState"
    :root="preview.work.path"
    @check="(rows, isChecked) => emit('check', rows, isChecked)"
  >
    <template #effect="{ row }">
      <span :class="getEffectClass(row)">{{ describeEffect(row) }}</span>
    </template>
  </DifferenceList>
</template>

<style scoped>
/* Most rows are checked, so the highlight marks the row whose diff is shown. */
.review-table :deep(.list .row) {
  background: none;
}

.review-table :deep(.list .row.active) {
  background: var(--bg-selected);
}
</style>
