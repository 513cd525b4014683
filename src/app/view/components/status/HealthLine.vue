<script setup lang="ts">
/** Shows an ensemble's health as an icon and one sentence. The tooltip names the unavailable servers. */
import { computed } from 'vue';
import type { HealthView } from '../../stores/status-store.ts';
import ConfidenceBadge from '../patterns/ConfidenceBadge.vue';
import HealthMark from './HealthMark.vue';
import { useHealthText } from './use-health-text.ts';

const { view, judged = false } = defineProps<{
  view: HealthView;
  /** Whether to say "Healthy" explicitly when there is no problem. */
  judged?: boolean | undefined;
}>();
const { line, judgement, full } = useHealthText();
const text = computed(() => (judged ? judgement : line)(view));
</script>

<template>
  <span class="health" :class="view.tone" :title="full(view)"
    ><HealthMark class="sign" :tone="view.tone" :size="12" /><span class="words">{{ text }}</span
    ><ConfidenceBadge v-if="view.health.confidence === 'inferred'" confidence="inferred"
  /></span>
</template>

<style scoped>
.health {
  display: inline-flex;
  align-items: flex-start;
  gap: 5px;
  min-width: 0;
  color: var(--text-muted);
}

.sign {
  margin-top: 3px;
}

.words {
  min-width: 0;
  overflow: hidden;
  text-overflow: ellipsis;
}

.warning {
  color: var(--warning);
}

.bad {
  color: var(--danger);
}
</style>
