<script setup lang="ts">
/** Shows the expected size and duration of a search before it starts. */
import { computed, watch } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { THROTTLED_SCAN_NODES_PER_SECOND, type ScanController } from './scan-controller.ts';

const { walk, root, values, live } = defineProps<{
  walk: ScanController;
  root: string;
  values: boolean;
  live: boolean;
}>();
const { t, count } = useText();
const { span, number } = useFormat();
const { result, failure, load, loadDebounced } = useRequest<number | 'unknown'>();
const countNodes = async (): Promise<number | 'unknown'> => (await walk.countNodes(root)) ?? 'unknown';
void load(countNodes);
watch(
  () => root,
  () => loadDebounced(countNodes),
);

const nodeCount = computed(() => {
  if (failure.value === null) return result.value ?? 'counting';
  return failure.value.code === 'NoNode' ? 'missing' : 'unknown';
});
const parts = computed(() => {
  const amount = nodeCount.value;
  const countText =
    typeof amount === 'number'
      ? count('search.cost.nodes', amount, { path: root })
      : t(`search.cost.${amount}`, { path: root });
  if (!live || amount === 'missing') return [countText];
  const rate = number(THROTTLED_SCAN_NODES_PER_SECOND);
  const { pace } = walk.state;
  const time =
    pace === 'gentle' && typeof amount === 'number'
      ? t('search.cost.time', { time: span(walk.estimateThrottledMs(amount)), rate })
      : t(`search.walk.${pace}Text`, { rate });
  return [countText, t(values ? 'search.cost.values' : 'search.cost.names'), time];
});
</script>

<template>
  <p class="cost numeric" role="status">{{ parts.join(' · ') }}</p>
</template>

<style scoped>
.cost {
  margin-top: var(--s-2);
  color: var(--text-muted);
}
</style>
