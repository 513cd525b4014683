<script setup lang="ts">
/**
 * Shows a very short health status in a connection's tab. The full text is in its tooltip. A healthy ensemble needs
 * only the tab's icon, so its text is left to screen readers.
 */
import { computed } from 'vue';
import type { EnsembleHealthSummary } from '../stores/status-store.ts';
import { useHealthTextFormatter } from './use-health-text-formatter.ts';

const { view } = defineProps<{ view: EnsembleHealthSummary | null }>();
const { formatBrief, formatFull } = useHealthTextFormatter();
const text = computed(() => (view === null ? '' : formatBrief(view)));
</script>

<template>
  <span
    v-if="view && text"
    class="tab-health"
    :class="[view.severity, { 'sr-only': view.severity === 'ok' }]"
    :title="formatFull(view)"
    >{{ text }}</span
  >
</template>

<style scoped>
.tab-health {
  flex: none;
  color: var(--text-faint);
  font-size: var(--text-xs);
  white-space: nowrap;
}

.warning {
  color: var(--warning);
}

.error {
  color: var(--danger);
  font-weight: var(--weight-medium);
}
</style>
