<script setup lang="ts">
/**
 * The review screen of a restore, an import, a copy or a move. It lists all differences between the source and the
 * target, and writes only the rows that the user selects.
 */
import { CircleCheck, CircleHelp, RefreshCw, SlidersHorizontal } from '@lucide/vue';
import { until } from '@vueuse/core';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { countUncompared } from '#core/model/job-warnings.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { formatTransferSideInFull } from '#app/jobs/view/job-display.ts';
import type { ReviewableJobSpec, TransferZnodeDetails } from '#app/jobs/contract/jobs.ts';
import JobItemDiff from '#app/jobs/view/JobItemDiff.vue';
import JobProgress from '#app/jobs/view/JobProgress.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ConnectionBadge from '#app/connections/view/ConnectionBadge.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import type { CompareRow } from '../compare-rows.ts';
import { toRevealedSetting } from '../difference-text.ts';
import DifferenceView from '../DifferenceView.vue';
import FoldedAclsLine from '../FoldedAclsLine.vue';
import { heldReviews, reviewNoticeSlot, reviewSourceSlot } from './extensions.ts';
import { listReviewColumns } from './review-columns.ts';
import { listReviewOptions } from './review-options.ts';
import { isSelectable, predictZnode } from './review-selection.ts';
import {
  findPlannedWrite,
  formatReviewTitle,
  formatSourceSideLabel,
  getReviewKind,
  isUncomparedRow,
} from './review-text.ts';
import NewAclNote from './NewAclNote.vue';
import ReviewFooter from './ReviewFooter.vue';
import ReviewStatus from './ReviewStatus.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useReviewsStore, type ReviewRequest } from '#app/jobs/view/stores/reviews.ts';
import { useReviewApply } from './use-review-apply.ts';
import { useReviewPreview } from './use-review-preview.ts';

const MIN_ROWS_FOR_FILTER = 8;

const { subject, request } = defineProps<{ subject: string; request: ReviewRequest }>();
const { t } = useText();
const jobs = useJobsStore();
const reviews = useReviewsStore();
const work = computed(() => request.work);
const state = useReviewPreview(() => work.value);
const { listing, list, sides, planning, runningJob, isLoading } = state;
const { pathFilter } = list;
const { shownRange, isFiltering, loadChecked, failure: settingsFailure } = state.deferredSettings;
const isComparing = computed(() => isLoading.value || (isFiltering.value && settingsFailure.value === null));
const applying = useReviewApply({
  ...state,
  request: () => request,
  isReady: () => state.isReady() && !heldReviews.has(subject),
  onStarted: () => reviews.close(subject),
});
const { rows: selectedRows, unlock, busy, isConfirming } = applying;
const frame = useTemplateRef<HTMLElement>('frame');
watch(work, () => (applying.failure.value = null));

const slotProps = computed(() => ({ subject, work: work.value }));
const change = (next: ReviewableJobSpec): void => reviews.update(subject, next);
/** The rows of another source or other options are not shown while the new ones load. */
const shown = computed(() => (listing.value?.work === work.value ? listing.value : null));
const uncomparedRows = computed(() => shown.value?.rows.filter(isUncomparedRow).length ?? null);
const columns = computed(() => (shown.value ? listReviewColumns(shown.value, list, planning) : []));
const foldedZnodes = computed(() => list.foldedAcls.value.filter(({ kind }) => kind === 'znode').length);
const hasOnlyAcls = computed(() => foldedZnodes.value === shown.value?.shownRows.length);
/** Whether an empty list proves that the target equals the source. */
const isFullyCompared = computed(
  () => countUncompared(shown.value?.job.warnings) === 0 && (work.value.kind === 'move' || work.value.removeExtra),
);

/** As in Compare, only the values of the rows on the screen are read. */
const readValues = computed(() => {
  const jobId = shown.value?.job.jobId;
  return jobId === undefined ? undefined : ({ path }: CompareRow) => jobs.difference(jobId, path);
});

/** A znode of which only parts are selected has its own plan, through which the diff shows the result. */
function getDiffProps(shownRow: CompareRow, listingId: string) {
  const { path } = shownRow;
  const planned = planning.byPath.value.get(path);
  const row = findPlannedWrite(shownRow, list, planning.byPath.value);
  return {
    jobId: (planned && planning.getJobId(path)) ?? listingId,
    path,
    labelA: t('jobReview.now'),
    labelB: formatSourceSideLabel(work.value, row, list.selected.value.has(path)),
    predict: (source: TransferZnodeDetails | null, target: TransferZnodeDetails | null) =>
      isSelectable(row) ? predictZnode(row, source, target) : source && { ...source, stat: null },
  };
}

let isFirstResult = true;
watch(listing, async (now) => {
  if (now === null) return;

  // A file that covers only part of the target cannot show which znodes are extra, so the engine refuses to list them.
  const isExtraRefused = now.work.kind === 'write' && now.work.removeExtra && now.job.failure?.code === 'BadOptions';
  if (isFirstResult && isExtraRefused) return change({ ...now.work, removeExtra: false });
  if (!isFirstResult || now.job.state !== 'done') return;
  isFirstResult = false;

  await until(isLoading).toBe(false);
  await nextTick();
  if (document.activeElement?.closest('input, textarea, .monaco-editor, [role=dialog]')) return;

  // Enter may confirm straight away only if nothing is overwritten.
  const onlyCreates = selectedRows.value.length > 0 && selectedRows.value.every(({ action }) => action === 'create');
  const candidates = [
    ...(onlyCreates && !unlock.value ? ['.consent input', '.apply:enabled'] : []),
    '[role=listbox]',
    '.page',
  ];
  candidates
    .map((selector) => frame.value?.querySelector<HTMLElement>(selector))
    .find(Boolean)
    ?.focus();
});

