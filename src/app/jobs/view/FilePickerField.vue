<script setup lang="ts">
/**
 * A field for a file on the machine that runs Zooscope. The user can type the path, use the native file dialog (desktop
 * app), upload a file (browser), or pick one from the exports folder.
 */
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { toUiFailure, isCallCancelledError } from '../../shared/view/stores/backend.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useRequestsToOpenStore } from '../../shared/view/stores/open-requests.ts';
import { useJobsStore, type ExportFileList } from './stores/jobs.ts';
import { getBaseName } from './job-display.ts';
import Button from '../../shared/view/components/base/Button.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import { pickLocalFile } from '../../shared/view/base/local-files.ts';

const { mode, folders = undefined } = defineProps<{
  mode: 'open' | 'save' | 'folder';
  /** The folders that can be opened instead of a file: only plain ones, or data directories too. */
  folders?: 'plain' | 'all' | undefined;
}>();
const file = defineModel<string>({ required: true });
/**
 * The `replace` event tells the parent component whether the user has already agreed to overwrite the selected file.
 * The parent then does not need to ask again. `picked` follows a choice of a file that was not typed.
 */
const emit = defineEmits<{ replace: [agreed: boolean]; picked: [] }>();
const { t, translateBackend } = useText();
const { bytes, dateTime, number } = useFormat();
const jobs = useJobsStore();
const app = useAppStore();
const openRequests = useRequestsToOpenStore();

const MAX_RECENT_FILES = 6;
const exportFiles = shallowRef<ExportFileList | null>(null);
const problem = ref<string>('');
const hasDialog = computed(() => app.info?.host === 'electron');
const canUpload = computed(() => mode === 'open' && app.info?.host === 'web');
const canDownload = computed(() => mode === 'save' && app.info?.host === 'web');
/** The upload progress from 0 to 1, or null if no upload is running. */
const uploadProgress = ref<number | null>(null);
let uploadController: AbortController | null = null;
const hint = computed(() => {
  if (folders === 'all') return t('file.folderHint');
  // Only in a browser can the path belong to another machine than the user's.
  if (hasDialog.value) return undefined;
  if (folders === 'plain') return t('jobs.form.fileOrFolderHint');
  return t(canDownload.value ? 'jobs.form.fileHintDownload' : 'jobs.form.fileHint');
});
const recent = computed(() => exportFiles.value?.files.slice(0, MAX_RECENT_FILES) ?? []);

let fileAllowedToReplace: string | null = null;
/** The user's consent to overwrite applies only to the file that it was given for. */
watch(file, (newFile) => {
  if (fileAllowedToReplace === null || newFile === fileAllowedToReplace) return;
  fileAllowedToReplace = null;
  emit('replace', false);
});

function describeError(thrown: unknown): string {
  const { message, messageKeyed } = toUiFailure(thrown);
  return translateBackend(messageKeyed ?? message);
}

function pick(chosen: string): void {
  file.value = chosen;
  emit('picked');
}

async function browse(what: typeof mode): Promise<void> {
  try {
    const { file: selected, replace = false } = await jobs.chooseFile(what, file.value === '' ? null : file.value);
    if (selected === null) return;
    pick(selected);
    if (mode !== 'save') return;
    fileAllowedToReplace = replace ? selected : null;
    emit('replace', replace);
  } catch (thrown) {
    problem.value = describeError(thrown);
  }
}

/**
 * Uploads a file from the browser's machine.
 *
 * @param selected The file, or null if the user cancelled the selection.
 */
async function uploadFile(selected: File | null): Promise<void> {
  if (selected === null || uploadProgress.value !== null) return;
  uploadController = new AbortController();
  problem.value = '';
  uploadProgress.value = 0;
  try {
    pick(await jobs.upload(selected, (fraction) => (uploadProgress.value = fraction), uploadController.signal));
  } catch (thrown) {
    if (!isCallCancelledError(thrown)) problem.value = describeError(thrown);
  } finally {
    uploadProgress.value = null;
  }
}
const pickAndUpload = async (): Promise<void> => uploadFile(await pickLocalFile());
onBeforeUnmount(() => uploadController?.abort());

/** Accepts a dropped file. Calling `preventDefault` stops the window's drop handler from also opening it. */
function onDrop(event: DragEvent): void {
  const [droppedFile] = event.dataTransfer?.files ?? [];
  if (canUpload.value && droppedFile !== undefined) {
    event.preventDefault();
    if (event.dataTransfer?.items[0]?.webkitGetAsEntry()?.isDirectory === true)
      problem.value = t('jobs.form.noFolderUpload');
    else void uploadFile(droppedFile);
    return;
  }
  const [droppedPath] = mode === 'open' ? openRequests.pathsOf(event.dataTransfer?.files ?? []) : [];
  if (droppedPath === undefined) return;
  event.preventDefault();
  pick(droppedPath);
}

if (mode === 'open') {
  jobs.files().then(
    (files) => (exportFiles.value = files),
    () => undefined,
  );
}
</script>

<template>
  <div class="file" @dragover="canUpload && $event.preventDefault()" @drop="onDrop">
    <div class="row">
      <TextField
        v-model="file"
        class="grow"
        mono
        :label="t(mode === 'folder' ? 'jobs.form.folder' : 'jobs.form.file')"
        :hint="hint"
        :problem="problem || undefined"
      />
      <Button v-if="hasDialog" class="browse" @click="browse(mode)">{{ t('jobs.form.browse') }}</Button>
      <Button v-if="hasDialog && folders" class="browse" @click="browse('folder')">{{ t('file.chooseFolder') }}</Button>
      <Button
        v-if="canUpload && uploadProgress === null"
        class="browse"
        :title="t('jobs.form.uploadHint')"
        @click="pickAndUpload"
        >{{ t('jobs.form.upload') }}</Button
      >
      <Button v-else-if="canUpload" class="browse numeric" @click="uploadController?.abort()">{{
        t('jobs.form.uploading', { part: number(Math.floor(100 * (uploadProgress ?? 0))) })
      }}</Button>
    </div>
    <div v-if="recent.length > 0" class="recent">
      <p class="caption truncate">{{ t('jobs.form.recentFiles', { folder: exportFiles?.folder ?? '' }) }}</p>
      <button
        v-for="entry in recent"
        :key="entry.file"
        type="button"
        class="entry"
        :class="{ selected: entry.file === file }"
        @click="pick(entry.file)"
      >
        <span class="mono truncate">{{ getBaseName(entry.file) }}</span>
        <span class="numeric">{{ bytes(entry.bytes) }}</span>
        <span class="numeric">{{ dateTime(entry.atMs) }}</span>
      </button>
    </div>
  </div>
</template>

<style scoped>
.row {
  display: flex;
  gap: var(--s-2);
}

.browse {
  margin-top: 20px;
}

.recent {
  margin-top: var(--s-2);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  overflow: hidden;
}

.caption {
  padding: 2px var(--s-2);
  background: var(--bg-sunken);
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.entry {
  display: grid;
  grid-template-columns: 1fr auto auto;
  gap: var(--s-3);
  width: 100%;
  height: var(--row-roomy);
  align-items: center;
  padding: 0 var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-sm);
  text-align: start;
}

.entry:hover {
  background: var(--bg-hover);
}

.entry.selected {
  background: var(--bg-selected);
  color: var(--text);
}
</style>
