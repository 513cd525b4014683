<script setup lang="ts">
/** The form fields for one kind of transfer. */
import { useTimeoutFn } from '@vueuse/core';
import { computed, onBeforeMount, ref, watch } from 'vue';
import { isConfigFormat, suggestConfigFormat } from '#core/model/config-formats.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import type { ExportFileSummary } from '#app/jobs/contract/export-files.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import FilePickerField from '#app/jobs/view/FilePickerField.vue';
import './form-messages.ts';
import ConfigFileFields from './ConfigFileFields.vue';
import DeleteMatchesFields from './DeleteMatchesFields.vue';
import ExportSubtreeField from './ExportSubtreeField.vue';
import ImportTargetFields from './ImportTargetFields.vue';
import ConnectionPathFields from './ConnectionPathFields.vue';
import {
  inferCompressionFromFileName,
  EXPORT_COMPRESSIONS,
  EXPORT_FORMATS,
  suggestFormatFromFileName,
  suggestImportPaths,
  suggestTransferTargetPaths,
  matchFileExtensionToCompression,
  matchFileExtensionToFormat,
  type TransferForm,
  type TransferFormKind,
} from './transfer-form.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const {
  kind,
  connectionId,
  path,
  many = false,
} = defineProps<{
  kind: TransferFormKind | 'deleteMatches';
  /** The connection and the path of the selected znode. */
  connectionId: string;
  path: string;
  /** Whether the transfer covers several selected znodes below `path`. Each of them keeps its name. */
  many?: boolean | undefined;
}>();
const form = defineModel<TransferForm>({ required: true });
/** The `refused` event tells the parent component whether the file is unread or rejected, or still needs a document. */
const emit = defineEmits<{ refused: [is: boolean] }>();
const { t } = useText();
const { bytes, dateTime } = useFormat();
const transfers = useJobsStore();
const connections = useConnectionsStore();

/** A rate limit or an exclusion must not be hidden when the user returns from the preview. */
const hasAdvancedValues = ref(false);
onBeforeMount(() => (hasAdvancedValues.value = form.value.rate !== '' || form.value.exclude !== ''));
watch(
  () => form.value.compression,
  (compression) => {
    form.value.file = matchFileExtensionToCompression(form.value.file, compression);
  },
);

watch(
  () => form.value.format,
  (format, previous) => {
    form.value.file = matchFileExtensionToFormat(form.value.file, format, previous);
    // The consent to replace a file does not cover the content of a folder.
    form.value.overwriteFile = false;
  },
);

// The file extension determines the compression, as on the command line.
watch(
  () => (kind === 'export' ? form.value.file : ''),
  (file) => {
    form.value.compression = inferCompressionFromFileName(file) ?? form.value.compression;
  },
);

/** The format never follows the name by itself, because only the default format keeps everything. */
const suggestedFormat = computed(() => {
  const { file, format, redact } = form.value;
  const suggested = suggestFormatFromFileName(file);
  return suggested === format || format === 'dir' || redact ? null : suggested;
});

const FILE_INFO_DEBOUNCE_MS = 200;
const { result: info, failure: fileFailure, load, clear } = useRequest<ExportFileSummary>();
const readsFile = computed(() => kind === 'import' || (kind === 'compare' && form.value.against === 'file'));
const isWriteJob = computed(() => kind === 'import' || kind === 'copy' || kind === 'move');
const infoText = computed(() => {
  if (info.value === null || form.value.config !== undefined) return '';
  const { format, bytes: size, atMs, source, root } = info.value;
  const params = { format: t(`jobs.form.formats.${format}`), size: bytes(size) };
  if (format === 'dir') return t('transferForm.infoFolder');
  return atMs === null
    ? t('transferForm.infoForeign', params)
    : t('transferForm.info', { ...params, time: dateTime(atMs), source: source ?? '', root: root ?? '' });
});

