<script setup lang="ts">
/** Names the connection that a dialog acts on, if it is production or the editor groups show more than one. */
import { computed } from 'vue';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useEditorGroup } from '#app/shared/view/base/editor-group-context.ts';
import ConnectionBadge from '#app/connections/view/ConnectionBadge.vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';

const connections = useConnectionsStore();
const dialogs = useDialogsStore();
const workbench = useWorkbenchStore();
const group = useEditorGroup();
const connectionId = computed(() => {
  const request = dialogs.current;
  if (group.connectionId.value !== null || request === null) return group.connectionId.value;
  // These jobs can write to another connection than the one that they start from. Their dialogs name the target.
  if (request.kind === 'transfer' && request.what !== 'import' && request.what !== 'export') return null;
  return 'connectionId' in request ? request.connectionId : null;
});
const isProduction = computed(() => connections.byId.get(connectionId.value ?? '')?.environment === 'production');
</script>

<template>
  <ConnectionBadge v-if="connectionId && (workbench.isMixed || isProduction)" :connection-id="connectionId" />
</template>
