<script setup lang="ts">
/**
 * Imports connections from a file, from pasted text or from another tool on this machine. It shows a preview before
 * anything is saved.
 */
import { FolderOpen } from '@lucide/vue';
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import { connectionImportExportApi, toConnectionImportSource } from './api.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import PasswordStorageNote from '#app/secrets/view/PasswordStorageNote.vue';
import { pickLocalFile } from '#app/shared/view/base/local-files.ts';
import ConnectionChecklist from './ConnectionChecklist.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const toasts = useToastsStore();

const pasted = ref<string>('');
/** The content to import, or the path of another tool's configuration file. */
const input = shallowRef<Blob | string>('');
const checkedIndexes = ref<number[]>([]);
const withPasswords = ref<boolean>(true);

const dialog = useTemplateRef<{ clearFailure: () => void }>('dialog');
const installed = useRequest<CommandResult<'connectionFiles.installed'>>();
const previewRequest = useRequest<CommandResult<'connectionFiles.preview'>>();
const { result: preview, busy, failure } = previewRequest;
const passwordCount = computed(() =>
  checkedIndexes.value.reduce((sum, index) => sum + (preview.value?.entries[index]?.passwords ?? 0), 0),
);
const isReadOnlyGuessed = computed(
  () =>
    preview.value?.tool !== 'Zooscope' &&
    checkedIndexes.value.some((index) => preview.value?.entries[index]?.draft?.readOnly),
);

void installed.load(connectionImportExportApi.installed);
watch(preview, (newPreview) => {
  dialog.value?.clearFailure();
  checkedIndexes.value = newPreview?.entries.flatMap(({ state }, index) => (state === 'new' ? index : [])) ?? [];
});

const fetchPreview = async (signal: AbortSignal) =>
  connectionImportExportApi.preview(await toConnectionImportSource(input.value), signal);

function loadPreview(from: Blob | string | null | undefined): void {
  if (from === null || from === undefined) return;
  input.value = from;
  pasted.value = '';
  previewRequest.clear();
  void previewRequest.load(fetchPreview);
}

function onPastedText(text: string): void {
  input.value = new Blob([text]);
  pasted.value = text;
  if (text.trim() === '') previewRequest.clear();
  else previewRequest.loadDebounced(fetchPreview);
}

const chooseFile = async (): Promise<void> => loadPreview(await pickLocalFile());

async function importChecked(): Promise<void> {
  const source = await toConnectionImportSource(input.value);
  const added = await connectionImportExportApi.import(source, [...checkedIndexes.value], withPasswords.value);
  toasts.show(count('connectionFiles.imported', added.length));
}
</script>

<template>
  <FormDialog
    ref="dialog"
    :width="720"
    :title="t('connectionFiles.importTitle')"
    :description="t('connectionFiles.importText')"
    :submit="
      checkedIndexes.length === 0
        ? t('connectionFiles.importNone')
        : count('connectionFiles.import', checkedIndexes.length)
    "
    :action="importChecked"
    :disabled="checkedIndexes.length === 0"
    :busy="busy"
    :failure="failure"
    @close="emit('close')"
  >
    <div class="stack gap-3" @dragover.prevent @drop.prevent="loadPreview($event.dataTransfer?.files[0])">
      <div class="hstack wrap">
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
      <p v-if="isReadOnlyGuessed" class="text-note">{{ t('connectionFiles.careful') }}</p>
      <div v-if="passwordCount > 0">
        <Checkbox v-model="withPasswords" :label="count('connectionFiles.passwords', passwordCount)" />
        <PasswordStorageNote v-if="withPasswords" class="kept" />
      </div>
    </div>
  </FormDialog>
</template>

<style scoped>
.kept {
  padding-inline-start: var(--s-6);
}
</style>
