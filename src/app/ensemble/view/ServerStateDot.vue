<script setup lang="ts">
/** A dot in the colour of a server's state. A server that is not online also has its state as text nearby. */
import type { DisplayedServer } from './use-displayed-servers.ts';

defineProps<{ server: DisplayedServer }>();
</script>

<template>
  <span class="dot" :class="server.variant" role="img" :aria-label="server.stateLabel" :title="server.stateLabel" />
</template>

<style scoped>
.dot {
  flex: none;
  width: 8px;
  height: 8px;
  border-radius: 50%;
}

.success {
  background: var(--success);
}

.warning {
  background: var(--warning);
}

.danger {
  background: var(--danger);
}

.neutral {
  border: 1.5px solid var(--text-faint);
}
</style>
