<script setup lang="ts">
/**
 * The dialog for export, import, copy, move and compare. It shows a form, then a preview if the job writes, and only
 * then starts the job. Nothing is written without a preview. On a production connection, the user must type the name of
 * the target znode.
 */
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import { isTyped, visible } from '../../../core/model/visible-text.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import { selectionChoices } from '../../../app/view/base/selection-choices.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { isRunning, useTransfersStore, type TransferWork } from '../../../app/view/stores/jobs.ts';
import Button from '../../../app/view/components/base/Button.vue';
import AllowWrites from '../../../app/view/components/connection/AllowWrites.vue';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import Dialog from '../../../app/view/components/base/Dialog.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { useAttempt } from '../../../app/view/components/base/use-attempt.ts';
import { useOtherEnd } from './use-other-end.ts';
import PreviewPane from './PreviewPane.vue';
import TransferFields from './TransferFields.vue';
import { isPutBack, routeOfJob } from '../../../app/view/components/jobs/job-words.ts';
import { readRate } from '../../../app/view/components/jobs/read-rate.ts';
import { mayRemoveExtra, newForm, workOf, type TransferForm, type TransferKind } from './transfer-form.ts';
import { useJobEnd } from '../../../app/view/components/jobs/use-job-end.ts';

type WritingWork = Exclude<TransferWork, { kind: 'export' | 'compare' }>;

