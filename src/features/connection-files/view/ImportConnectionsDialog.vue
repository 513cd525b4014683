<script setup lang="ts">
/**
 * Imports connections from a file, from pasted text or from another tool on this machine. It shows a preview before
 * anything is saved.
 */
import { FolderOpen } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { connectionImportExportApi, toConnectionImportSource } from './api.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import PasswordStorageNote from '#app/secrets/view/PasswordStorageNote.vue';
import { pickLocalFile } from '#app/shared/view/base/local-files.ts';
import ConnectionChecklist from './ConnectionChecklist.vue';
import { useRestartableRequest } from '#app/connections/view/use-restartable-request.ts';

const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const toasts = useToastsStore();

const pasted = ref<string>('');
/** The content to import, or the path of another tool's configuration file. */
const input = shallowRef<Blob | string>('');
const checkedIndexes = ref<number[]>([]);
const withPasswords = ref<boolean>(true);

const installed = useRestartableRequest(connectionImportExportApi.installed);
const previewRequest = useRestartableRequest(async (signal) =>
  connectionImportExportApi.preview(await toConnectionImportSource(input.value), signal),
);
const importRequest = useRestartableRequest(async () => {
  const added = await connectionImportExportApi.import(
    await toConnectionImportSource(input.value),
    [...checkedIndexes.value],
    withPasswords.value,
  );
  toasts.show(count('connectionFiles.imported', added.length));
  emit('close');
});
const preview = previewRequest.result;
const failure = computed(() => previewRequest.failure.value ?? importRequest.failure.value);
const passwordCount = computed(() =>
  checkedIndexes.value.reduce((sum, index) => sum + (preview.value?.entries[index]?.passwords ?? 0), 0),
);
const isReadOnlyGuessed = computed(
  () =>
    preview.value?.tool !== 'Zooscope' &&
    checkedIndexes.value.some((index) => preview.value?.entries[index]?.draft?.readOnly),
);

installed.run();
watch(preview, (newPreview) => {
  importRequest.clear();
  checkedIndexes.value = newPreview?.entries.flatMap(({ state }, index) => (state === 'new' ? index : [])) ?? [];
});

function loadPreview(from: Blob | string | null | undefined): void {
  if (from === null || from === undefined) return;
  input.value = from;
  pasted.value = '';
  previewRequest.clear();
  previewRequest.run();
}

function onPastedText(text: string): void {
  input.value = new Blob([text]);
  pasted.value = text;
  if (text.trim() === '') previewRequest.clear();
  else previewRequest.runDebounced();
}

const chooseFile = async (): Promise<void> => loadPreview(await pickLocalFile());
</script>

<template>
  <Dialog
    open
    persistent
    :width="720"
    :title="t('connectionFiles.importTitle')"
    :description="t('connectionFiles.importText')"
    @update:open="emit('close')"
  >
    <div class="import" @dragover.prevent @drop.prevent="loadPreview($event.dataTransfer?.files[0])">
      <div class="sources">
        <Button :icon="FolderOpen" @click="chooseFile">{{ t('connectionFiles.choose') }}</Button>
        <Button
          v-for="{ tool, file } in installed.result.value ?? []"
          :key="file"
          :title="file"
          @click="loadPreview(file)"
          >{{ t('connectionFiles.installed', { tool }) }}</Button
        >
      </div>
      <TextField
        :model-value="pasted"
        mono
        :rows="2"
        :label="t('connectionFiles.paste')"
        :hint="preview ? undefined : t('connectionFiles.pasteHint')"
        @update:model-value="onPastedText"
      />
      <ConnectionChecklist
        v-if="preview"
        v-model="checkedIndexes"
        :entries="preview.entries"
        :label="count('connectionFiles.found', preview.entries.length, { tool: preview.tool })"
      />
      <p v-if="isReadOnlyGuessed" class="aside">{{ t('connectionFiles.careful') }}</p>
      <div v-if="passwordCount > 0">
        <Checkbox v-model="withPasswords" :label="count('connectionFiles.passwords', passwordCount)" />
        <PasswordStorageNote v-if="withPasswords" class="kept" />
      </div>
      <ErrorNote v-if="failure" :failure="failure" />
    </div>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button
        variant="primary"
        :disabled="checkedIndexes.length === 0 || importRequest.busy.value"
        :busy="previewRequest.busy.value || importRequest.busy.value"
        @click="importRequest.run"
      >
        {{
          checkedIndexes.length === 0
            ? t('connectionFiles.importNone')
            : count('connectionFiles.import', checkedIndexes.length)
        }}
      </Button>
    </template>
  </Dialog>
</template>

<style scoped>
.import {
  display: flex;
  flex-direction: column;
  gap: var(--s-3);
}

.sources {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-2);
}

.aside {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.kept {
  padding-inline-start: var(--s-6);
}
</style>
