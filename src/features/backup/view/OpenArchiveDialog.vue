<script setup lang="ts">
/** Opens an archive that belongs to no saved connection, and shows its Backups view. */
import { ref } from 'vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useBackupStore } from './store.ts';

const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useBackupStore();
const workbench = useWorkbenchStore();
const folder = ref<string>('');
const identityFile = ref<string>('');

async function open(signal: AbortSignal): Promise<void> {
  const archive = folder.value.trim();
  store.identityFiles.set(archive, identityFile.value);
  const { connectionId } = await store.open(archive, signal);
  workbench.show(connectionId);
  workbench.openView(connectionId, 'backups');
}
</script>

<template>
  <FormDialog
    :title="t('backup.open.title')"
    :description="t('backup.open.text')"
    :width="560"
    :submit="t('file.begin')"
    :action="open"
    :disabled="folder.trim() === ''"
    :failure-title="t('backup.openFailed')"
    @close="emit('close')"
  >
    <LocalPathField v-model="folder" kind="folder" :label="t('backup.setup.archive')" />
    <LocalPathField v-model="identityFile" :label="t('backup.keyFile')" :hint="t('backup.open.keyHint')" />
  </FormDialog>
</template>
