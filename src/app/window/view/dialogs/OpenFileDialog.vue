<script setup lang="ts">
/**
 * Prompts for an export file and reads it completely. The dialog shows progress and errors, and the user can cancel.
 */
import { ref } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { fileOpenedListeners } from '#app/sources/view/stores/source-events.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import FilePickerField from '#app/jobs/view/FilePickerField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';

/**
 * @property file A file that the user has already selected, which is opened immediately.
 * @property path A znode to show in the file.
 */
const { file, path = undefined } = defineProps<{ file: string | null; path?: string | undefined }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();

const enteredPath = ref<string>(file ?? '');
const nodesRead = ref<number>(0);
const { busy, failure, load } = useRequest();

/**
 * Reads the entered file and shows it as a connection. It closes the dialog itself, because it also starts without the
 * main button.
 *
 * @param edited Whether the user has confirmed that the file was edited on purpose.
 */
function openFile(edited: boolean): false {
  const name = enteredPath.value.trim();
  if (name === '') return false;
  nodesRead.value = 0;
  void load(async (signal) => {
    const previousConnection = workbench.shown;
    const opened = await connections.openFile(name, edited, (read) => (nodesRead.value = read), signal);
    if (signal.aborted) return;
    if (previousConnection) for (const listener of fileOpenedListeners.items) listener(opened, previousConnection);
    workbench.show(opened.connectionId);
    if (path !== undefined) workbench.openNode(opened.connectionId, path);
    emit('close');
  });
  return false;
}

if (file !== null) openFile(false);
</script>

<template>
  <FormDialog
    :width="620"
    :title="t('file.title')"
    :description="t('file.text')"
    :submit="t('file.begin')"
    :action="() => openFile(false)"
    :disabled="enteredPath.trim() === ''"
    :busy="busy"
    :failure="failure"
    :failure-title="t('file.failed')"
    @close="emit('close')"
  >
    <FilePickerField v-model="enteredPath" mode="open" folders="all" />
    <template v-if="failure?.reason?.key === 'reason.editedExport'" #failure>
      <Button size="small" @click="openFile(true)">{{ t('jobs.preview.takeEdited') }}</Button>
    </template>
    <template v-if="busy" #aside>
      <span class="muted numeric" role="status">{{ count('file.reading', nodesRead) }}</span>
    </template>
  </FormDialog>
</template>
