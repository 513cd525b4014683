<script setup lang="ts">
/** The icon in front of the result of a job or a write. The text beside it has the same meaning. */
import { CircleCheck, CirclePause, CircleX, TriangleAlert, Undo2 } from '@lucide/vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import type { ActivityStatus } from './activity-text.ts';

defineProps<{ status: ActivityStatus }>();
const ICONS = { paused: CirclePause, success: CircleCheck, warning: TriangleAlert, error: CircleX, undone: Undo2 };
</script>

<template>
  <span class="status-icon" :class="status" aria-hidden="true">
    <Spinner v-if="status === 'running'" :size="13" />
    <component :is="ICONS[status]" v-else :size="14" />
  </span>
</template>

<style scoped>
.status-icon {
  display: inline-flex;
  flex: none;
  color: var(--text-muted);
}

.running {
  color: var(--accent);
}

.success {
  color: var(--success);
}

.warning {
  color: var(--warning);
}

.error {
  color: var(--danger);
}
</style>
