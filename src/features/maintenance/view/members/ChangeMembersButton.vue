<script setup lang="ts">
/** The Cluster view's button that opens the Change members dialog. */
import { UserCog } from '@lucide/vue';
import Button from '#app/shared/view/components/base/Button.vue';
import { useCommandHandler } from '#app/shared/view/components/base/use-command-handler.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const dialogs = useDialogsStore();
const open = (): void => dialogs.open({ kind: 'changeMembers', connectionId });
useCommandHandler('changeMembers', open);
</script>

<template>
  <Button :icon="UserCog" @click="open">{{ t('maintenanceMembers.open') }}</Button>
</template>
