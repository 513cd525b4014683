<script setup lang="ts">
/** A small dialog at the top of the window for something to type and choose from; Escape and a click beside it close it. */
import { DialogContent, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui';

const { ownFocus = false } = defineProps<{
  /** Spoken; what stands in it says the rest. */
  title: string;
  /** What is in it takes the focus itself. */
  ownFocus?: boolean | undefined;
}>();
const emit = defineEmits<{
  close: [];
  /** It has gone, and the focus is about to go back to where it was: `preventDefault` keeps it from that. */
  left: [event: Event];
}>();

function onFocus(event: Event): void {
  if (ownFocus) event.preventDefault();
}
</script>

<template>
  <DialogRoot open @update:open="emit('close')">
    <DialogPortal>
      <DialogOverlay class="scrim" />
      <DialogContent
        class="quick dialog-surface"
        aria-describedby=""
        @open-auto-focus="onFocus"
        @close-auto-focus="emit('left', $event)"
      >
        <DialogTitle class="sr-only">{{ title }}</DialogTitle>
        <slot />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.scrim {
  background: none;
}

.quick {
  top: 44px;
  display: flex;
  flex-direction: column;
  gap: var(--s-1);
  width: 600px;
  max-height: 60vh;
  padding: var(--s-2);
  border-color: var(--line-strong);
  transform: translateX(-50%);
}
</style>
