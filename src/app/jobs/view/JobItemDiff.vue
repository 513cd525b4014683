<script setup lang="ts">
/** Shows a side-by-side diff of one znode of a job. Both versions are loaded when the znode is selected. */
import { defineAsyncComponent, shallowRef, watch } from 'vue';
import type { Failure } from '../../shared/contract/shapes.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { toUiFailure } from '../../shared/view/stores/backend.ts';
import { useJobsStore, type TransferZnodeDetails } from './stores/jobs.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';

const NodeDiff = defineAsyncComponent(() => import('./NodeDiff.vue'));

const { jobId, path, labelA, labelB, predict } = defineProps<{
  jobId: string;
  path: string | null;
  labelA: string;
  labelB: string;
  /** Returns the right side of the diff, given the source and the target. The left side is the target. */
  predict?:
    ((a: TransferZnodeDetails | null, b: TransferZnodeDetails | null) => TransferZnodeDetails | null) | undefined;
}>();
const { t } = useText();
const jobs = useJobsStore();
const sides = shallowRef<{ path: string; a: TransferZnodeDetails | null; b: TransferZnodeDetails | null } | null>(null);
const failure = shallowRef<Failure | null>(null);

watch(
  () => [jobId, path] as const,
  async ([requestedJobId, requestedPath]) => {
    failure.value = null;
    if (requestedPath === null) {
      sides.value = null;
      return;
    }
    try {
      const difference = await jobs.difference(requestedJobId, requestedPath);
      if (path === requestedPath && jobId === requestedJobId) sides.value = { path: requestedPath, ...difference };
    } catch (thrown) {
      if (path === requestedPath && jobId === requestedJobId) failure.value = toUiFailure(thrown);
    }
  },
  { immediate: true },
);
</script>

<template>
  <div class="difference">
    <EmptyState v-if="path === null" compact :title="t('jobs.compare.choose')" />
    <ErrorNote v-else-if="failure" :failure="failure" :title="t('jobs.compare.readFailed')" />
    <NodeDiff
      v-else-if="sides && sides.path === path"
      :path="sides.path"
      :a="sides.b"
      :b="predict?.(sides.a, sides.b) ?? null"
      :source-acl="predict && sides.a?.acl"
      :label-a="labelA"
      :label-b="labelB"
    />
    <LoadingIndicator v-else />
  </div>
</template>

<style scoped>
.difference {
  min-width: 0;
  min-height: 0;
  padding: var(--s-2) var(--s-3);
}
</style>
