<script setup lang="ts">
/** The status line of a review: the source's consistency, the counts, and whether the job is atomic and undoable. */
import { computed, ref, watch } from 'vue';
import type { AtomicityObstacle } from '#core/model/atomicity.ts';
import { describeHazard } from '#core/model/hazard-refusal.ts';
import { limitsUndo } from '#core/model/hazards.ts';
import { countUncompared, isUncomparedKind } from '#core/model/job-warnings.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ExportFileSummary } from '#app/jobs/contract/export-files.ts';
import { countWrittenNodes, useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ReviewRow } from './review-selection.ts';
import { isUncomparedRow } from './review-text.ts';
import type { FinishedPreview } from './use-review-preview.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { preview, selectedRows } = defineProps<{
  preview: FinishedPreview;
  selectedRows: readonly ReviewRow[];
  obstacle: AtomicityObstacle | null;
}>();
const { t, count, translateBackend } = useText();
const jobs = useJobsStore();
const { result: info, load, clear } = useRequest<ExportFileSummary>();

const file = computed(() => {
  const { work } = preview.job;
  if (work.kind !== 'write' || work.from.kind !== 'file') return null;
  return work.from.at === undefined && work.from.config === undefined ? work.from.file : null;
});
watch(
  file,
  (requested) => {
    clear();
    if (requested !== null) void load(() => jobs.fileInfo(requested));
  },
  { immediate: true },
);
const ephemerals = computed(() => preview.rows.length - preview.shownRows.length);
const unproven = computed(() => countUncompared(preview.job.warnings));
const uncompared = computed(() => preview.rows.filter(isUncomparedRow).length);
/** Explains the znodes that are not proven identical. They have no rows. */
const uncomparedDetails = computed(() =>
  (preview.job.warnings ?? [])
    .filter(({ kind }) => isUncomparedKind(kind))
    .map((warning) => translateBackend(describeHazard(warning))),
);
const showsDetails = ref<boolean>(false);
/** These znodes differ too, although the job cannot write them. */
const unwritable = computed(
  () =>
    preview.rows.filter(
      ({ action, differences, reason }) =>
        action === 'fail' || (action === 'leave' && (differences.length > 0 || reason === 'hasChildren')),
    ).length,
);
const skipped = computed(
  () => preview.job.counts.leave + preview.job.counts.fail - ephemerals.value - uncompared.value,
);
const omitsExtra = computed(() => preview.work.kind === 'write' && !preview.work.removeExtra);
const hidesModes = computed(() => {
  const { kind, from } = preview.work;
  // The keys of a configuration file have no create mode to lose.
  return (
    kind !== 'move' &&
    !(from.kind === 'file' && from.config) &&
    selectedRows.some(({ review }) => review?.isModeUnknown)
  );
});
const isUndoable = computed(
  () =>
    preview.job.warnings?.some(({ kind }) => kind === 'undoLimit') !== true &&
    selectedRows.every(({ warnings = [] }) => !warnings.some(limitsUndo)),
);
</script>

<template>
  <span v-if="info?.consistent && info.zxid !== null">{{
    t('jobs.consistency.at', { zxid: formatHexId(info.zxid) })
  }}</span>
  <span v-else-if="info?.format === 'zooscope'" class="text-warning">{{ t('jobs.consistency.unproven') }}</span>
  <span>{{ count('compare.differences', countWrittenNodes(preview.job) + unwritable) }}</span>
  <span>{{ count('jobReview.identical', preview.job.counts.same - unproven) }}</span>
  <span v-if="unproven + uncompared > 0">
    <span class="text-warning">{{ count('compare.uncompared', unproven + uncompared) }}</span>
    <button
      v-if="unproven > 0"
      type="button"
      class="link why"
      :aria-expanded="showsDetails"
      @click="showsDetails = !showsDetails"
    >
      {{ t('jobReview.showReasons') }}
    </button>
  </span>
  <span v-if="skipped > 0">{{ count('jobReview.skipped', skipped) }}</span>
  <span v-if="ephemerals > 0">{{ count('jobReview.ephemerals', ephemerals) }}</span>
  <span v-if="hidesModes" :title="t('jobReview.modeUnknown')">{{ t('jobReview.createsPersistent') }}</span>
  <span v-if="omitsExtra">{{ t('jobReview.extraOmitted') }}</span>
  <span v-if="!preview.work.acl">{{ t('jobReview.aclsOmitted') }}</span>
  <template v-if="selectedRows.length > 0">
    <span>{{ t(`jobReview.atomicity.${obstacle ?? 'atomic'}`) }}</span>
    <span :class="{ 'text-warning': !isUndoable }">{{
      t(isUndoable ? 'jobReview.undoable' : 'jobReview.partlyUndoable')
    }}</span>
  </template>
  <span v-for="text in showsDetails ? uncomparedDetails : []" :key="text" class="reason selectable break-anywhere">{{
    text
  }}</span>
</template>

<style scoped>
.why {
  margin-inline-start: var(--s-1);
}

.reason {
  flex-basis: 100%;
}
</style>
