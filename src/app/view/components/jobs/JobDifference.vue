<script setup lang="ts">
/** Shows both sides of one znode of a job. They are loaded when the znode is selected. */
import { defineAsyncComponent, shallowRef, watch } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import { failureOf } from '../../stores/backend.ts';
import { useTransfersStore, type TransferNode } from '../../stores/jobs.ts';
import EmptyState from '../base/EmptyState.vue';
import ErrorNote from '../base/ErrorNote.vue';
import Waiting from '../base/Waiting.vue';

const NodeSides = defineAsyncComponent(() => import('./NodeSides.vue'));

const {
  jobId,
  path,
  labelA,
  labelB,
  swap = false,
} = defineProps<{
  jobId: string;
  path: string | null;
  labelA: string;
  labelB: string;
  /** Swaps the sides, so that the existing znode is on the left and the znode to be written is on the right. */
  swap?: boolean | undefined;
}>();
const { t } = useText();
const transfers = useTransfersStore();
const sides = shallowRef<{ path: string; a: TransferNode | null; b: TransferNode | null } | null>(null);
const failure = shallowRef<Failure | null>(null);

watch(
  () => [jobId, path] as const,
  async ([job, wanted]) => {
    failure.value = null;
    if (wanted === null) {
      sides.value = null;
      return;
    }
    try {
      const found = await transfers.difference(job, wanted);
      if (path === wanted && jobId === job) sides.value = { path: wanted, ...found };
    } catch (thrown) {
      if (path === wanted && jobId === job) failure.value = failureOf(thrown);
    }
  },
  { immediate: true },
);
</script>

<template>
  <div class="difference">
    <EmptyState v-if="path === null" compact :title="t('jobs.compare.choose')" />
    <ErrorNote v-else-if="failure" :failure="failure" :title="t('jobs.compare.readFailed')" />
    <NodeSides
      v-else-if="sides && sides.path === path"
      :path="sides.path"
      :a="swap ? sides.b : sides.a"
      :b="swap ? sides.a : sides.b"
      :label-a="labelA"
      :label-b="labelB"
    />
    <Waiting v-else />
  </div>
</template>

<style scoped>
.difference {
  min-width: 0;
  min-height: 0;
  padding: var(--s-2) var(--s-3);
}
</style>
