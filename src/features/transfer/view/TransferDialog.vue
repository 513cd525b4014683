<script setup lang="ts">
/**
 * The form for export, import, copy, move and compare. An export or a comparison starts directly. The other jobs write,
 * so they continue on the review screen.
 */
import { computed, ref, watch } from 'vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { getZnodeName } from '#core/model/znode-path.ts';
import { listSelectedPathsForTransfer } from '#app/shared/view/base/selection-choices.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useReviewsStore, withAllDifferences } from '#app/jobs/view/stores/reviews.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import { useDialogsStore, type TransferFormValues } from '#app/shared/view/stores/dialogs.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useDefaultTransferDestination } from './use-default-transfer-destination.ts';
import ComparedSideSelect from './ComparedSideSelect.vue';
import TransferFormFields from './TransferFormFields.vue';
import ConnectionBadge from '#app/connections/view/ConnectionBadge.vue';
import { parseJobRateLimit } from '#app/jobs/view/read-rate.ts';
import {
  createTransferForm,
  buildTransferJobSpec,
  matchFileExtensionToCompression,
  type TransferForm,
  type TransferFormKind,
} from './transfer-form.ts';
import { useJobOutcomeReporter, waitForQuickJob } from '#app/jobs/view/use-job-outcome-reporter.ts';

const {
  what: kind,
  connectionId,
  path,
  only = undefined,
  exact = false,
  initial = {},
} = defineProps<{
  what: TransferFormKind;
  connectionId: string;
  path: string;
  /** Limits an export, a copy or a move to these znodes. The paths are relative to `path`. */
  only?: readonly string[] | undefined;
  /**
   * Whether the paths in `only` are search results. If so, the descendants of those znodes are left out by default. The
   * user can choose to include them.
   */
  exact?: boolean | undefined;
  initial?: TransferFormValues | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const dialogs = useDialogsStore();
const jobs = useJobsStore();
const reviews = useReviewsStore();
const showJobResult = useJobOutcomeReporter();

const otherEndpoint = useDefaultTransferDestination({ kind, connectionId, path, many: only !== undefined });
const form = ref<TransferForm>({
  ...createTransferForm({
    otherId: initial.to?.connectionId ?? otherEndpoint.id,
    otherPath: initial.to?.path ?? otherEndpoint.getDefaultPath(otherEndpoint.id),
  }),
  file: initial.file ?? '',
  subpath: initial.subpath,
  config: initial.config,
  rate: initial.rate ?? '',
  exclude: initial.exclude ?? '',
});
watch(
  () => form.value.otherId,
  (now, before) => {
    const suggested = otherEndpoint.getDefaultPath;
    // Update the suggested path only if the user has not edited it.
    if (form.value.otherPath === suggested(before)) form.value.otherPath = suggested(now);
  },
);
const isFileRejected = ref<boolean>(false);
const withDescendants = ref<boolean>(initial.withDescendants ?? !exact);

const spec = computed(() => {
  const choices = only === undefined ? null : listSelectedPathsForTransfer(only, withDescendants.value);
  return buildTransferJobSpec(kind, connectionId, path, form.value, choices);
});
const title = computed(() => {
  const name =
    only === undefined ? formatZnodeLabel(getZnodeName(path) || '/') : count('transfer.selectedNodes', only.length);
  return t(`transfer.titles.${kind}`, { name });
});

function review(work: ReviewableJobSpec): void {
  const { file, subpath, config, rate, exclude } = form.value;
  const values = { to: work, file, subpath, config, rate, exclude, withDescendants: withDescendants.value };
  const request = { kind: 'transfer', what: kind, connectionId, path, only, exact, initial: values } as const;
  reviews.open({
    work: withAllDifferences(work),
    nodesPerSecondMax: parseJobRateLimit(rate),
    goBack: () => dialogs.open(request),
    onApplied: () => otherEndpoint.remember(work),
  });
}

async function submit(): Promise<void> {
  const work = spec.value;
  if (work === null) return;
  if (work.kind === 'write' || work.kind === 'move') return review(work);
  const started = await jobs.startReadJob(work, false, parseJobRateLimit(form.value.rate));
  const job = work.kind === 'export' ? await waitForQuickJob(started) : started;
  // The form stays open, so that the user can correct a misspelled exclusion.
  await jobs.throwIfRefused(job);
  await showJobResult(job, true);
}

let suggestedFile = '';

/** Fills in the default name, unless the user has entered another one. */
async function suggestFile(redact: boolean): Promise<void> {
  const suggestion = await jobs.suggestFile(connectionId, path, redact).catch(() => null);
  if (suggestion === null || redact !== form.value.redact) return;

  const { file, compression } = form.value;
  const isDefault = file === '' || file === matchFileExtensionToCompression(suggestedFile, compression);
  if (isDefault) form.value.file = matchFileExtensionToCompression(suggestion, compression);
  suggestedFile = suggestion;
}

if (kind === 'export') watch(() => form.value.redact, suggestFile, { immediate: true });
</script>

<template>
  <FormDialog
    :title="title"
    :width="620"
    :submit="t(`jobs.form.start.${kind === 'export' || kind === 'compare' ? kind : 'preview'}`)"
    :action="submit"
    :disabled="spec === null || isFileRejected"
    :failure-title="t('jobs.form.failed')"
    @close="emit('close')"
  >
    <p v-if="kind !== 'import'" class="hstack break-anywhere">
      <ConnectionBadge :connection-id="connectionId" /><NodeName :path="path" full />
    </p>
    <ComparedSideSelect v-if="kind === 'compare'" v-model="form.against" :connection-id="connectionId" :path="path" />
    <TransferFormFields
      v-model="form"
      :kind="kind"
      :connection-id="connectionId"
      :path="path"
      :many="only !== undefined"
      @refused="isFileRejected = $event"
    />
    <Checkbox
      v-if="exact"
      v-model="withDescendants"
      :label="t('transferForm.withDescendants')"
      :hint="t('transferForm.parentsIncluded')"
    />
  </FormDialog>
</template>
