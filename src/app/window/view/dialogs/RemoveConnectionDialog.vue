<script setup lang="ts">
/** Confirms the removal of a saved connection. If it is open, the same question covers closing it. */
import { computed, watch } from 'vue';
import type { SessionCloseImpact } from '#app/connections/contract/connections.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import SessionLosses from './SessionLosses.vue';

const { profileId } = defineProps<{ profileId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const connections = useConnectionsStore();
const profiles = useProfilesStore();
const toasts = useToastsStore();
const { result: impact, failure, busy, load, clear, attempt } = useRequest<SessionCloseImpact>();

const openId = computed(() => connections.list.find((state) => state.profileId === profileId)?.connectionId);
/** The session stays open for the other windows that show it, and so do its ephemeral znodes. */
const ephemerals = computed(() => (impact.value?.isShownElsewhere ? undefined : impact.value?.ephemerals));

function loadImpact(connectionId: string | undefined): void {
  if (connectionId === undefined) clear();
  else void load(() => connections.getCloseImpact(connectionId));
}

watch(openId, loadImpact, { immediate: true });

async function closeAndRemove(): Promise<void> {
  if (openId.value !== undefined) await connections.close(openId.value);
  await profiles.remove(profileId);
}

async function confirm(): Promise<void> {
  await attempt(() => closeAndRemove().catch((error) => toasts.showError(t('start.removeFailed'), error)));
  emit('close');
}
</script>

<template>
  <ConfirmDialog
    open
    :title="t('start.removeTitle', { name: profiles.byId(profileId)?.name ?? '' })"
    :text="t(openId === undefined ? 'start.removeText' : 'start.removeOpenText')"
    :confirm="t('common.remove')"
    :busy="busy"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <SessionLosses v-if="openId !== undefined" :connection-id="openId" :ephemerals="ephemerals" />
    <ErrorNote v-if="failure" :failure="failure" />
  </ConfirmDialog>
</template>
