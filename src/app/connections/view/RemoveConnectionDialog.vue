<script setup lang="ts">
/** Confirms the removal of a saved connection. */
import { useRequest } from '../../shared/view/base/use-request.ts';
import ConfirmDialog from '../../shared/view/components/base/ConfirmDialog.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useProfilesStore } from './stores/profiles.ts';

const { profileId } = defineProps<{ profileId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const profiles = useProfilesStore();
const toasts = useToastsStore();
const { busy, attempt } = useRequest();

async function remove(): Promise<void> {
  await attempt(() => profiles.remove(profileId).catch((error) => toasts.showError(t('start.removeFailed'), error)));
  emit('close');
}
</script>

<template>
  <ConfirmDialog
    open
    :title="t('start.removeTitle', { name: profiles.byId(profileId)?.name ?? '' })"
    :text="t('start.removeText')"
    :confirm="t('common.remove')"
    :busy="busy"
    @update:open="emit('close')"
    @confirm="remove"
  />
</template>
