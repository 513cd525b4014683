<script setup lang="ts">
/** Shows an ensemble's health in a list, as an icon and one line. The tooltip names the unavailable servers. */
import { computed } from 'vue';
import type { EnsembleHealthSummary } from '../stores/status-store.ts';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import HealthStatusIcon from './HealthStatusIcon.vue';
import { useHealthTextFormatter } from './use-health-text-formatter.ts';

const { view } = defineProps<{ view: EnsembleHealthSummary }>();
const { formatLine, formatFull } = useHealthTextFormatter();
const text = computed(() => formatLine(view));
</script>

<template>
  <span class="health" :class="view.severity" :title="formatFull(view)"
    ><HealthStatusIcon class="sign" :severity="view.severity" :size="12" /><span class="words">{{ text }}</span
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

.error {
  color: var(--danger);
}
</style>
