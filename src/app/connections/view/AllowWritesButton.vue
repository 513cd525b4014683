<script setup lang="ts">
/**
 * A button that allows writes on a read-only connection for a few minutes, after a confirmation. Nothing is rendered
 * for a writable connection or an opened file.
 */
import { LockOpen } from '@lucide/vue';
import { computed, ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore, TEMPORARY_WRITE_ACCESS_MINUTES } from './stores/connections.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import ConfirmDialog from '../../shared/view/components/base/ConfirmDialog.vue';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { connectionId, handlesCommand = false } = defineProps<{
  connectionId: string;
  /** Whether this button also answers the command, which is meant for the focused connection. */
  handlesCommand?: boolean;
}>();
const { t } = useText();
const connections = useConnectionsStore();
const toasts = useToastsStore();
const isConfirming = ref<boolean>(false);
const connection = computed(() => connections.byId.get(connectionId));
const isOffered = computed(() => connection.value?.readOnly === true && !connection.value.source && !isViewer());

function ask(): void {
  isConfirming.value = true;
}

async function allowWrites(): Promise<void> {
  isConfirming.value = false;
  await connections
    .allowWrites(connectionId, true)
    .catch((thrown: unknown) => toasts.showError(t('connection.permit.failed'), thrown));
}

if (handlesCommand) useCommandHandler('allowWrites', ask, () => isOffered.value);
</script>

<template>
  <template v-if="connection && isOffered">
    <slot :ask="ask"
      ><Button size="small" :icon="LockOpen" @click="ask">{{ t('connection.permit.offer') }}</Button></slot
    >
    <ConfirmDialog
      v-model:open="isConfirming"
      :title="t('connection.permit.title', { name: connection.name })"
      :text="t('connection.permit.text', { minutes: TEMPORARY_WRITE_ACCESS_MINUTES })"
      :confirm="t('connection.permit.confirm')"
      @confirm="allowWrites"
    />
  </template>
</template>
