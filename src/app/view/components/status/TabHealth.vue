<script setup lang="ts">
/** An ensemble's health in the tab of its connection: as brief as it can be said, in full for the pointer and the screen reader. */
import { computed } from 'vue';
import type { HealthView } from '../../stores/status-store.ts';
import { useHealthText } from './use-health-text.ts';

const { view } = defineProps<{ view: HealthView | null }>();
const { brief, full } = useHealthText();
const words = computed(() => (view === null ? '' : brief(view)));
</script>

<template>
  <span v-if="view && words" class="tab-health" :class="view.tone" :title="full(view)">{{ words }}</span>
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

.bad {
  color: var(--danger);
  font-weight: var(--weight-medium);
}
</style>
