<script setup lang="ts">
/** The buttons that disconnect or expire a session. They ask first only where any write would. */
import { TimerOff, Unplug } from '@lucide/vue';
import { shallowRef } from 'vue';
import { getProductionConfirmation, getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { disturbSession, type SessionAction } from './store.ts';

const ICONS = { disconnect: Unplug, expire: TimerOff };

const { connectionId, session } = defineProps<{
  connectionId: string;
  session: bigint;
  name: string;
  isConnected: boolean;
}>();
const { t } = useText();
const toasts = useToastsStore();

const running = shallowRef<SessionAction | null>(null);
const confirming = shallowRef<SessionAction | null>(null);

const needsConsent = (): boolean =>
  (getWriteUnlock(connectionId) ?? getProductionConfirmation(connectionId)) !== undefined;

function getLabel(action: SessionAction): string {
  const label = t(`sessions.recording.${action}.label`);
  return needsConsent() ? `${label}…` : label;
}

async function start(action: SessionAction): Promise<void> {
  if (needsConsent()) {
    confirming.value = action;
    return;
  }
  running.value = action;
  await disturbSession(connectionId, session, action).catch((error: unknown) =>
    toasts.showError(t(`sessions.recording.${action}.failed`), error, connectionId),
  );
  running.value = null;
}
</script>

<template>
  <Button
    v-for="(icon, action) in ICONS"
    :key="action"
    size="small"
    :icon="icon"
    :title="t(`sessions.recording.${action}.effect`)"
    :busy="running === action"
    :disabled="action === 'disconnect' && !isConnected"
    @click="start(action)"
    >{{ getLabel(action) }}</Button
  >
  <FormDialog
    v-if="confirming"
    :title="t(`sessions.recording.${confirming}.question`, { name })"
    :submit="t(`sessions.recording.${confirming}.label`)"
    :danger="confirming === 'expire'"
    :unlock="getWriteUnlock(connectionId)"
    :confirmation="getProductionConfirmation(connectionId)"
    :failure-title="t(`sessions.recording.${confirming}.failed`)"
    :action="() => confirming && disturbSession(connectionId, session, confirming)"
    @close="confirming = null"
  >
    <p>{{ t(`sessions.recording.${confirming}.effect`) }}</p>
  </FormDialog>
</template>
