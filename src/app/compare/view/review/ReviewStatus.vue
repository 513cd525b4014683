<script setup lang="ts">
/** The status line of a review: the source's consistency, and the counts. No tick changes it, so it moves no row. */
import { computed, ref, watch } from 'vue';
import { describeHazard } from '#core/model/hazard-refusal.ts';
import { countUncompared, isUncomparedKind } from '#core/model/job-warnings.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ExportFileSummary } from '#app/jobs/contract/export-files.ts';
import { countWrittenNodes, useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isUncomparedRow } from './review-text.ts';
import type { ReviewListing } from './use-review-preview.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { preview, foldedZnodes } = defineProps<{
  preview: ReviewListing;
  /** The number of znodes that differ only in a folded ACL. */
  foldedZnodes: number;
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
const summary = computed(() => {
  const listed = countWrittenNodes(preview.job) + unwritable.value - foldedZnodes;
  if (listed === 0 && foldedZnodes > 0) return count('compare.acls.count', foldedZnodes);
  return count('compare.differences', listed);
});
const skipped = computed(
  () => preview.job.counts.leave + preview.job.counts.fail - ephemerals.value - uncompared.value,
);
const omitsExtra = computed(() => preview.work.kind === 'write' && !preview.work.removeExtra);
</script>

<template>
  <span v-if="info?.consistent && info.zxid !== null">{{
    t('jobs.consistency.at', { zxid: formatHexId(info.zxid) })
  }}</span>
  <span v-else-if="info?.format === 'zooscope'" class="text-warning">{{ t('jobs.consistency.unproven') }}</span>
  <span>{{ summary }}</span>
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
  <span v-if="omitsExtra">{{ t('jobReview.extraOmitted') }}</span>
  <span v-if="!preview.work.acl">{{ t('jobReview.aclsOmitted') }}</span>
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
