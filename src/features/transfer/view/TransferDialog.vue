<script setup lang="ts">
/**
 * The dialog for export, import, copy, move and compare. It shows a form, then a preview if the job writes, and only
 * then starts the job. Nothing is written without a preview. On a production connection, the user must type the name of
 * the target znode.
 */
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import { matchesTypedConfirmation, escapeForDisplay } from '../../../core/model/display-escape.ts';
import { getZnodeName } from '../../../core/model/znode-path.ts';
import { listSelectedPathsForTransfer } from '../../../app/view/base/selection-choices.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { isJobActive, useJobsStore, type TransferJobSpec } from '../../../app/view/stores/jobs.ts';
import Button from '../../../app/view/components/base/Button.vue';
import AllowWritesButton from '../../../app/view/components/connection/AllowWritesButton.vue';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import Dialog from '../../../app/view/components/base/Dialog.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { useAsyncActionState } from '../../../app/view/components/base/use-attempt.ts';
import { useDefaultTransferDestination } from './use-transfer-target.ts';
import TransferPreviewPane from './TransferPreviewPane.vue';
import TransferFormFields from './TransferFormFields.vue';
import { isRestoreJobSpec, listJobSourceAndTarget } from '../../../app/view/components/jobs/job-display.ts';
import { parseJobRateLimit } from '../../../app/view/components/jobs/read-rate.ts';
import {
  canDeleteExtraNodes,
  createTransferForm,
  buildTransferJobSpec,
  type TransferForm,
  type TransferDialogJobKind,
} from './transfer-form.ts';
import { useJobOutcomeReporter } from '../../../app/view/components/jobs/use-job-outcome.ts';

type WriteJobSpec = Exclude<TransferJobSpec, { kind: 'export' | 'compare' }>;