const importPaths = computed(() => {
  if (kind !== 'import' || info.value === null) return null;
  const target = connections.byId.get(form.value.otherId);
  const { subpath = '/' } = form.value;
  if (describeInvalidPath(subpath) !== null) return null;

  const root = info.value.root && toAbsolutePath(info.value.root, subpath.slice(1));
  const suggested = suggestImportPaths({ ...info.value, root }, path, target?.chroot ?? '', target?.name);
  // The selected znode is the original of the subtree that was found for it, whatever the chroots are.
  return suggested && subpath === info.value.subpath ? { original: path, below: path } : suggested;
});
/** The form has a file from the start only if the user returns from the preview, with a target already selected. */
let previewedFile = '';
onBeforeMount(() => (previewedFile = form.value.file));
/** The target defaults to the selected znode if the export contains it, and otherwise to the export's original path. */
watch(
  () => (info.value?.subpath === undefined ? (importPaths.value?.original ?? path) : path),
  (now, before) => {
    if (previewedFile !== '' && form.value.file === previewedFile) return;
    if (form.value.otherPath === before) form.value.otherPath = now;
  },
);

const workbench = useWorkbenchStore();
/**
 * Suggested target paths for a copy or move. If the user enters a parent path, the usual intention is to put the znode
 * below that parent with its current name, so that path is suggested.
 */
const suggestedPaths = computed(() => {
  if (many || (kind !== 'copy' && kind !== 'move')) return [];
  const { otherId, otherPath } = form.value;
  return suggestTransferTargetPaths(path, otherPath, workbench.getWorkspace(otherId)?.lastFolder ?? null);
});

const lacksDocument = computed(() => {
  const { config } = form.value;
  if (!readsFile.value || config?.document !== undefined) return false;
  if (info.value === null) return config !== undefined || suggestConfigFormat(form.value.file.trim()) !== null;
  const { documents = [] } = info.value;
  return documents.length > 1 && documents.some(({ isConditional }) => isConditional);
});
const fileToRead = computed(() => (readsFile.value ? form.value.file.trim() : ''));
// Before the reply, the job would take the whole export for the selected znode.
watch(
  () => (fileToRead.value !== '' && info.value === null) || lacksDocument.value,
  (isRefused) => emit('refused', isRefused),
  { immediate: true },
);

function inspectFile(signal: AbortSignal): Promise<ExportFileSummary> {
  const { name = '', chroot = '' } = connections.byId.get(connectionId) ?? {};
  return transfers.fileInfo(fileToRead.value, form.value.config?.format ?? 'infer', { name, chroot, path }, signal);
}
// The pause is shorter than that of `loadDebounced`, because the default target of an import depends on the reply.
const infoTimer = useTimeoutFn(() => fileToRead.value !== '' && load(inspectFile), FILE_INFO_DEBOUNCE_MS);
watch(info, (summary) => {
  if (summary?.format === 'zooscope') form.value.subpath ??= summary.subpath ?? '/';
  if (isConfigFormat(summary?.format)) form.value.config ??= { format: summary.format };
});
watch([fileToRead, () => form.value.config?.format], ([file, format], [previousFile]) => {
  if (file === previousFile && format !== undefined && format === info.value?.format) return;
  // A format that came from the name, and the number of a document, mean nothing for another file.
  // Another `.json` file may be an export, so its format is inferred again.
  const isOutdated =
    file !== previousFile && format === suggestConfigFormat(previousFile, true) && format !== suggestConfigFormat(file);
  if (format !== undefined) form.value.config = isOutdated ? undefined : { format, keys: form.value.config?.keys };
  form.value.subpath = undefined;
  clear();
  infoTimer.start();
});
</script>

