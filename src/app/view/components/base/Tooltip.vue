<script setup lang="ts">
/** A tooltip for its single child element. It appears after a short hover, or immediately on keyboard focus. */
import { TooltipContent, TooltipPortal, TooltipRoot, TooltipTrigger } from 'reka-ui';

const { side = 'bottom', keys = undefined } = defineProps<{
  text: string;
  keys?: string | undefined;
  side?: 'top' | 'right' | 'bottom' | 'left' | undefined;
}>();
</script>

<template>
  <!-- When a menu closes, the focus returns to the menu's button. That focus event must not open the tooltip. -->
  <TooltipRoot ignore-non-keyboard-focus>
    <TooltipTrigger as-child>
      <slot />
    </TooltipTrigger>
    <TooltipPortal>
      <TooltipContent class="tooltip" :side="side" :side-offset="4" :collision-padding="4">
        <span>{{ text }}</span>
        <kbd v-if="keys">{{ keys }}</kbd>
      </TooltipContent>
    </TooltipPortal>
  </TooltipRoot>
</template>

<!-- Not scoped: the primitive puts the class on an element of its own, which carries no mark of this component. -->
<style>
.tooltip {
  z-index: var(--layer-menu);
  display: flex;
  gap: var(--s-2);
  max-width: 360px;
  padding: 3px var(--s-2);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
  color: var(--text);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}

.tooltip kbd {
  color: var(--text-muted);
  font: inherit;
  white-space: nowrap;
}
</style>
