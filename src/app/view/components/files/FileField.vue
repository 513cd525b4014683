<script setup lang="ts">
/**
 * A field for a file on the machine that runs Zooscope. The user can type the path, use the native file dialog (desktop
 * app), upload a file (browser), or pick one from the exports folder.
 */
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { failureOf, isCancelled } from '../../stores/backend.ts';
import { useAppStore } from '../../stores/app.ts';
import { useArrivalsStore } from '../../stores/arrivals.ts';
import { useTransfersStore, type ExportFiles } from '../../stores/jobs.ts';
import Button from '../base/Button.vue';
import TextField from '../base/TextField.vue';
import { pickFile } from '../node/files.ts';

const { mode, folders = false } = defineProps<{ mode: 'open' | 'save'; folders?: boolean }>();
const file = defineModel<string>({ required: true });
/** `replace` reports whether the user has already agreed to replace the file, so that the user is not asked twice. */
const emit = defineEmits<{ replace: [agreed: boolean] }>();
const { t } = useText();
const { bytes, dateTime, number } = useFormat();
const transfers = useTransfersStore();
const app = useAppStore();
const arrivals = useArrivalsStore();

const SHOWN_MAX = 6;
const found = shallowRef<ExportFiles | null>(null);
const problem = ref<string>('');
const hasDialog = computed(() => app.info?.host === 'electron');
const uploads = computed(() => mode === 'open' && app.info?.host === 'web');
const downloads = computed(() => mode === 'save' && app.info?.host === 'web');
/** The upload progress from 0 to 1, or null if no upload is running. */
const arrived = ref<number | null>(null);
let stop: AbortController | null = null;
const recent = computed(() => found.value?.files.slice(0, SHOWN_MAX) ?? []);

let agreed: string | null = null;
/** The user's consent to overwrite applies only to the file that it was given for. */
watch(file, (now) => {
  if (agreed === null || now === agreed) return;
  agreed = null;
  emit('replace', false);
});

async function browse(what: typeof mode | 'folder'): Promise<void> {
  try {
    const { file: chosen, replace = false } = await transfers.chooseFile(what, file.value === '' ? null : file.value);
    if (chosen === null) return;
    file.value = chosen;
    if (mode === 'open') return;
    agreed = replace ? chosen : null;
    emit('replace', replace);
  } catch (thrown) {
    problem.value = failureOf(thrown).message;
  }
}

/**
 * Uploads a file from the browser's machine.
 *
 * @param selected The file, or null if the user cancelled the selection.
 */
async function bring(chosen: File | null): Promise<void> {
  if (chosen === null || arrived.value !== null) return;
  stop = new AbortController();
  problem.value = '';
  arrived.value = 0;
  try {
    file.value = await transfers.upload(chosen, (part) => (arrived.value = part), stop.signal);
  } catch (thrown) {
    if (!isCancelled(thrown)) problem.value = failureOf(thrown).message;
  } finally {
    arrived.value = null;
  }
}
const upload = async (): Promise<void> => bring(await pickFile());
onBeforeUnmount(() => stop?.abort());

/** Accepts a dropped file. Calling `preventDefault` stops the window's drop handler from also opening it. */
function onDrop(event: DragEvent): void {
  const [brought] = event.dataTransfer?.files ?? [];
  if (uploads.value && brought !== undefined) {
    event.preventDefault();
    void bring(brought);
    return;
  }
  const [dropped] = mode === 'open' ? arrivals.pathsOf(event.dataTransfer?.files ?? []) : [];
  if (dropped === undefined) return;
  event.preventDefault();
  file.value = dropped;
}

if (mode === 'open') {
  transfers.files().then(
    (files) => (found.value = files),
    () => undefined,
  );
}
const nameOf = (path: string): string => path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
</script>

<template>
  <div class="file" @dragover="uploads && $event.preventDefault()" @drop="onDrop">
    <div class="row">
      <TextField
        v-model="file"
        class="name"
        mono
        :label="t('jobs.form.file')"
        :hint="t(folders ? 'file.folderHint' : downloads ? 'jobs.form.fileHintDownload' : 'jobs.form.fileHint')"
        :problem="problem || undefined"
      />
      <Button v-if="hasDialog" class="browse" @click="browse(mode)">{{ t('jobs.form.browse') }}</Button>
      <Button v-if="hasDialog && folders" class="browse" @click="browse('folder')">{{ t('file.chooseFolder') }}</Button>
      <Button v-if="uploads && arrived === null" class="browse" :title="t('jobs.form.uploadHint')" @click="upload">{{
        t('jobs.form.upload')
      }}</Button>
      <Button v-else-if="uploads" class="browse numeric" @click="stop?.abort()">{{
        t('jobs.form.uploading', { part: number(Math.floor(100 * (arrived ?? 0))) })
      }}</Button>
    </div>
    <div v-if="recent.length > 0" class="recent">
      <p class="caption truncate">{{ t('jobs.form.recentFiles', { folder: found?.folder ?? '' }) }}</p>
      <button
        v-for="entry in recent"
        :key="entry.file"
        type="button"
        class="entry"
        :class="{ chosen: entry.file === file }"
        @click="file = entry.file"
      >
        <span class="mono truncate">{{ nameOf(entry.file) }}</span>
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

.name {
  flex: 1;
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

.entry.chosen {
  background: var(--bg-selected);
  color: var(--text);
}
</style>
