<script setup lang="ts">
/** A panel that opens below the button in its slot. Escape or a click elsewhere closes it. */
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';

const emit = defineEmits<{ open: [] }>();
</script>

<template>
  <PopoverRoot @update:open="$event && emit('open')">
    <PopoverTrigger as-child><slot /></PopoverTrigger>
    <PopoverPortal>
      <PopoverContent class="popover" align="start" :side-offset="4" :collision-padding="8">
        <slot name="content" />
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style>
.popover {
  z-index: var(--layer-menu);
  width: min(560px, 100vw - 16px);
  max-height: var(--reka-popover-content-available-height);
  padding: var(--s-3);
  overflow: auto;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-m);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
}
</style>
