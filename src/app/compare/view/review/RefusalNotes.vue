<script setup lang="ts">
/** Says why a selection was not written, and offers to write it anyway if only the data of its target has changed. */
import { computed } from 'vue';
import { jobMessages } from '#core/messages/jobs.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ReviewApply } from './use-review-apply.ts';
import type { SelectionPlan } from './use-selection-plan.ts';

const MAX_NAMED = 3;

const { applying, planning, root } = defineProps<{
  applying: ReviewApply;
  planning: SelectionPlan;
  /** The absolute path of the target. */
  root: string;
}>();
const emit = defineEmits<{ refresh: [] }>();
const { t, count } = useText();
const { failure, busyPaths, canWriteAnyway, unlock, busy } = applying;
const { outdated } = planning;

function formatNames(paths: readonly string[]): string {
  const named = paths.slice(0, MAX_NAMED).map((path) => toAbsolutePath(root, path));
  return formatPathsInText(formatWarningPaths({ count: paths.length, paths: named }));
}

/** Nothing can be written anyway while another row must be compared again. */
const offeredPaths = computed(() => (outdated.value.length > 0 ? [] : busyPaths.value));
/** Whether the failure says nothing but that one of these znodes has changed. */
const isExplained = computed(() =>
  offeredPaths.value.some(
    (path) =>
      jobMessages.changedAfterPreview({ path: toAbsolutePath(root, path) }).text === failure.value?.messageKeyed?.text,
  ),
);
const text = computed(() =>
  count(isExplained.value ? 'jobReview.busy.refused' : 'jobReview.busy.changed', offeredPaths.value.length, {
    names: formatNames(offeredPaths.value),
  }),
);
const label = computed(() => unlock.value?.extendLabel(t('jobReview.busy.write')) ?? t('jobReview.busy.write'));

function compareAgain(): void {
  failure.value = null;
  emit('refresh');
}
</script>

<template>
  <ErrorNote v-if="failure && !isExplained" :failure="failure">
    <template v-if="outdated.length > 0" #default>
      <Button size="small" :disabled="busy" @click="compareAgain">{{ t('jobReview.compareAgain') }}</Button>
    </template>
  </ErrorNote>
  <NoticeBar
    v-else-if="outdated.length > 0"
    severity="warning"
    :text="count('jobReview.outdated', outdated.length, { names: formatNames(outdated) })"
  >
    <Button size="small" @click="compareAgain">{{ t('jobReview.compareAgain') }}</Button>
  </NoticeBar>
  <NoticeBar v-if="offeredPaths.length > 0" severity="warning" :text="text">
    <Button v-if="planning.busyPaths.value.length > 0" size="small" :disabled="busy" @click="compareAgain">{{
      t('jobReview.compareAgain')
    }}</Button>
    <Button :key="String(!unlock)" size="small" :disabled="!canWriteAnyway || busy" @click="applying.writeAnyway()">{{
      label
    }}</Button>
  </NoticeBar>
</template>
