<script setup lang="ts">
/**
 * Previews and starts a job that deletes a subtree, or the matches of a filter. On a production connection, the user
 * must type the name of the znode.
 */
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { getJobConfirmation, getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import JobFilter from '#app/jobs/view/JobFilter.vue';
import { parseJobRateLimit } from '#app/jobs/view/read-rate.ts';
import { isSavingDecided, type SavingChoice } from '#app/jobs/view/saving-choice.ts';
import SavingChoiceField from '#app/jobs/view/SavingChoiceField.vue';
import { isJobActive, useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useJobOutcomeReporter } from '#app/jobs/view/use-job-outcome-reporter.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ConnectionBadge from '#app/connections/view/ConnectionBadge.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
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
const showJobResult = useJobOutcomeReporter();
const { busy, failure, attempt } = useRequest();

const form = ref<TransferForm>(createTransferForm({ otherId: connectionId, otherPath: path }));
const previewed = shallowRef<DeletionJobSpec | null>(null);
const previewId = ref<string>('');
const saving = ref<SavingChoice>('default');
const noArchive = computed(() => saving.value === 'noArchive');

const name = computed(() => getZnodeName(path) || '/');
const spec = computed((): DeletionJobSpec | null =>
  filter === undefined
    ? { kind: 'delete', connectionId, path, acl: true, ephemerals: true }
    : buildDeleteMatchesSpec({ connectionId, path, filter }, form.value),
);
const preview = computed(() => jobs.byId.get(previewId.value));
const deletions = computed(() => preview.value?.counts.remove ?? 0);
const hasWork = computed(() => preview.value?.state === 'done' && deletions.value > 0);
/** The question is withdrawn between two previews, so each preview needs its own answer. */
const confirmation = computed(() =>
  hasWork.value ? getJobConfirmation(connectionId, path, { deletes: true }) : undefined,
);
const step = computed(() =>
  previewed.value === null
    ? { submit: t('jobs.form.start.preview'), action: startPreview, disabled: spec.value === null, width: 620 }
    : {
        submit: count('jobReview.apply.delete', deletions.value),
        action: remove,
        disabled: !hasWork.value || !isSavingDecided(saving.value, preview.value?.largeValueBytes),
        unlock: getWriteUnlock(connectionId),
        danger: true,
        width: 860,
      },
);

async function startPreview(): Promise<false> {
  if (spec.value === null) return false;
  const requested = { ...spec.value, ...(noArchive.value && { noArchive: true }) };
  previewed.value = requested;
  await attempt(async () => {
    const { jobId } = await jobs.startReadJob(requested, true);
    // The preview must describe the job that would run, so ignore the reply if the user has gone back meanwhile.
    if (previewed.value === requested) previewId.value = jobId;
  });
  return false;
}

/** Ties a filtered deletion to its preview, so that it deletes nothing that appeared or changed afterwards. */
function withPreviewBaseline(requested: DeletionJobSpec): DeletionJobSpec {
  const job = preview.value;
  if (requested.kind !== 'deleteMatches' || job?.zxidBefore == null) return requested;
  return { ...requested, baseline: { atMs: job.startedAtMs, zxid: job.zxidBefore } };
}

async function remove(): Promise<void> {
  const requested = previewed.value;
  if (requested === null) return;
  const rate = parseJobRateLimit(form.value.rate);
  // The preview has measured the large values, and the user has decided about them.
  const job = await jobs.startWriteJob(withPreviewBaseline(requested), previewId.value, rate, {
    accepts: ['largeValues'],
  });
  await showJobResult(job);
}

function discardPreview(): void {
  const job = preview.value;
  previewId.value = '';
  previewed.value = null;
  if (job !== undefined && isJobActive(job)) void jobs.control(job.jobId, 'cancel').catch(() => undefined);
}

/** A deletion without an undo skips fewer znodes, so it needs its own preview. */
function chooseSaving(choice: SavingChoice): void {
  const needsPreview = noArchive.value !== (choice === 'noArchive');
  saving.value = choice;
  if (!needsPreview) return;

  discardPreview();
  void startPreview();
}

/** The checkbox stays while it is checked, although that preview skips nothing. */
const offersEntriesInUse = computed(
  () => form.value.includeInUse || preview.value?.warnings?.some(({ kind }) => kind === 'inUseSkipped') === true,
);

function includeEntriesInUse(isIncluded: boolean): void {
  form.value.includeInUse = isIncluded;
  discardPreview();
  void startPreview();
}

function returnToForm(): void {
  form.value.includeInUse = false;
  saving.value = 'default';
  discardPreview();
}

onBeforeUnmount(discardPreview);
if (filter === undefined) void startPreview();
</script>

<template>
  <FormDialog
    v-bind="step"
    :title="t(`transfer.titles.${filter === undefined ? 'delete' : 'deleteMatches'}`, { name: formatZnodeLabel(name) })"
    :ignores-enter="previewed !== null"
    :busy="busy"
    :confirmation="confirmation"
    :failure="failure"
    :failure-title="t('jobs.form.failed')"
    @close="emit('close')"
  >
    <p class="hstack break-anywhere"><ConnectionBadge :connection-id="connectionId" /><NodeName :path="path" full /></p>
    <JobFilter
      v-if="filter !== undefined"
      :filter="filter"
      :keep-newest="previewed?.kind === 'deleteMatches' ? previewed.keepNewest : 0"
    />
    <TransferFormFields
      v-if="previewed === null"
      v-model="form"
      kind="deleteMatches"
      :connection-id="connectionId"
      :path="path"
    />
    <div v-else class="stack">
      <p class="nothing-yet">{{ t('transfer.preview.title') }}</p>
      <SavingChoiceField
        :model-value="saving"
        :large-value-bytes="preview?.largeValueBytes"
        offers-no-archive
        @update:model-value="chooseSaving"
      />
      <Checkbox
        v-if="offersEntriesInUse"
        :model-value="form.includeInUse"
        :label="t('transfer.matches.includeInUse')"
        @update:model-value="includeEntriesInUse"
      />
      <DeletionPreviewPane v-if="preview" :job="preview" :no-archive="noArchive" />
    </div>
    <template v-if="previewed !== null && filter !== undefined" #aside>
      <Button @click="returnToForm">{{ t('jobReview.back') }}</Button>
    </template>
  </FormDialog>
</template>

<style scoped>
.nothing-yet {
  font-weight: var(--weight-medium);
}
</style>