<template>
  <div class="stack gap-3">
    <FilePickerField
      v-if="kind === 'export' || readsFile"
      v-model="form.file"
      :mode="kind !== 'export' ? 'open' : form.format === 'dir' ? 'folder' : 'save'"
      :folders="readsFile ? 'plain' : undefined"
      @replace="form.overwriteFile = $event"
    />
    <template v-if="kind === 'export'">
      <Select
        v-model="form.format"
        :disabled="form.redact"
        :label="t('transferForm.format')"
        :options="EXPORT_FORMATS.map((value) => ({ value, label: t(`transferForm.exportFormats.${value}`) }))"
      />
      <div v-if="suggestedFormat" class="suggestions">
        <span class="text-warning" role="status">{{ t('transferForm.otherExtension') }}</span>
        <Button size="small" @click="form.format = suggestedFormat">{{
          t('transferForm.useFormat', { format: t(`transferForm.exportFormats.${suggestedFormat}`) })
        }}</Button>
      </div>
      <p v-if="form.format !== 'zooscope'" class="info">
        {{ t(`transferForm.${isConfigFormat(form.format) ? 'config' : form.format}Limits`) }}
      </p>
      <p v-if="!form.redact" class="info">
        {{ t(form.format === 'zooscope' && form.acl ? 'transferForm.plainTextWithAcls' : 'transferForm.plainText') }}
      </p>
    </template>
    <ConfigFileFields
      v-if="readsFile"
      v-model="form.config"
      :documents="info?.documents"
      :sample-key="info?.sampleKey"
      :target-id="kind === 'import' ? form.otherId : null"
    />
    <Select
      v-if="kind === 'export' && form.format !== 'dir'"
      v-model="form.compression"
      :label="t('transferForm.compression')"
      :options="EXPORT_COMPRESSIONS.map((value) => ({ value, label: t(`transferForm.compressions.${value}`) }))"
    />
    <p v-if="infoText" class="info">{{ infoText }}</p>
    <ExportSubtreeField v-if="info && form.subpath !== undefined" v-model="form.subpath" />
    <ErrorNote v-if="fileFailure" :failure="fileFailure" :title="t('transferForm.badFile')" />
    <ImportTargetFields
      v-if="kind === 'import'"
      v-model:connection-id="form.otherId"
      v-model:path="form.otherPath"
      :import-paths="importPaths"
    />
    <ConnectionPathFields
      v-if="kind === 'copy' || kind === 'move' || (kind === 'compare' && form.against === 'live')"
      v-model:connection-id="form.otherId"
      v-model:path="form.otherPath"
      :writing="isWriteJob"
    />
    <p v-if="many && isWriteJob" class="info">{{ t('transferForm.manyBelow') }}</p>
    <div v-if="suggestedPaths.length > 0" class="suggestions">
      <Button
        v-for="suggestedPath in suggestedPaths"
        :key="suggestedPath"
        size="small"
        @click="form.otherPath = suggestedPath"
        >{{ t('transferForm.usePath', { path: suggestedPath }) }}</Button
      >
    </div>
    <DeleteMatchesFields v-if="kind === 'deleteMatches'" v-model="form" :path="path" />
    <div v-else-if="!isWriteJob" class="stack">
      <Checkbox
        v-if="kind === 'export' && form.format === 'zooscope'"
        v-model="form.redact"
        :label="t('jobs.form.redact')"
        :hint="form.redact ? t('jobs.form.redactHint') : undefined"
      />
      <Checkbox v-if="form.format === 'zooscope' && !form.redact" v-model="form.acl" :label="t('transferForm.acl')" />
      <Checkbox
        v-model="form.ephemerals"
        :label="t('transferForm.ephemerals')"
        :hint="kind === 'export' && form.format === 'zooscope' ? t('transferForm.ephemeralsHint') : undefined"
      />
      <Checkbox
        v-if="kind === 'export'"
        v-model="form.overwriteFile"
        :label="t(form.format === 'dir' ? 'transferForm.overwriteFolder' : 'transferForm.overwriteFile')"
      />
      <Checkbox
        v-if="form.format === 'dir' && form.overwriteFile"
        v-model="form.removeExtra"
        :label="t('transferForm.removeExtraFiles')"
      />
    </div>
    <details :open="hasAdvancedValues">
      <summary>{{ t('transferForm.advanced') }}</summary>
      <TextField
        v-if="kind !== 'move' && kind !== 'deleteMatches' && !many"
        v-model="form.exclude"
        class="exclude"
        mono
        :rows="2"
        :label="t('transferForm.exclude')"
        :hint="t('transferForm.excludeHint')"
      />
      <TextField
        v-model="form.rate"
        class="rate"
        type="number"
        :label="t('jobs.form.rate')"
        :hint="t('jobs.form.rateHint')"
      />
    </details>
  </div>
</template>

<style scoped>
.info {
  margin-top: calc(-1 * var(--s-2));
  color: var(--text-muted);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}

.suggestions {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
  margin-top: calc(-1 * var(--s-1));
}

summary {
  width: fit-content;
  color: var(--text-muted);
  cursor: pointer;
}

.exclude,
.rate {
  margin-top: var(--s-2);
}

.rate :deep(input) {
  max-width: 160px;
}
</style>
