<script setup lang="ts">
/**
 * The layout of every review of edits: the problems, the number of changes with their navigation, the changes and the
 * notes. Only the changes scroll. Keep editing and the button that writes always end the footer. Other attributes go to
 * `FormDialog`.
 */
import { ArrowDown, ArrowUp } from '@lucide/vue';
import { computed } from 'vue';
import type { Failure } from '#app/shared/contract/shapes.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { provideChangeNavigation } from '#app/values/view/change-navigation.ts';
import type { ReviewProblem } from './review-problem.ts';

const { problems = [], failureTitle = undefined } = defineProps<{
  title: string;
  problems?: readonly ReviewProblem[];
  failureTitle?: string | ((failure: Failure) => string) | undefined;
}>();
const { t, count } = useText();
const { total, isPartial, current, step } = provideChangeNavigation();
const sortedProblems = computed(() =>
  ['error', 'warning', 'info'].flatMap((level) => problems.filter(({ severity }) => severity === level)),
);
const position = computed(() => {
  if (current.value === null) return count(isPartial.value ? 'review.atLeastChanges' : 'review.changes', total.value);
  return count('review.position', total.value, { at: current.value + 1, more: isPartial.value ? '+' : '' });
});
</script>

<template>
  <FormDialog :width="960" :title="title" :cancel="t('review.back')" :failure-title="failureTitle">
    <div class="review-layout stack">
      <div class="problems stack gap-1">
        <NoticeBar v-for="{ severity, text, show } in sortedProblems" :key="text" :severity="severity" :text="text">
          <template v-if="show" #default>
            <Button size="small" @click="show">{{ t('edits.show') }}</Button>
          </template>
        </NoticeBar>
        <slot name="problems" />
      </div>
      <div class="navigation hstack">
        <strong class="text-strong numeric" aria-live="polite">{{ total > 0 ? position : '' }}</strong>
        <slot name="tools" />
        <span class="hstack gap-1 push-end">
          <IconButton :icon="ArrowUp" :label="t('review.previous')" :disabled="total === 0" @click="step(-1)" />
          <IconButton :icon="ArrowDown" :label="t('review.next')" :disabled="total === 0" @click="step(1)" />
        </span>
      </div>
      <div class="changes"><slot /></div>
      <div class="notes"><slot name="notes" /></div>
    </div>
    <template v-if="$slots['aside']" #aside><slot name="aside" /></template>
    <template #buttons="controls"><slot name="buttons" v-bind="controls" /></template>
  </FormDialog>
</template>

<style scoped>
:global(.dialog > .body:has(.review-layout)) {
  display: flex;
  flex-direction: column;
}

:global(.dialog form:has(> .review-layout)),
.review-layout {
  min-height: 0;
}

.problems,
.navigation,
.notes {
  flex: none;
}

.problems {
  max-height: 30vh;
  overflow: auto;
}

:is(.problems, .notes):not(:has(*)) {
  display: none;
}

:is(.problems, .notes) :deep(.note-bar) {
  border: 0;
  border-radius: var(--radius-m);
}

.changes {
  display: flex;
  flex-direction: column;
  min-height: 48px;
  overflow: auto;
}
</style>
