<script setup lang="ts">
/**
 * The review screen of a restore, an import, a copy or a move. It lists all differences between the source and the
 * target, and writes only the rows that the user selects.
 */
import { CircleCheck, CircleHelp, RefreshCw, SlidersHorizontal } from '@lucide/vue';
import { until } from '@vueuse/core';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { countUncompared } from '#core/model/job-warnings.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import AllowWritesButton from '#app/connections/view/AllowWritesButton.vue';
import { formatTransferSide } from '#app/jobs/view/job-display.ts';
import type { ReviewableJobSpec, TransferZnodeDetails } from '#app/jobs/contract/jobs.ts';
import JobItemDiff from '#app/jobs/view/JobItemDiff.vue';
import JobProgress from '#app/jobs/view/JobProgress.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import ConnectionBadge from '#app/connections/view/ConnectionBadge.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import ListWithDiff from '#app/shared/view/components/patterns/ListWithDiff.vue';
import { getVirtualTablePx } from '#app/shared/view/components/patterns/table-rows.ts';
import { reviewNoticeSlot, reviewSourceSlot } from './extensions.ts';
import { listReviewOptions } from './review-options.ts';
import { isSelectable, predictZnode } from './review-selection.ts';
import {
  formatApplyLabel,
  formatReviewTitle,
  formatSourceSideLabel,
  getReviewKind,
  isUncomparedRow,
} from './review-text.ts';
import ReviewNotes from './ReviewNotes.vue';
import ReviewStatus from './ReviewStatus.vue';
import ReviewTable from './ReviewTable.vue';
import { useReviewsStore, type ReviewRequest } from '#app/jobs/view/stores/reviews.ts';
import { useReviewApply } from './use-review-apply.ts';
import { useReviewPreview } from './use-review-preview.ts';
import TypedConfirmation from '#app/shared/view/components/base/TypedConfirmation.vue';

const { subject, request } = defineProps<{ subject: string; request: ReviewRequest }>();
const { t } = useText();
const reviews = useReviewsStore();
const work = computed(() => request.work);
const state = useReviewPreview(() => work.value);
const { preview, runningJob, isLoading, selected } = state;
const applying = useReviewApply(subject, () => request, state);
const { rows: selectedRows, typedName, confirmation, readOnlySide, counts, busy, deletion, isConfirming } = applying;
const frame = useTemplateRef<HTMLElement>('frame');
const active = ref<number>(0);

const kind = computed(() => getReviewKind(work.value));
const { unlock } = applying;
const applyLabel = computed(() => {
  const label = formatApplyLabel(kind.value, counts.value);
  return unlock.value?.extendLabel(label) ?? label;
});
const slotProps = computed(() => ({ subject, work: work.value }));
const change = (next: ReviewableJobSpec): void => reviews.update(subject, next);
/** The rows of another source or other options are not shown while the new ones load. */
const shown = computed(() => (preview.value?.work === work.value ? preview.value : null));
const uncomparedRows = computed(() => shown.value?.rows.filter(isUncomparedRow).length ?? null);
const activeRow = computed(() => shown.value?.shownRows[active.value]);
/** Whether an empty list proves that the target equals the source. */
const isFullyCompared = computed(
  () => countUncompared(shown.value?.job.warnings) === 0 && (work.value.kind === 'move' || work.value.removeExtra),
);

const massDeletionText = computed(() => {
  const lost = selectedRows.value.filter(({ warnings }) => warnings?.includes('notUndoable')).length;
  return [
    t('jobReview.massDeletion.text', { ...deletion.value, path: work.value.path }),
    ...(lost > 0 ? [t('jobReview.massDeletion.notUndoable', { lost })] : []),
  ].join(' ');
});

function predict(source: TransferZnodeDetails | null, target: TransferZnodeDetails | null) {
  const row = activeRow.value;
  return row !== undefined && isSelectable(row)
    ? predictZnode(row, source, target)
    : source && { ...source, stat: null };
}