function goBack(): void {
  request.goBack?.();
  reviews.close(subject);
}
</script>

<template>
  <div
    ref="frame"
    class="review"
    @keydown.escape="$event.defaultPrevented || busy || isConfirming || reviews.close(subject)"
  >
    <ViewPage
      :label="formatReviewTitle(work, formatZnodePath)"
      :title="isComparing ? t('jobReview.comparing') : undefined"
      :waiting="isComparing"
      :failure="state.failure.value ?? settingsFailure"
      :failed="t('jobReview.failed')"
      :refresh="state.refresh"
    >
      <template #tools>
        <div class="source">
          <span class="from muted">{{ t('jobReview.from') }}</span>
          <SlotOutlet v-if="reviewSourceSlot.select(slotProps).length > 0" :of="reviewSourceSlot" :props="slotProps" />
          <template v-else>
            <ConnectionBadge
              v-if="work.from.kind === 'live' && work.from.connectionId !== work.connectionId"
              :connection-id="work.from.connectionId"
            />
            <span class="mono truncate selectable">{{ formatZnodePath(formatTransferSideInFull(work.from)) }}</span>
          </template>
        </div>
        <FilterField
          v-if="pathFilter || list.rows.value.length >= MIN_ROWS_FOR_FILTER"
          v-model="pathFilter"
          :label="t('compare.pathFilter')"
        />
        <IconButton :icon="RefreshCw" :label="t('common.refresh')" :disabled="busy" @click="state.refresh" />
        <DropdownMenu :items="listReviewOptions(work, change)" align="end">
          <IconButton :icon="SlidersHorizontal" :label="t('jobReview.options.label')" :disabled="busy" />
        </DropdownMenu>
      </template>
      <template #about>
        <ReviewStatus v-if="shown?.job.state === 'done' && !isLoading" :preview="shown" :folded-znodes="foldedZnodes" />
      </template>
      <div class="origin stack">
        <SlotOutlet :of="reviewNoticeSlot" :props="{ ...slotProps, uncomparedRows }" />
      </div>
      <FoldedAclsLine v-if="shown" :list="list" />
      <DifferenceView
        class="fills"
        table-id="review"
        :list="list"
        :hides-rows="!shown"
        :sides="sides"
        :notes="columns"
        :read-values="readValues"
        :load-checked="loadChecked"
        :is-locked="busy"
        @checked="applying.failure.value = null"
        @shown="shownRange = $event"
      >
        <template #diff="{ row }">
          <NewAclNote
            v-if="work.kind === 'write' && !work.plan && getReviewKind(work) !== 'putBack'"
            :planned="row.item"
            :model-value="work.newAcls"
            :disabled="busy"
            @update:model-value="change({ ...work, newAcls: $event })"
          />
          <JobItemDiff
            v-if="shown"
            v-bind="getDiffProps(row, shown.job.jobId)"
            :setting="toRevealedSetting(row, sides)"
          />
        </template>
        <template #empty>
          <JobProgress v-if="runningJob && !shown" :job="runningJob" />
          <template v-else-if="isFiltering"><LoadingIndicator v-if="isComparing" /></template>
          <EmptyState
            v-else-if="shown?.shownRows.length"
            compact
            :title="t(hasOnlyAcls ? 'compare.acls.only' : 'common.noMatch')"
          />
          <EmptyState
            v-else-if="shown?.job.state === 'done'"
            :icon="isFullyCompared ? CircleCheck : CircleHelp"
            :title="t(isFullyCompared ? 'jobReview.none' : 'compare.inconclusive')"
          />
        </template>
        <template #footer>
          <ReviewFooter
            :kind="getReviewKind(work)"
            :preview="shown && state.preview.value"
            :root="work.path"
            :list="list"
            :planning="planning"
            :applying="applying"
            opens-plans
            @change="change"
            @refresh="state.refresh"
          >
            <template #buttons>
              <Button v-if="request.goBack" :disabled="busy" @click="goBack">{{ t('jobReview.back') }}</Button>
              <Button :disabled="busy" @click="reviews.close(subject)">{{ t('common.cancel') }}</Button>
            </template>
          </ReviewFooter>
        </template>
      </DifferenceView>
    </ViewPage>
  </div>
</template>

<style scoped>
.review {
  height: 100%;
}

.review :deep(.page) {
  display: flex;
  flex-direction: column;
  padding-bottom: 0;
}

.review :deep(.page > *) {
  flex: none;
  max-width: none;
}

.review :deep(.page > header) {
  margin-bottom: var(--s-2);
}

.review :deep(.page > header h2) {
  overflow-wrap: anywhere;
}

.source {
  display: flex;
  flex: 1 1 auto;
  align-items: center;
  gap: var(--s-2);

  /* A long name is truncated, instead of moving the buttons onto a second line. */
  width: 180px;
}

.from {
  flex: none;
}

.origin:has(> *) {
  margin-bottom: var(--s-3);
}

.review :deep(.page > .fills) {
  flex: 1 0 200px;
}
</style>
