<script setup lang="ts">
/**
 * Imports connections from a file, from pasted text or from another tool on this machine. It shows a preview before
 * anything is saved.
 */
import { FolderOpen } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { connectionFiles, sourceOf } from '../../stores/connection-files.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import Button from '../base/Button.vue';
import Checkbox from '../base/Checkbox.vue';
import Dialog from '../base/Dialog.vue';
import ErrorNote from '../base/ErrorNote.vue';
import TextField from '../base/TextField.vue';
import SecretPlace from '../passwords/SecretPlace.vue';
import { pickFile } from '../node/files.ts';
import ConnectionChoices from './ConnectionChoices.vue';
import { useLookup } from './use-lookup.ts';

const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const toasts = useToastsStore();

const pasted = ref<string>('');
/** The content to import, or the path of another tool's configuration file. */
const input = shallowRef<Blob | string>('');
const chosen = ref<number[]>([]);
const withPasswords = ref<boolean>(true);

const installed = useLookup(connectionFiles.installed);
const reading = useLookup(async (signal) => connectionFiles.preview(await sourceOf(input.value), signal));
const saving = useLookup(async () => {
  const added = await connectionFiles.import(await sourceOf(input.value), [...chosen.value], withPasswords.value);
  toasts.say(count('sharing.imported', added.length));
  emit('close');
});
const preview = reading.result;
const failure = computed(() => reading.failure.value ?? saving.failure.value);
const passwords = computed(() =>
  chosen.value.reduce((sum, index) => sum + (preview.value?.entries[index]?.passwords ?? 0), 0),
);
const isGuessed = computed(
  () =>
    preview.value?.tool !== 'Zooscope' && chosen.value.some((index) => preview.value?.entries[index]?.draft?.readOnly),
);

installed.run();
watch(preview, (now) => {
  saving.clear();
  chosen.value = now?.entries.flatMap(({ state }, index) => (state === 'new' ? index : [])) ?? [];
});

function read(from: Blob | string | null | undefined): void {
  if (from === null || from === undefined) return;
  input.value = from;
  pasted.value = '';
  reading.clear();
  reading.run();
}

function readText(text: string): void {
  input.value = new Blob([text]);
  pasted.value = text;
  if (text.trim() === '') reading.clear();
  else reading.runSoon();
}

const choose = async (): Promise<void> => read(await pickFile());
</script>

<template>
  <Dialog
    open
    persistent
    :width="720"
    :title="t('sharing.importTitle')"
    :description="t('sharing.importText')"
    @update:open="emit('close')"
  >
    <div class="import" @dragover.prevent @drop.prevent="read($event.dataTransfer?.files[0])">
      <div class="sources">
        <Button :icon="FolderOpen" @click="choose">{{ t('sharing.choose') }}</Button>
        <Button v-for="{ tool, file } in installed.result.value ?? []" :key="file" :title="file" @click="read(file)">{{
          t('sharing.installed', { tool })
        }}</Button>
      </div>
      <TextField
        :model-value="pasted"
        mono
        :rows="2"
        :label="t('sharing.paste')"
        :hint="preview ? undefined : t('sharing.pasteHint')"
        @update:model-value="readText"
      />
      <ConnectionChoices
        v-if="preview"
        v-model="chosen"
        :entries="preview.entries"
        :label="count('sharing.found', preview.entries.length, { tool: preview.tool })"
      />
      <p v-if="isGuessed" class="aside">{{ t('sharing.careful') }}</p>
      <div v-if="passwords > 0">
        <Checkbox v-model="withPasswords" :label="count('sharing.passwords', passwords)" />
        <SecretPlace v-if="withPasswords" class="kept" />
      </div>
      <ErrorNote v-if="failure" :failure="failure" />
    </div>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button
        variant="primary"
        :disabled="chosen.length === 0 || saving.busy.value"
        :busy="reading.busy.value || saving.busy.value"
        @click="saving.run"
      >
        {{ chosen.length === 0 ? t('sharing.importNone') : count('sharing.import', chosen.length) }}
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
