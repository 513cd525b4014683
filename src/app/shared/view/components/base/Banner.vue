<script setup lang="ts">
/**
 * A full-width banner with slots for its message and its actions. Screen readers announce the banner immediately if
 * `severity` is `warning` or `error`.
 */
import type { Component } from 'vue';
import type { Severity } from '#core/model/severity.ts';

defineProps<{ icon: Component; severity: Severity }>();
</script>

<template>
  <div class="banner" :class="severity" :role="severity === 'info' ? 'note' : 'alert'">
    <component :is="icon" :size="16" aria-hidden="true" />
    <p class="selectable"><slot /></p>
    <slot name="actions" />
  </div>
</template>

<style scoped>
.banner {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-2);
  min-height: 36px;
  padding: var(--s-1) var(--s-3);
  border-bottom: 1px solid var(--line);
}

.info {
  background: var(--accent-soft);
}

.info > svg {
  color: var(--accent);
}

.error {
  background: var(--danger-soft);
}

.error > svg {
  color: var(--danger);
}

.warning {
  background: var(--warning-soft);
}

.warning > svg {
  color: var(--warning);
}

/* In a narrow group, the buttons move below the text. */
p {
  flex: 1 1 180px;
  min-width: 0;
  overflow-wrap: anywhere;
}

p :slotted(strong) {
  font-weight: var(--weight-strong);
}

p :slotted(.aside) {
  color: var(--text-muted);
}
</style>
