<script setup lang="ts">
/**
 * Previews and starts a job that deletes a subtree, or the matches of a filter. On a production connection, the user
 * must type the name of the znode.
 */
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatZnodeLabel, matchesTypedZnodeName } from '#core/values/readable-names.ts';
import AllowWritesButton from '#app/connections/view/AllowWritesButton.vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import JobFilter from '#app/jobs/view/JobFilter.vue';
import { parseJobRateLimit } from '#app/jobs/view/read-rate.ts';
import { isJobActive, useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useJobOutcomeReporter } from '#app/jobs/view/use-job-outcome-reporter.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ConnectionBadge from '#app/connections/view/ConnectionBadge.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import DeletionPreviewPane from './DeletionPreviewPane.vue';
import {
  buildDeleteMatchesSpec,
  createTransferForm,
  type DeletionJobSpec,
  type TransferForm,
} from './transfer-form.ts';
import TransferFormFields from './TransferFormFields.vue';

const {
  connectionId,
  path,
  filter = undefined,
} = defineProps<{
  connectionId: string;
  path: string;
  /** Without a filter, the whole subtree is deleted, and the preview starts immediately. */
  filter?: string | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const jobs = useJobsStore();
const connections = useConnectionsStore();
const showJobResult = useJobOutcomeReporter();
const { busy, failure, attempt } = useRequest();

const form = ref<TransferForm>(createTransferForm({ otherId: connectionId, otherPath: path }));
const previewed = shallowRef<DeletionJobSpec | null>(null);
const previewId = ref<string>('');
const typedName = ref<string>('');

const name = computed(() => getZnodeName(path) || '/');
const spec = computed((): DeletionJobSpec | null =>
  filter === undefined
    ? { kind: 'delete', connectionId, path, acl: true, ephemerals: true }
    : buildDeleteMatchesSpec({ connectionId, path, filter }, form.value),
);
const preview = computed(() => jobs.byId.get(previewId.value));
const deletions = computed(() => preview.value?.counts.remove ?? 0);
const hasWork = computed(() => preview.value?.state === 'done' && deletions.value > 0);
const connection = computed(() => connections.byId.get(connectionId));
const isProduction = computed(() => connection.value?.environment === 'production');
const canDelete = computed(
  () =>
    hasWork.value &&
    connection.value?.readOnly === false &&
    (!isProduction.value || matchesTypedZnodeName(typedName.value, name.value)),
);

async function startPreview(): Promise<void> {
  const requested = spec.value;
  if (busy.value || requested === null) return;
  typedName.value = '';
  previewed.value = requested;
  await attempt(async () => {
    const { jobId } = await jobs.startReadJob(requested, true);
    // The preview must describe the job that would run, so ignore the reply if the user has gone back meanwhile.
    if (previewed.value === requested) previewId.value = jobId;
  });
}

/** Ties a filtered deletion to its preview, so that it deletes nothing that appeared or changed afterwards. */
function withPreviewBaseline(requested: DeletionJobSpec): DeletionJobSpec {
  const job = preview.value;
  if (requested.kind !== 'deleteMatches' || job?.zxidBefore == null) return requested;
  return { ...requested, baseline: { atMs: job.startedAtMs, zxid: job.zxidBefore } };
}

async function remove(): Promise<void> {
  const requested = previewed.value;
  // The button is disabled while the job starts, but Enter in the confirmation field still calls this function.
  if (busy.value || !canDelete.value || requested === null) return;
  await attempt(async () => {
    const rate = parseJobRateLimit(form.value.rate);
    await showJobResult(await jobs.startWriteJob(withPreviewBaseline(requested), previewId.value, rate));
    emit('close');
  });
}

function discardPreview(): void {
  const job = preview.value;
  previewId.value = '';
  previewed.value = null;
  if (job !== undefined && isJobActive(job)) void jobs.control(job.jobId, 'cancel').catch(() => undefined);
}

const open = computed({ get: () => true, set: (next) => next || emit('close') });
onBeforeUnmount(discardPreview);
if (filter === undefined) void startPreview();
</script>

<template>
  <Dialog
    v-model:open="open"
    persistent
    :title="t(`transfer.titles.${filter === undefined ? 'delete' : 'deleteMatches'}`, { name: formatZnodeLabel(name) })"
    :width="previewed === null ? 620 : 860"
  >
    <p class="route source"><ConnectionBadge :connection-id="connectionId" /><NodeName :path="path" full /></p>
    <JobFilter
      v-if="filter !== undefined"
      class="route"
      :filter="filter"
      :keep-newest="previewed?.kind === 'deleteMatches' ? previewed.keepNewest : 0"
    />
    <form v-if="previewed === null" @submit.prevent="startPreview">
      <TransferFormFields v-model="form" kind="deleteMatches" :path="path" />
      <button type="submit" hidden />
    </form>
    <template v-else>
      <p class="nothing-yet">{{ t('transfer.preview.title') }}</p>
      <DeletionPreviewPane v-if="preview" :job="preview" />
    </template>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('jobs.form.failed')" />
    <template #confirm>
      <TextField
        v-if="isProduction && hasWork"
        v-model="typedName"
        mono
        :label="t('common.typeName', { name: formatZnodeLabel(name), connection: connection?.name ?? '' })"
        @keydown.enter="remove"
      />
    </template>
    <template #footer>
      <Button v-if="previewed !== null && filter !== undefined" class="aside" @click="discardPreview">{{
        t('jobReview.back')
      }}</Button>
      <AllowWritesButton v-if="preview" :connection-id="connectionId" />
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button v-if="previewed === null" variant="primary" :disabled="spec === null" :busy="busy" @click="startPreview">
        {{ t('jobs.form.start.preview') }}
      </Button>
      <Button v-else variant="danger" :disabled="!canDelete" :busy="busy" @click="remove">
        {{ count('jobReview.apply.delete', deletions) }}
      </Button>
    </template>
  </Dialog>
</template>

<style scoped>
.route {
  margin-bottom: var(--s-3);
}

.source {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  overflow-wrap: anywhere;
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
