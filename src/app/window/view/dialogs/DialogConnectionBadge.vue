<script setup lang="ts">
/** Names the connection that a dialog acts on, while the editor groups show more than one connection. */
import { computed } from 'vue';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useEditorGroup } from '#app/shared/view/base/editor-group-context.ts';
import ConnectionBadge from '#app/connections/view/ConnectionBadge.vue';

const dialogs = useDialogsStore();
const workbench = useWorkbenchStore();
const group = useEditorGroup();
const connectionId = computed(() => {
  if (!workbench.isMixed) return null;
  const request = dialogs.current;
  if (group.connectionId.value !== null || request === null) return group.connectionId.value;
  // These jobs can write to another connection than the one that they start from. Their dialogs name the target.
  if (request.kind === 'transfer' && request.what !== 'import' && request.what !== 'export') return null;
  return 'connectionId' in request ? request.connectionId : null;
});
</script>

<template>
  <ConnectionBadge v-if="connectionId" :connection-id="connectionId" />
</template>