let isFirstResult = true;
watch(preview, async (now) => {
  if (now === null) return;
  active.value = Math.max(0, Math.min(active.value, now.shownRows.length - 1));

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
      :title="isLoading ? t('jobReview.comparing') : undefined"
      :waiting="isLoading"
      :failure="state.failure.value"
      :failed="t('jobReview.failed')"
      :refresh="state.refresh"
    >
      <template #tools>
        <div class="source">
          <span class="muted">{{ t('jobReview.from') }}</span>
          <SlotOutlet v-if="reviewSourceSlot.select(slotProps).length > 0" :of="reviewSourceSlot" :props="slotProps" />
          <template v-else>
            <ConnectionBadge
              v-if="work.from.kind === 'live' && work.from.connectionId !== work.connectionId"
              :connection-id="work.from.connectionId"
            />
            <span class="mono truncate selectable">{{ formatZnodePath(formatTransferSide(work.from)) }}</span>
          </template>
        </div>
        <IconButton :icon="RefreshCw" :label="t('common.refresh')" :disabled="busy" @click="state.refresh" />
        <DropdownMenu :items="listReviewOptions(work, change)" align="end">
          <IconButton :icon="SlidersHorizontal" :label="t('jobReview.options.label')" :disabled="busy" />
        </DropdownMenu>
        <Button v-if="request.goBack" :disabled="busy" @click="goBack">{{ t('jobReview.back') }}</Button>
        <Button :disabled="busy" @click="reviews.close(subject)">{{ t('common.cancel') }}</Button>
        <AllowWritesButton v-if="readOnlySide" :connection-id="readOnlySide.connectionId" />
        <Button
          :key="String(!unlock)"
          class="apply"
          :variant="confirmation || counts.deletions > 0 ? 'danger' : 'primary'"
          :disabled="!applying.canApply.value"
          :busy="busy"
          @click="applying.apply()"
          >{{ applyLabel }}</Button
        >
      </template>
      <template #about>
        <ReviewStatus
          v-if="shown?.job.state === 'done' && !isLoading"
          :preview="shown"
          :selected-rows="selectedRows"
          :obstacle="applying.obstacle.value"
        />
      </template>
      <div class="notes stack">
        <SlotOutlet :of="reviewNoticeSlot" :props="{ ...slotProps, uncomparedRows }" />
        <ErrorNote v-if="applying.failure.value" :failure="applying.failure.value" />
        <JobProgress v-if="runningJob && !shown" :job="runningJob" />
        <ReviewNotes
          v-if="shown"
          :preview="shown"
          :selected-rows="selectedRows"
          @change="change"
          @refresh="state.refresh"
        />
        <NoticeBar v-if="shown && unlock" :text="unlock.note" />
        <NoticeBar v-if="shown && applying.isPartialMove.value" severity="warning" :text="t('jobReview.partialMove')" />
        <TypedConfirmation
          v-if="confirmation && shown?.job.state === 'done' && (shown.shownRows.length > 0 || applying.hasWork.value)"
          v-model="typedName"
          class="consent"
          :of="confirmation"
          @keydown.enter.prevent="unlock || applying.apply()"
        />
      </div>
      <ListWithDiff
        v-if="shown && activeRow"
        class="fills differences"
        :list-px="getVirtualTablePx(shown.shownRows.length)"
      >
        <template #list>
          <ReviewTable
            v-model:active="active"
            :preview="shown"
            :selected="selected"
            @check="(rows, isChecked) => busy || state.select(rows, isChecked)"
          />
        </template>
        <template #diff>
          <JobItemDiff
            class="diff"
            :predict="predict"
            :job-id="shown.job.jobId"
            :path="activeRow.path"
            :label-a="t('jobReview.now')"
            :label-b="formatSourceSideLabel(work, activeRow, selected.has(activeRow.path))"
          />
        </template>
      </ListWithDiff>
      <EmptyState
        v-else-if="shown?.job.state === 'done'"
        class="fills"
        :icon="isFullyCompared ? CircleCheck : CircleHelp"
        :title="t(isFullyCompared ? 'jobReview.none' : 'compare.inconclusive')"
      />
    </ViewPage>
    <ConfirmDialog
      v-model:open="isConfirming"
      :title="t('jobReview.massDeletion.title')"
      :text="massDeletionText"
      :confirm="applyLabel"
      @confirm="applying.apply(true)"
    />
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

.notes:has(> *) {
  margin-bottom: var(--s-3);
}

.consent :deep(input) {
  max-width: 320px;
}

.diff {
  height: 100%;
  overflow: auto;
}

.review :deep(.page > .fills) {
  flex: 1 0 200px;
  height: auto;
}

.differences {
  min-height: 320px;
  margin-inline: calc(-1 * var(--s-6));
}
</style>
