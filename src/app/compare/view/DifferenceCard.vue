<script setup lang="ts">
/** One difference, which expands to the current data and ACL of both sides. The values are read when it expands. */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { ref, watch } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useJobsStore, type TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import { resolveSidePath, type ComparisonSide } from './compare-sides.ts';
import type { ZnodePair } from './difference-summary.ts';
import { describeDifference } from './difference-text.ts';
import DifferenceValues from './DifferenceValues.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';

const { jobId, item, startsExpanded } = defineProps<{
  jobId: string;
  item: TransferZnodeResult;
  sides: readonly [ComparisonSide, ComparisonSide];
  startsExpanded: boolean;
}>();
const emit = defineEmits<{ open: [side: ComparisonSide] }>();
const { t } = useText();
const jobs = useJobsStore();
const isExpanded = ref<boolean>(startsExpanded);
const { result: pair, failure, load } = useRequest<ZnodePair>();
watch([isExpanded, () => jobId], () => isExpanded.value && load(() => jobs.difference(jobId, item.path)), {
  immediate: true,
});
</script>

<template>
  <div class="card">
    <button type="button" class="heading" :aria-expanded="isExpanded" @click="isExpanded = !isExpanded">
      <component :is="isExpanded ? ChevronDown : ChevronRight" :size="14" aria-hidden="true" />
      <span class="grow mono truncate">{{
        formatZnodePath(sides[0].badgeId || !item.path ? resolveSidePath(sides[0], item.path) : item.path)
      }}</span>
      <span class="kind truncate">{{ describeDifference(item, sides) }}</span>
    </button>
    <template v-if="isExpanded">
      <ErrorNote v-if="failure" class="state" :failure="failure" :title="t('jobs.compare.readFailed')" />
      <DifferenceValues v-else-if="pair" :pair="pair" :item="item" :sides="sides" @open="emit('open', $event)" />
      <LoadingIndicator v-else class="loading" />
    </template>
  </div>
</template>

<style scoped>
.card {
  margin-top: var(--s-2);
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.heading {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  width: 100%;
  height: var(--row-list);
  padding: 0 var(--s-3) 0 var(--s-2);
  text-align: start;
  outline-offset: -2px;
}

.kind {
  max-width: 40%;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.state {
  margin: var(--s-2);
}

.card > .loading {
  height: 62px;
}
</style>
