<script setup lang="ts">
/** Names the marked settings among the rows, and says why the checked rows cannot be written as they are shown. */
import { computed } from 'vue';
import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { ANY_KEY } from '#core/model/ignored-fields.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useZnodeJobResultFormatter } from '#app/jobs/view/use-znode-job-result-formatter.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { DifferenceRows } from '../use-difference-rows.ts';
import { isSelectable } from './review-selection.ts';
import type { FinishedPreview, SelectionPlan } from './use-selection-plan.ts';

const MAX_NAMED = 3;

const { list, planning, preview, root } = defineProps<{
  list: DifferenceRows;
  planning: SelectionPlan;
  preview: FinishedPreview | null;
  root: string;
}>();
const { t, count } = useText();
const describeResult = useZnodeJobResultFormatter();

const formatPath = (path: string): string => formatZnodePath(toAbsolutePath(root, path));
const shorten = (names: readonly string[]): string =>
  [...names.slice(0, MAX_NAMED), ...(names.length > MAX_NAMED ? ['…'] : [])].join(t('common.list'));

function nameSetting(path: string, key: string): string {
  if (key === ANY_KEY) return formatPath(path);
  return t('jobReview.marked.setting', { key: escapeValueForDisplay(key), znode: formatPath(path) });
}

const markedNotes = computed(() => {
  const groups = { changes: new Set<string>(), mayChange: new Set<string>(), kept: new Set<string>() };
  for (const [id, { path, changes }] of list.marked.value)
    for (const { key, isUncertain } of changes) {
      const ifChecked = isUncertain ? groups.mayChange : groups.changes;
      (list.checked.value.has(id) ? ifChecked : groups.kept).add(nameSetting(path, key));
    }

  return (['changes', 'mayChange', 'kept'] as const)
    .filter((kind) => groups[kind].size > 0)
    .map((kind) => ({
      kind,
      text: count(`jobReview.marked.${kind}`, groups[kind].size, { names: shorten([...groups[kind]]) }),
    }));
});

const skipped = computed(() =>
  (preview?.rows ?? [])
    .filter((row) => !isSelectable(row) && row.action !== 'same' && list.selected.value.has(row.path))
    .map((row) => t('jobReview.effects.withNotes', { text: formatPath(row.path), notes: describeResult(row) })),
);
/** If the plan is the whole preview, the other notes explain its failure. */
const failure = computed(() => {
  const plan = planning.plan.value;
  return planning.failure.value ?? (plan === preview ? null : plan?.job.failure);
});
</script>

<template>
  <ErrorNote v-if="failure" :failure="failure" :title="t('jobReview.failed')">
    <Button size="small" @click="planning.refresh">{{ t('common.retry') }}</Button>
  </ErrorNote>
  <NoticeBar v-if="planning.plan.value?.isRevised" severity="warning" :text="t('jobReview.revised')" />
  <NoticeBar
    v-for="{ kind, text } in markedNotes"
    :key="kind"
    :severity="kind === 'kept' ? undefined : 'warning'"
    :text="text"
  />
  <NoticeBar
    v-if="skipped.length > 0"
    severity="warning"
    :text="count('jobReview.unwritable', skipped.length, { names: shorten(skipped) })"
  />
</template>
