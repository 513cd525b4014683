<script setup lang="ts">
/** Opens an archive that belongs to no saved connection, and shows its Backups view. */
import { onBeforeUnmount, ref } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useBackupStore } from './store.ts';

const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useBackupStore();
const workbench = useWorkbenchStore();
const { busy, failure, attempt } = useRequest();
const folder = ref<string>('');
const identityFile = ref<string>('');
const abort = new AbortController();
onBeforeUnmount(() => abort.abort());

function open(): void {
  const archive = folder.value.trim();
  if (archive === '' || busy.value) return;
  void attempt(async () => {
    store.identityFiles.set(archive, identityFile.value);
    const { connectionId } = await store.open(archive, abort.signal);
    workbench.show(connectionId);
    workbench.openView(connectionId, 'backups');
    emit('close');
  });
}
</script>

<template>
  <Dialog
    open
    persistent
    :title="t('backup.open.title')"
    :description="t('backup.open.text')"
    :width="560"
    @update:open="emit('close')"
  >
    <form id="open-archive" @submit.prevent="open">
      <LocalPathField v-model="folder" kind="folder" :label="t('backup.setup.archive')" />
      <LocalPathField v-model="identityFile" :label="t('backup.keyFile')" :hint="t('backup.open.keyHint')" />
      <ErrorNote v-if="failure" :failure="failure" :title="t('backup.openFailed')" />
    </form>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" type="submit" form="open-archive" :disabled="folder.trim() === ''" :busy="busy">{{
        t('file.begin')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--s-3);
}
</style>