const {
  kind,
  connectionId,
  path,
  only = undefined,
  exact = false,
  ready = null,
} = defineProps<{
  kind: TransferKind;
  connectionId: string;
  path: string;
  /** Limits an export or a copy to these znodes. The paths are relative to `path`. */
  only?: readonly string[] | undefined;
  /** Whether `only` holds search results. Their descendants are excluded unless the user opts in. */
  exact?: boolean | undefined;
  /** A complete job specification. If it is given, the form is skipped and the preview starts immediately. */
  ready?: WritingWork | null | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const transfers = useTransfersStore();
const connections = useConnectionsStore();
const showEnd = useJobEnd();

const other = useOtherEnd({ kind, connectionId, path, many: only !== undefined });
const form = ref<TransferForm>(newForm({ otherId: other.id, otherPath: other.pathAt(other.id) }));
watch(
  () => form.value.otherId,
  (now, before) => {
    const suggested = other.pathAt;
    // Update the suggested path only if the user has not edited it.
    if (form.value.otherPath === suggested(before)) form.value.otherPath = suggested(now);
  },
);
const work = shallowRef<WritingWork | null>(ready);
const previewId = ref<string | null>(null);
const { busy, failure, attempt } = useAttempt();
const typed = ref<string>('');
const refused = ref<boolean>(false);
const withDescendants = ref<boolean>(!exact);
const choices = computed(() => (only === undefined ? null : selectionChoices(only, withDescendants.value)));

/** Whether the job applies only selected znodes, such as those selected in a comparison. */
const isPart = ready?.kind === 'write' && ready.only !== null;
const putsBack = ready !== null && isPutBack(ready);
const reads = computed(() => kind === 'export' || kind === 'compare');
const name = computed(() => nodeName(path) || '/');
const asked = computed<TransferWork | null>(() => {
  const { value } = form;
  return workOf(
    kind,
    connectionId,
    path,
    mayRemoveExtra(value) ? value : { ...value, removeExtra: false },
    choices.value,
  );
});
const preview = computed(() => (previewId.value === null ? undefined : transfers.byId.get(previewId.value)));
const changes = computed(() =>
  preview.value === undefined
    ? 0
    : preview.value.counts.create + preview.value.counts.change + preview.value.counts.remove,
);
const targetName = computed(() => (work.value === null ? '' : nodeName(work.value.path) || '/'));
const target = computed(() => connections.byId.get(work.value?.connectionId ?? ''));
const production = computed(() => target.value?.environment === 'production');
const mayWrite = computed(
  () =>
    preview.value?.state === 'done' &&
    changes.value > 0 &&
    (!production.value || isTyped(typed.value, targetName.value)) &&
    target.value?.readOnly === false,
);
/**
 * The action named on the submit button. A job that skipped the form can be a deletion, a restore or part of a
 * comparison.
 */
const does = computed(() => {
  if (kind === 'import' || kind === 'move' || kind === 'delete') return kind;
  if (putsBack) return 'putBack';
  return isPart ? 'apply' : 'copy';
});
const titleKey = computed(() =>
  isPart
    ? t(putsBack ? 'jobs.kinds.putBack' : 'jobs.compare.apply')
    : t(`transfer.titles.${kind}`, {
        name: only === undefined ? visible(name.value) : count('transfer.chosenNodes', only.length),
      }),
);

/** Starts a read-only job directly, or starts the preview of a job that writes. */
function begin(): Promise<void> {
  return attempt(async () => {
    const wanted = asked.value;
    if (wanted === null || refused.value) return;
    if (wanted.kind === 'export' || wanted.kind === 'compare') {
      const job = await transfers.read(wanted, false, readRate(form.value.rate));
      await showEnd(job);
      emit('close');
      return;
    }
    work.value = wanted;
    await makePreview();
  });
}

async function makePreview(): Promise<void> {
  typed.value = '';
  if (work.value !== null) previewId.value = (await transfers.read(work.value, true)).jobId;
}

/** Repeats the preview after the user has confirmed that the export file was edited on purpose. */
function takeEdited(): Promise<void> {
  const asked = work.value;
  if (asked?.kind === 'write' && asked.from.kind === 'file')
    work.value = { ...asked, from: { ...asked.from, edited: true } };
  return attempt(makePreview);
}

function write(): Promise<void> {
  return attempt(async () => {
    if (!mayWrite.value || work.value === null) return;
    const job = await transfers.write(work.value, previewId.value, readRate(form.value.rate));
    if (ready === null) other.remember(work.value);
    await showEnd(job);
    emit('close');
  });
}

function back(): void {
  dropPreview();
  work.value = null;
}

function dropPreview(): void {
  const job = preview.value;
  previewId.value = null;
  if (job !== undefined && isRunning(job)) void transfers.control(job.jobId, 'cancel').catch(() => undefined);
}

const open = computed({ get: () => true, set: (next) => next || emit('close') });
onBeforeUnmount(dropPreview);

if (ready !== null) void attempt(makePreview);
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
  <Dialog v-model:open="open" persistent :title="titleKey" :width="work === null ? 620 : 860">
    <p v-if="!preview && kind !== 'import'" class="path mono selectable">{{ visible(path) }}</p>
    <p v-else-if="preview" class="path route selectable">
      <span v-for="(end, i) in routeOfJob(preview)" :key="i" class="end">
        <span v-if="i > 0" aria-hidden="true">→</span>
        <strong v-if="end.name">{{ end.name }}</strong>
        <span class="mono">{{ visible(end.place) }}</span>
      </span>
    </p>
    <form v-if="work === null" @submit.prevent="begin">
      <TransferFields v-model="form" :kind="kind" :path="path" :many="only !== undefined" @refused="refused = $event" />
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
      <PreviewPane v-if="preview" :job="preview" @take-edited="takeEdited" />
    </template>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('jobs.form.failed')" />
    <template #confirm>
      <TextField
        v-if="work !== null && production && changes > 0 && preview?.state === 'done'"
        v-model="typed"
        mono
        :label="t('common.typeName', { name: visible(targetName), connection: target?.name ?? '' })"
        @keydown.enter="write"
      />
    </template>
    <template #footer>
      <Button v-if="work !== null && ready === null" class="aside" @click="back">{{
        t('transfer.preview.back')
      }}</Button>
      <AllowWrites v-if="preview && target" :connection-id="target.connectionId" />
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button v-if="work === null" variant="primary" :disabled="asked === null || refused" :busy="busy" @click="begin">
        {{ t(`jobs.form.start.${kind === 'export' ? 'export' : reads ? 'compare' : 'preview'}`) }}
      </Button>
      <Button
        v-else
        :variant="production || (preview?.counts.remove ?? 0) > 0 ? 'danger' : 'primary'"
        :disabled="!mayWrite"
        :busy="busy"
        @click="write"
      >
        {{ count(`transfer.preview.go.${does}`, changes) }}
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
