<script setup lang="ts">
/** Shows the current data and ACL of one differing znode on both sides. */
import { watch } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useJobsStore, type TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import { resolveSidePath, type ComparisonSide } from './compare-sides.ts';
import type { ZnodePair } from './difference-summary.ts';
import DifferenceValues from './DifferenceValues.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';

const { jobId, item } = defineProps<{
  jobId: string;
  item: TransferZnodeResult;
  sides: readonly [ComparisonSide, ComparisonSide];
  /** The sides to which the whole znode can be copied from here. */
  copyTargets: readonly ComparisonSide[];
}>();
const emit = defineEmits<{ open: [side: ComparisonSide]; copy: [side: ComparisonSide] }>();
const { t } = useText();
const jobs = useJobsStore();
const { result, failure, load } = useRequest<{ path: string; pair: ZnodePair }>();

watch(
  [() => jobId, () => item.path],
  ([, path]) => load(async () => ({ path, pair: await jobs.difference(jobId, path) })),
  { immediate: true },
);
</script>

<template>
  <section class="difference-pane" tabindex="0" :aria-label="t('compare.difference')">
    <h3 class="mono truncate selectable">
      {{ formatZnodePath(sides[0].badgeId || !item.path ? resolveSidePath(sides[0], item.path) : item.path) }}
    </h3>
    <ErrorNote v-if="failure" class="state" :failure="failure" :title="t('jobs.compare.readFailed')" />
    <DifferenceValues
      v-else-if="result?.path === item.path"
      :key="item.path"
      :pair="result.pair"
      :item="item"
      :sides="sides"
      :copy-targets="copyTargets"
      @open="emit('open', $event)"
      @copy="emit('copy', $event)"
    />
    <LoadingIndicator v-else class="grow" />
  </section>
</template>

<style scoped>
.difference-pane {
  display: flex;
  flex-direction: column;
  height: 100%;
  overflow: auto;
  outline-offset: -2px;
}

h3 {
  flex: none;
  padding: 0 var(--s-3);
  font-size: var(--text-sm);
  font-weight: var(--weight-medium);
  line-height: var(--row-roomy);
}

/* In a narrow view, the notes below the diff wrap. They must not take the room of its first lines. */
@container page (max-width: 680px) {
  .difference-pane > :deep(.lines) {
    min-height: 60px;
  }
}

.state {
  margin: var(--s-2);
}
</style>
