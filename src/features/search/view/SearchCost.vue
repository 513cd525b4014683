<script setup lang="ts">
/** Shows the expected size and duration of a search before it starts. */
import { computed, ref, watch } from 'vue';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { failureOf } from '../../../app/view/stores/backend.ts';
import { GENTLE_RATE, type Walk } from './walk.ts';

const ASK_AFTER_MS = 400;

const { walk, root, values, live } = defineProps<{ walk: Walk; root: string; values: boolean; live: boolean }>();
const { t, count } = useText();
const { span, number } = useFormat();
const nodes = ref<number | 'counting' | 'unknown' | 'missing'>('counting');

watch(
  () => root,
  (path, before, onCleanup) => {
    nodes.value = 'counting';
    const ask = async (): Promise<void> => {
      const answer = await walk
        .costOf(path)
        .catch((thrown: unknown) => (failureOf(thrown).code === 'NoNode' ? ('missing' as const) : null));
      if (path === root) nodes.value = answer ?? 'unknown';
    };
    const timer = setTimeout(() => void ask(), before === undefined ? 0 : ASK_AFTER_MS);
    onCleanup(() => clearTimeout(timer));
  },
  { immediate: true },
);

const parts = computed(() => {
  const amount = nodes.value;
  const many =
    typeof amount === 'number'
      ? count('search.cost.nodes', amount, { path: root })
      : t(`search.cost.${amount}`, { path: root });
  if (!live || amount === 'missing') return [many];
  const rate = number(GENTLE_RATE);
  const { pace } = walk.state;
  const time =
    pace === 'gentle' && typeof amount === 'number'
      ? t('search.cost.time', { time: span((amount * 1_000) / GENTLE_RATE), rate })
      : t(`search.walk.${pace}Text`, { rate });
  return [many, t(values ? 'search.cost.values' : 'search.cost.names'), time];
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
