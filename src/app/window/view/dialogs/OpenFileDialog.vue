<script setup lang="ts">
/**
 * Prompts for an export file and reads it completely. The dialog shows progress and errors, and the user can cancel.
 */
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { fileOpenedListeners } from '#app/sources/view/stores/source-events.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import FilePickerField from '#app/jobs/view/FilePickerField.vue';

/** @property file A file that the user has already selected, which is opened immediately. */
const { file } = defineProps<{ file: string | null }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();

const enteredPath = ref<string>(file ?? '');
const nodesRead = ref<number>(0);
const failure = shallowRef<Failure | null>(null);
const running = shallowRef<AbortController | null>(null);
const open = computed({ get: () => true, set: (next) => next || emit('close') });

/**
 * Reads the entered file and shows it as a connection.
 *
 * @param edited Whether the user has confirmed that the file was edited on purpose.
 */
async function openFile(edited: boolean): Promise<void> {
  const name = enteredPath.value.trim();
  if (name === '' || running.value !== null) return;
  const abort = new AbortController();
  running.value = abort;
  failure.value = null;
  nodesRead.value = 0;
  try {
    const previousConnection = workbench.shown;
    const opened = await connections.openFile(name, edited, (read) => (nodesRead.value = read), abort.signal);
    if (abort.signal.aborted) return;
    if (previousConnection) for (const listener of fileOpenedListeners.items) listener(opened, previousConnection);
    workbench.show(opened.connectionId);
    emit('close');
  } catch (thrown) {
    if (!isCallCancelledError(thrown)) failure.value = toUiFailure(thrown);
  } finally {
    running.value = null;
  }
}

function cancel(): void {
  if (running.value === null) emit('close');
  else running.value.abort();
}

onBeforeUnmount(() => running.value?.abort());
if (file !== null) void openFile(false);
</script>

<template>
  <Dialog v-model:open="open" persistent :title="t('file.title')" :description="t('file.text')" :width="620">
    <form @submit.prevent="openFile(false)"><FilePickerField v-model="enteredPath" mode="open" folders="all" /></form>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('file.failed')">
      <Button v-if="failure.reason?.key === 'reason.editedExport'" size="small" @click="openFile(true)">{{
        t('jobs.preview.takeEdited')
      }}</Button>
    </ErrorNote>
    <template #footer>
      <span v-if="running" class="read numeric" role="status">{{ count('file.reading', nodesRead) }}</span>
      <Button @click="cancel">{{ t('common.cancel') }}</Button>
      <Button
        variant="primary"
        :disabled="enteredPath.trim() === ''"
        :busy="running !== null"
        @click="openFile(false)"
        >{{ t('file.begin') }}</Button
      >
    </template>
  </Dialog>
</template>

<style scoped>
.failure {
  margin-top: var(--s-3);
}

.read {
  flex: 1;
  color: var(--text-muted);
}
</style>
