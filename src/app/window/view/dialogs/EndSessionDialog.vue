<script setup lang="ts">
/** Asks for confirmation before a session is closed or replaced, and lists what would be lost. */
import { computed, ref } from 'vue';
import type { SessionCloseImpact } from '#app/connections/contract/connections.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWatchesStore } from '#app/watches/view/stores/watches.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import SessionLosses from './SessionLosses.vue';

const { connectionId, renew, checksTarget, allowsReadOnlyServer, ephemerals } = defineProps<{
  connectionId: string;
  /** Whether a new session replaces the current one. */
  renew: boolean;
  checksTarget?: boolean;
  allowsReadOnlyServer?: boolean;
  ephemerals: SessionCloseImpact['ephemerals'];
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const watches = useWatchesStore();
const toasts = useToastsStore();
const busy = ref<boolean>(false);

const name = computed(() => connections.byId.get(connectionId)?.name ?? '');
const keepsEdits = computed(() => renew && connections.byId.get(connectionId)?.retargeted !== true);
const watchCount = computed(() => watches.getActive(connectionId).length);
const hasSameSettings = computed(
  () => keepsEdits.value && !allowsReadOnlyServer && connections.byId.get(connectionId)?.outdated !== true,
);
const labels = computed(() => {
  if (hasSameSettings.value)
    return { title: 'workbench.ending.reconnectTitle', confirm: 'command.reopenConnection' } as const;
  if (renew) return { title: 'workbench.ending.renewTitle', confirm: 'command.reopenConnection' } as const;
  return { title: 'workbench.closeConnectionTitle', confirm: 'common.close' } as const;
});
const text = computed(() => {
  if (hasSameSettings.value) return t('workbench.ending.reconnectText');
  if (renew) return t(keepsEdits.value ? 'workbench.ending.renewText' : 'workbench.ending.retargetText');
  return watchCount.value > 0 ? count('workbench.ending.watches', watchCount.value) : '';
});

async function endSession(): Promise<void> {
  busy.value = true;
  try {
    if (allowsReadOnlyServer) await connections.allowReadOnlyServer(connectionId);
    else await (renew ? workbench.reopen(connectionId, checksTarget) : connections.close(connectionId));
  } catch (thrown) {
    toasts.showError(t(renew ? 'workbench.reopenFailed' : 'workbench.closeFailed'), thrown, connectionId);
  } finally {
    busy.value = false;
    emit('close');
  }
}
</script>

<template>
  <ConfirmDialog
    open
    :title="t(labels.title, { name })"
    :text="text"
    :confirm="t(labels.confirm)"
    :busy="busy"
    @update:open="emit('close')"
    @confirm="endSession"
  >
    <SessionLosses :connection-id="connectionId" :keeps-edits="keepsEdits" :ephemerals="ephemerals" />
  </ConfirmDialog>
</template>
