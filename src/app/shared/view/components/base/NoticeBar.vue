<script setup lang="ts">
/** A one-line notice about a value. The slot holds action buttons. */
import { CircleAlert, Info, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import type { Severity } from '#core/model/severity.ts';

const { severity = 'info' } = defineProps<{
  severity?: Severity | undefined;
  text: string;
}>();
const icon = computed(() => (severity === 'info' ? Info : severity === 'warning' ? TriangleAlert : CircleAlert));
</script>

<template>
  <div class="note-bar" :class="severity" :role="severity === 'error' ? 'alert' : 'status'">
    <component :is="icon" class="icon" :size="14" aria-hidden="true" />
    <p class="selectable">{{ text }}</p>
    <div v-if="$slots['default']" class="actions"><slot /></div>
  </div>
</template>

<style scoped>
.note-bar {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-2);
  min-height: 30px;
  padding: 3px var(--s-2) 3px var(--s-3);
  border-bottom: 1px solid var(--line);
  background: var(--bg-sunken);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

p {
  flex: 1 1 240px;
  min-width: 0;
  overflow-wrap: anywhere;
}

.warning {
  background: var(--warning-soft);
  color: var(--text);
}

.warning .icon {
  color: var(--warning);
}

.error {
  background: var(--danger-soft);
  color: var(--text);
}

.error .icon {
  color: var(--danger);
}

.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-1);
}
</style>
