<script setup lang="ts">
/**
 * A button that shows only an icon. The label is its accessible name, and appears in a tooltip together with the
 * keyboard shortcut.
 */
import type { Component } from 'vue';
import Tooltip from './Tooltip.vue';

const {
  size = 'medium',
  pressed = undefined,
  disabled = false,
} = defineProps<{
  icon: Component;
  label: string;
  /** The keyboard shortcut, formatted for display. */
  keys?: string | undefined;
  size?: 'medium' | 'small' | undefined;
  pressed?: boolean | undefined;
  disabled?: boolean | undefined;
}>();
defineOptions({ inheritAttrs: false });
</script>

<template>
  <Tooltip :text="label" :keys="keys">
    <button
      v-bind="$attrs"
      type="button"
      class="icon-button"
      :class="[size, { pressed }]"
      :aria-label="label"
      :aria-pressed="pressed"
      :disabled="disabled"
    >
      <component :is="icon" :size="size === 'small' ? 14 : 16" aria-hidden="true" />
    </button>
  </Tooltip>
</template>

<style scoped>
.icon-button {
  display: inline-flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 26px;
  height: 26px;
  border-radius: var(--radius-m);
  color: var(--text-muted);
}

.small {
  width: 20px;
  height: 20px;
  border-radius: var(--radius-s);
}

.icon-button:hover:not(:disabled) {
  background: var(--bg-hover);
  color: var(--text);
}

.icon-button:active:not(:disabled),
.icon-button[data-state='open'] {
  background: var(--bg-press);
  color: var(--text);
}

.pressed {
  background: var(--accent-soft);
  color: var(--accent);
}

.icon-button:disabled {
  opacity: 0.4;
}

.icon-button.text-warning {
  color: var(--warning);
}
</style>
