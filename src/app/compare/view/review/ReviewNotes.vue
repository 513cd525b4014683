<script setup lang="ts">
/** Shows why a preview failed, with the way out, and the warnings that apply to the selected rows. */
import { computed } from 'vue';
import { splitLowerCounters } from '#core/model/sequence-counters.ts';
import { describeWriteHeap, WriteHeapEstimate } from '#core/model/write-heap.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import JobCounterNotes from '#app/jobs/view/JobCounterNotes.vue';
import JobWarnings from '#app/jobs/view/JobWarnings.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import CreateParentButton from './CreateParentButton.vue';
import type { ReviewRow } from './review-selection.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { isFromSnapshot } from './review-text.ts';
import { listReviewWarnings } from './review-warnings.ts';
import type { FinishedPreview } from './use-selection-plan.ts';

const { preview, selectedRows } = defineProps<{ preview: FinishedPreview; selectedRows: readonly ReviewRow[] }>();
const emit = defineEmits<{ change: [work: ReviewableJobSpec]; refresh: [] }>();
const { t, count, translateBackend } = useText();

const reasonKey = computed(() => preview.job.failure?.reason?.key);
const needsCounterChoice = computed(() => preview.job.failure?.code === 'TooManyCounterSteps');
/** The notice about a snapshot's origin already reports its unreadable znodes. */
const warnings = computed(() =>
  listReviewWarnings(preview, preview.work.path, selectedRows).filter(
    ({ kind }) => kind !== 'lacksUnreadable' || !isFromSnapshot(preview.work),
  ),
);
const heapWarning = computed(() =>
  describeWriteHeap(preview.isCut ? preview.job.serverHeapBytes : new WriteHeapEstimate(selectedRows).peakBytes),
);
const isLockedOut = computed(() => preview.work.acl && warnings.value.some(({ kind }) => kind === 'lockout'));
/** Only a move loses a create mode for good. Most subtrees have none to lose, so this is no warning. */
const losesModes = computed(
  () => preview.work.kind === 'move' && preview.rows.some(({ review }) => review?.isModeUnknown),
);
/** Counters that are only higher than the source's are normal after any write, and need no attention. */
const showsCounters = computed(() => {
  const { work, job } = preview;
  const { behind, unknown = 0, advanced = 0, versions = 0 } = job.counters ?? {};
  return (
    work.keepCounters === true ||
    Boolean(behind?.count) ||
    advanced + versions > 0 ||
    (work.kind === 'move' && unknown > 0)
  );
});
const canKeepMoreCounters = computed(() => {
  const { work, job } = preview;
  if (work.keepCounters === true || job.counters === undefined || needsCounterChoice.value) return false;
  return splitLowerCounters(job.counters).lost.count > 0;
});

function acceptEditedFile(): void {
  const { work } = preview;
  if (work.kind === 'write' && work.from.kind === 'file')
    emit('change', { ...work, from: { ...work.from, edited: true } });
}
</script>

<template>
  <JobWarnings :warnings="warnings" :denials="preview.job.denials" />
  <NoticeBar v-if="isLockedOut" :text="t('jobReview.withoutAcls')" />
  <NoticeBar
    v-if="preview.job.failure?.code === 'NotInFile' && isFromSnapshot(preview.work)"
    :text="t('jobReview.notInSnapshot', { path: preview.work.path })"
  />
  <ErrorNote
    v-else-if="preview.job.failure"
    :failure="preview.job.failure"
    :title="t(needsCounterChoice ? 'jobReview.chooseCounters' : 'jobReview.failed')"
  >
    <template v-if="reasonKey === 'reason.editedExport'" #default>
      <Button size="small" @click="acceptEditedFile">{{ t('jobs.preview.takeEdited') }}</Button>
    </template>
    <template v-else-if="needsCounterChoice" #default>
      <Button size="small" @click="emit('change', { ...preview.work, keepCounters: true })">{{
        t('jobReview.keepAllCounters')
      }}</Button>
      <Button size="small" @click="emit('change', { ...preview.work, keepCounters: false })">{{
        t('jobReview.resetCounters')
      }}</Button>
    </template>
  </ErrorNote>
  <CreateParentButton
    v-if="reasonKey === 'reason.noParent'"
    :connection-id="preview.work.connectionId"
    :path="preview.work.path"
    @created="emit('refresh')"
  />
  <NoticeBar
    v-if="preview.isCut"
    severity="warning"
    :text="count('jobReview.cut', preview.unlistedCreates, { listed: preview.rows.length })"
  />
  <p v-if="losesModes" class="text-note">{{ t('jobReview.modeUnknown') }}</p>
  <NoticeBar v-if="heapWarning" severity="warning" :text="translateBackend(heapWarning)" />
  <HistorySpaceWarning :bytes="preview.job.undoBytes ?? 0" />
  <JobCounterNotes v-if="showsCounters" :job="preview.job" />
  <div v-if="canKeepMoreCounters">
    <Button size="small" @click="emit('change', { ...preview.work, keepCounters: true })">{{
      t('jobReview.keepAllCounters')
    }}</Button>
  </div>
</template>
