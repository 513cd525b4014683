<script setup lang="ts">
/** Shows the start-up of a local ensemble as a checklist of steps. */
import { Circle, CircleCheck } from '@lucide/vue';
import { computed } from 'vue';
import type { LocalEnsembleStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';

const { ensemble } = defineProps<{ ensemble: LocalEnsembleStatus }>();
const { t, count } = useText();

const steps = computed(() => {
  const writes = ensemble.phase === 'sample' || ensemble.state === 'running';
  return [
    ...ensemble.servers.map(({ id, state }) => ({
      text: t('start.steps.server', { id }),
      begun: true,
      done: state === 'running',
    })),
    { text: t('start.steps.write'), begun: ensemble.phase === 'write', done: writes },
    ...(ensemble.clients === true ? [{ text: t('start.steps.sample'), begun: writes, done: false }] : []),
  ];
});
</script>

<template>
  <EmptyState drawing="whole" role="status" :title="count('start.starting', ensemble.servers.length)">
    <ol>
      <li v-for="{ text, begun, done } in steps" :key="text" :class="{ done }">
        <CircleCheck v-if="done" :size="15" role="img" :aria-label="t('start.steps.done')" />
        <Spinner v-else-if="begun" :size="13" />
        <Circle v-else :size="15" aria-hidden="true" />
        {{ text }}
      </li>
    </ol>
  </EmptyState>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: var(--s-6) auto;
  align-items: center;
  height: var(--row-roomy);
  color: var(--text-muted);
  text-align: start;
}

.done svg {
  color: var(--success);
}
</style>
