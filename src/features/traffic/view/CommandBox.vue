<script setup lang="ts">
/** Shows a command or a setting with a button that copies it. */
import { Copy } from '@lucide/vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';

defineProps<{ text: string; copyLabel: string }>();
const copyText = useCopyToClipboard();
</script>

<template>
  <div class="command">
    <pre class="mono selectable">{{ text.trimEnd() }}</pre>
    <IconButton size="small" :icon="Copy" :label="copyLabel" @click="copyText(text)" />
  </div>
</template>

<style scoped>
.command {
  display: flex;
  align-items: flex-start;
  gap: var(--s-2);
  padding: var(--s-1) var(--s-1) var(--s-1) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
}

pre {
  flex: 1;
  min-width: 0;
  margin: 0;
  padding: 3px 0;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
