<script setup lang="ts">
/** The sign of an ensemble's health: its shape says as much as its colour. Decorative: the words stand beside it. */
import { CircleAlert, CircleCheck, CircleDashed, TriangleAlert } from '@lucide/vue';
import type { EnsembleHealth } from '../../stores/status-store.ts';

const { size = 13 } = defineProps<{ tone: EnsembleHealth['tone']; size?: number | undefined }>();
const ICONS = { good: CircleCheck, warning: TriangleAlert, bad: CircleAlert, unknown: CircleDashed } as const;
</script>

<template>
  <component :is="ICONS[tone]" class="mark" :class="tone" :size="size" aria-hidden="true" />
</template>

<style scoped>
.mark {
  flex: none;
  color: var(--text-faint);
}

.good {
  color: var(--success);
}

.warning {
  color: var(--warning);
}

.bad {
  color: var(--danger);
}
</style>
