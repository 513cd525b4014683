<script setup lang="ts">
/**
 * The icon for an ensemble's health. Each state has its own shape as well as its own colour. The icon is decorative,
 * because the status text appears next to it.
 */
import { CircleAlert, CircleCheck, CircleDashed, TriangleAlert } from '@lucide/vue';
import type { EnsembleHealth } from '../stores/status-store.ts';

const { size = 13 } = defineProps<{ severity: EnsembleHealth['severity']; size?: number | undefined }>();
const ICONS = { ok: CircleCheck, warning: TriangleAlert, error: CircleAlert, unknown: CircleDashed } as const;
</script>

<template>
  <component :is="ICONS[severity]" class="mark" :class="severity" :size="size" aria-hidden="true" />
</template>

<style scoped>
.mark {
  color: var(--text-faint);
}

.ok {
  color: var(--success);
}

.warning {
  color: var(--warning);
}

.error {
  color: var(--danger);
}
</style>