const {
  kind,
  connectionId,
  path,
  only = undefined,
  exact = false,
  ready = null,
} = defineProps<{
  kind: TransferDialogJobKind;
  connectionId: string;
  path: string;
  /** Limits an export or a copy to these znodes. The paths are relative to `path`. */
  only?: readonly string[] | undefined;
  /**
   * Whether the paths in `only` are search results. If so, the descendants of those znodes are left out by default. The
   * user can choose to include them.
   */
  exact?: boolean | undefined;
  /** A complete job specification. If it is given, the form is skipped and the preview starts immediately. */
  ready?: WriteJobSpec | null | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const transfers = useJobsStore();
const connections = useConnectionsStore();
const showJobResult = useJobOutcomeReporter();

const otherEndpoint = useDefaultTransferDestination({ kind, connectionId, path, many: only !== undefined });
const form = ref<TransferForm>(
  createTransferForm({ otherId: otherEndpoint.id, otherPath: otherEndpoint.getDefaultPath(otherEndpoint.id) }),
);
watch(
  () => form.value.otherId,
  (now, before) => {
    const suggested = otherEndpoint.getDefaultPath;
    // Update the suggested path only if the user has not edited it.
    if (form.value.otherPath === suggested(before)) form.value.otherPath = suggested(now);
  },
);
const writeSpec = shallowRef<WriteJobSpec | null>(ready);
const previewId = ref<string | null>(null);
const { busy, failure, attempt } = useAsyncActionState();
const typedName = ref<string>('');
const isFileRejected = ref<boolean>(false);
const withDescendants = ref<boolean>(!exact);
const choices = computed(() => (only === undefined ? null : listSelectedPathsForTransfer(only, withDescendants.value)));

/** Whether the job applies only selected znodes, such as those selected in a comparison. */
const isComparisonSubset = ready?.kind === 'write' && ready.only !== null;
const isRestore = ready !== null && isRestoreJobSpec(ready);
const isReadOnlyJob = computed(() => kind === 'export' || kind === 'compare');
const name = computed(() => getZnodeName(path) || '/');
const spec = computed<TransferJobSpec | null>(() => {
  const { value } = form;
  return buildTransferJobSpec(
    kind,
    connectionId,
    path,
    canDeleteExtraNodes(value) ? value : { ...value, removeExtra: false },
    choices.value,
  );
});
const preview = computed(() => (previewId.value === null ? undefined : transfers.byId.get(previewId.value)));
const changeCount = computed(() =>
  preview.value === undefined
    ? 0
    : preview.value.counts.create + preview.value.counts.change + preview.value.counts.remove,
);
const targetName = computed(() => (writeSpec.value === null ? '' : getZnodeName(writeSpec.value.path) || '/'));
const target = computed(() => connections.byId.get(writeSpec.value?.connectionId ?? ''));
const production = computed(() => target.value?.environment === 'production');
const canWrite = computed(
  () =>
    preview.value?.state === 'done' &&
    changeCount.value > 0 &&
    (!production.value || matchesTypedConfirmation(typedName.value, targetName.value)) &&
    target.value?.readOnly === false,
);
/**
 * The action that the submit button is labelled with. It is usually `copy`, `move` or `import`. If the dialog was
 * opened with a fully specified job (`ready`), the action can also be `delete`, `putBack` (restore) or `apply` (apply
 * the differences from a comparison).
 */
const submitAction = computed(() => {
  if (kind === 'import' || kind === 'move' || kind === 'delete') return kind;
  if (isRestore) return 'putBack';
  return isComparisonSubset ? 'apply' : 'copy';
});
const title = computed(() =>
  isComparisonSubset
    ? t(isRestore ? 'jobs.kinds.putBack' : 'jobs.compare.apply')
    : t(`transfer.titles.${kind}`, {
        name: only === undefined ? escapeForDisplay(name.value) : count('transfer.chosenNodes', only.length),
      }),
);

/** Starts a read-only job directly, or starts the preview of a job that writes. */
function submitForm(): Promise<void> {
  return attempt(async () => {
    const requestedSpec = spec.value;
    if (requestedSpec === null || isFileRejected.value) return;
    if (requestedSpec.kind === 'export' || requestedSpec.kind === 'compare') {
      const job = await transfers.startReadJob(requestedSpec, false, parseJobRateLimit(form.value.rate));
      await showJobResult(job);
      emit('close');
      return;
    }
    writeSpec.value = requestedSpec;
    await startPreview();
  });
}

async function startPreview(): Promise<void> {
  typedName.value = '';
  if (writeSpec.value !== null) previewId.value = (await transfers.startReadJob(writeSpec.value, true)).jobId;
}

/** Repeats the preview after the user has confirmed that the export file was edited on purpose. */
function acceptEditedFile(): Promise<void> {
  const spec = writeSpec.value;
  if (spec?.kind === 'write' && spec.from.kind === 'file')
    writeSpec.value = { ...spec, from: { ...spec.from, edited: true } };
  return attempt(startPreview);
}

function write(): Promise<void> {
  return attempt(async () => {
    if (!canWrite.value || writeSpec.value === null) return;
    const job = await transfers.startWriteJob(writeSpec.value, previewId.value, parseJobRateLimit(form.value.rate));
    if (ready === null) otherEndpoint.remember(writeSpec.value);
    await showJobResult(job);
    emit('close');
  });
}

function backToForm(): void {
  discardPreview();
  writeSpec.value = null;
}

function discardPreview(): void {
  const job = preview.value;
  previewId.value = null;
  if (job !== undefined && isJobActive(job)) void transfers.control(job.jobId, 'cancel').catch(() => undefined);
}

const open = computed({ get: () => true, set: (next) => next || emit('close') });
onBeforeUnmount(discardPreview);

if (ready !== null) void attempt(startPreview);
if (kind === 'export') {
  transfers.suggestFile(connectionId, path).then(
    (file) => {
      if (form.value.file === '') form.value.file = file;
    },
    () => undefined,
  );
}
</script>

<template>
  <Dialog v-model:open="open" persistent :title="title" :width="writeSpec === null ? 620 : 860">
    <p v-if="!preview && kind !== 'import'" class="path mono selectable">{{ escapeForDisplay(path) }}</p>
    <p v-else-if="preview" class="path route selectable">
      <span v-for="(end, i) in listJobSourceAndTarget(preview)" :key="i" class="end">
        <span v-if="i > 0" aria-hidden="true">→</span>
        <strong v-if="end.name">{{ end.name }}</strong>
        <span class="mono">{{ escapeForDisplay(end.place) }}</span>
      </span>
    </p>
    <form v-if="writeSpec === null" @submit.prevent="submitForm">
      <TransferFormFields
        v-model="form"
        :kind="kind"
        :path="path"
        :many="only !== undefined"
        @refused="isFileRejected = $event"
      />
      <Checkbox
        v-if="exact"
        v-model="withDescendants"
        class="descendants"
        :label="t('transfer.form.withDescendants')"
        :hint="t('transfer.form.parentsIncluded')"
      />
    </form>
    <template v-else>
      <p class="nothing-yet">{{ t('transfer.preview.title') }}</p>
      <TransferPreviewPane v-if="preview" :job="preview" @take-edited="acceptEditedFile" />
    </template>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('jobs.form.failed')" />
    <template #confirm>
      <TextField
        v-if="writeSpec !== null && production && changeCount > 0 && preview?.state === 'done'"
        v-model="typedName"
        mono
        :label="t('common.typeName', { name: escapeForDisplay(targetName), connection: target?.name ?? '' })"
        @keydown.enter="write"
      />
    </template>
    <template #footer>
      <Button v-if="writeSpec !== null && ready === null" class="aside" @click="backToForm">{{
        t('transfer.preview.back')
      }}</Button>
      <AllowWritesButton v-if="preview && target" :connection-id="target.connectionId" />
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button
        v-if="writeSpec === null"
        variant="primary"
        :disabled="spec === null || isFileRejected"
        :busy="busy"
        @click="submitForm"
      >
        {{ t(`jobs.form.start.${kind === 'export' ? 'export' : isReadOnlyJob ? 'compare' : 'preview'}`) }}
      </Button>
      <Button
        v-else
        :variant="production || (preview?.counts.remove ?? 0) > 0 ? 'danger' : 'primary'"
        :disabled="!canWrite"
        :busy="busy"
        @click="write"
      >
        {{ count(`transfer.preview.go.${submitAction}`, changeCount) }}
      </Button>
    </template>
  </Dialog>
</template>

<style scoped>
.descendants {
  margin-top: var(--s-3);
}

.path {
  margin-bottom: var(--s-3);
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.route {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-2);
}

.end {
  display: inline-flex;
  flex-wrap: wrap;
  gap: 0 var(--s-2);
}

.end strong {
  color: var(--text);
  font-weight: var(--weight-medium);
}

.nothing-yet {
  margin-bottom: var(--s-2);
  font-weight: var(--weight-medium);
}

.failure {
  margin-top: var(--s-3);
}

.aside {
  margin-inline-end: auto;
}
</style>
