<script setup lang="ts">
/** The footer below differences: the hazards of the checked rows, the confirmation, and the button that writes them. */
import { computed } from 'vue';
import AllowWritesButton from '#app/connections/view/AllowWritesButton.vue';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import TypedConfirmation from '#app/shared/view/components/base/TypedConfirmation.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import { formatApplyLabel, isUndoable, type ReviewKind } from './review-text.ts';
import PlanMenu from './PlanMenu.vue';
import RefusalNotes from './RefusalNotes.vue';
import ReviewNotes from './ReviewNotes.vue';
import SelectionNotes from './SelectionNotes.vue';
import type { ReviewApply } from './use-review-apply.ts';
import type { FinishedPreview, SelectionPlan } from './use-selection-plan.ts';

const { kind, preview, list, applying } = defineProps<{
  kind: ReviewKind;
  preview: FinishedPreview | null;
  /** The absolute path of the target. */
  root: string;
  list: DifferenceRows;
  planning: SelectionPlan;
  applying: ReviewApply;
  opensPlans?: boolean;
}>();
const emit = defineEmits<{ change: [work: ReviewableJobSpec]; refresh: [] }>();
const { t, count } = useText();
const { rows, typedName, confirmation, readOnlySide, unlock, counts, busy, deletion, isConfirming } = applying;
const { savedPlan, isPartialPlan, failure } = applying;

const label = computed(() => {
  const hidden = list.hiddenCount.value;
  const plain = formatApplyLabel(kind, counts.value);
  const text = hidden > 0 ? count('jobReview.apply.withHidden', hidden, { label: plain }) : plain;
  return unlock.value?.extendLabel(text) ?? text;
});
const needsName = computed(() => preview?.job.state === 'done' && (preview.rows.length > 0 || applying.hasWork.value));
const massDeletionText = computed(() => {
  const lost = rows.value.filter(({ warnings }) => warnings?.includes('notUndoable')).length;
  return [
    t('jobReview.massDeletion.text', { ...deletion.value, path: preview?.work.path ?? '' }),
    ...(lost > 0 ? [t('jobReview.massDeletion.notUndoable', { lost })] : []),
  ].join(' ');
});
</script>

<template>
  <div class="review-footer">
    <div class="notes stack gap-1" role="group" :aria-label="t('jobReview.notes')">
      <ReviewNotes
        v-if="preview"
        :preview="preview"
        :selected-rows="rows"
        @change="emit('change', $event)"
        @refresh="emit('refresh')"
      />
      <SelectionNotes :list="list" :planning="planning" :preview="preview" :root="root" />
      <template v-if="preview">
        <NoticeBar
          v-if="savedPlan && preview.job.state === 'done'"
          :severity="isPartialPlan ? 'warning' : 'info'"
          :text="t(isPartialPlan ? 'jobReview.plan.partial' : 'jobReview.plan.matches', { name: savedPlan.name })"
        />
        <NoticeBar v-if="unlock" :text="unlock.note" />
        <NoticeBar v-if="applying.isPartialMove.value" severity="warning" :text="t('jobReview.partialMove')" />
      </template>
      <RefusalNotes :applying="applying" :planning="planning" :root="root" @refresh="emit('refresh')" />
    </div>
    <TypedConfirmation
      v-if="confirmation && needsName"
      v-model="typedName"
      class="consent"
      :of="confirmation"
      @keydown.enter.prevent="unlock || applying.apply()"
    />
    <div class="bar hstack wrap">
      <slot name="start" />
      <p class="outlook text-note" role="status">
        <template v-if="planning.isPlanning.value"><Spinner />{{ t('jobReview.planning') }}</template>
        <template v-else-if="preview && rows.length > 0">
          <span>{{ t(`jobReview.atomicity.${applying.obstacle.value ?? 'atomic'}`) }}</span>
          <span aria-hidden="true">·</span>
          <span v-if="isUndoable(preview.job, rows)">{{ t('jobReview.undoable') }}</span>
          <span v-else class="text-warning">{{ t('jobReview.partlyUndoable') }}</span>
        </template>
        <slot v-else name="hint" />
      </p>
      <div class="hstack wrap push-end">
        <PlanMenu
          v-if="kind !== 'move'"
          :preview="preview"
          :applying="applying"
          :can-open="opensPlans"
          @finished="failure = $event"
          @change="emit('change', $event)"
        />
        <slot name="buttons" />
        <AllowWritesButton v-if="readOnlySide" :connection-id="readOnlySide.connectionId" />
        <Button
          :key="String(!unlock)"
          class="apply"
          :variant="confirmation || counts.deletions > 0 ? 'danger' : 'primary'"
          :disabled="!applying.canApply.value"
          :busy="busy"
          @click="applying.apply()"
          >{{ label }}</Button
        >
      </div>
    </div>
    <ConfirmDialog
      v-model:open="isConfirming"
      :title="t('jobReview.massDeletion.title')"
      :text="massDeletionText"
      :confirm="label"
      @confirm="applying.confirm()"
    />
  </div>
</template>

<style scoped>
.review-footer {
  display: flex;
  flex-direction: column;
  border-top: 1px solid var(--line);
  background: var(--bg-sunken);
}

/* The notes never scroll, and precede the buttons, so that no button is in view without the hazards that it accepts. */
.notes {
  padding: 6px var(--s-6) 0;
}

.notes:not(:has(> *)) {
  display: none;
}

.review-footer > .consent {
  display: flex;
  flex-flow: row wrap;
  align-items: center;
  justify-content: flex-end;
  gap: 2px var(--s-2);
  padding: 6px var(--s-6) 0;
}

.consent :deep(input) {
  width: 180px;
}

.bar {
  padding: 6px var(--s-6);
}

.outlook {
  display: flex;
  flex: 1 1 120px;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 6px;
}
</style>
