<script setup lang="ts">
/** Previews an undo, and asks how to handle znodes that have changed since the operation. */
import { computed, nextTick, ref, shallowRef, watch } from 'vue';
import type { HazardKind } from '#core/model/hazards.ts';
import type { JobEffects } from '#core/model/typed-name.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getJobConfirmation, useConnectionsStore, getWriteUnlock } from '../../connections/view/stores/connections.ts';
import { hasSkippedEntries, isStrictUndo, UNDO_ACL_HAZARDS, type UndoRequest } from '../../history/contract/history.ts';
import { useHistoryStore, type HistoryOperation, type UndoPreview } from '../../history/view/stores/history.ts';
import { useJobsStore } from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import AddCredentialsButton from '../../acl/view/AddCredentialsButton.vue';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import Select from '../../shared/view/components/base/Select.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';
import JobRoute from '../../jobs/view/JobRoute.vue';
import { useJobOutcomeReporter, waitForQuickJob } from '../../jobs/view/use-job-outcome-reporter.ts';
import { formatOperationName, formatOperationPath } from '../../history/view/operation-text.ts';
import { findOriginalWrite } from '../../jobs/view/activity-entries.ts';
import { getUndoVerb } from './activity-actions.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import UndoPreviewList from './UndoPreviewList.vue';
import {
  countUndoChanges,
  describeRecreation,
  describeSubstitutes,
  describeUndo,
  describeUndoEffects,
  findAclConsent,
  isAlreadyReverted,
  listUndoWarnings,
  mayHaveConflicts,
} from './undo-summary.ts';
import { useUndoOverwrite } from './use-undo-overwrite.ts';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import HistorySpaceWarning from '../../history/view/HistorySpaceWarning.vue';

const {
  connectionId,
  operation,
  indexes,
  laterSides = [],
  skip = undefined,
} = defineProps<{
  connectionId: string;
  operation: HistoryOperation;
  indexes: readonly number[] | null;
  /** The further operations of the same change, such as the target of a move between two ensembles. */
  laterSides?: readonly { readonly connectionId: string; readonly operation: HistoryOperation }[];
  /** Leaves this operation as it is, and offers the one before it. */
  skip?: (() => void) | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const history = useHistoryStore();
const reportJobOutcome = useJobOutcomeReporter();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const jobs = useJobsStore();

const conflicts = ref<'leave' | 'overwrite'>('leave');
/** The path of a move's operation is the common ancestor of both sides, which is not what was moved. */
const moveJob = computed(() => (operation.job === 'move' ? jobs.byId.get(operation.jobId ?? '') : undefined));
const connection = computed(() => connections.byId.get(connectionId));
const connectionIds = computed(() => [...new Set([connectionId, ...laterSides.map((side) => side.connectionId)])]);
const servers = computed(() =>
  connectionIds.value
    .flatMap((id) => connections.byId.get(id) ?? [])
    .map((each) => each.servers.join(', ') + each.chroot)
    .join('; '),
);
const { result: preview, failure: previewFailure, load, clear } = useRequest<UndoPreview>();
/** Why the connection may not be the ensemble on which the operation ran. */
const targetMismatch = shallowRef<Failure | null>(null);
const confirmTarget = ref<boolean>(false);
const isAclChecked = ref<boolean>(false);
const isTableChecked = ref<boolean>(false);
const accepts = computed((): HazardKind[] => [
  ...(isAclChecked.value ? UNDO_ACL_HAZARDS : []),
  ...(isTableChecked.value ? (['unequalTableVersions'] as const) : []),
]);
const counterChoice = ref<'undecided' | 'keep' | 'reset'>('undecided');
const nodeCount = computed(() => preview.value?.total ?? indexes?.length ?? operation.nodes);
const changeCount = computed(() => (preview.value ? countUndoChanges(preview.value) : 0));
const onlyMarks = computed(() => preview.value !== null && isAlreadyReverted(preview.value));
const isBlocked = computed(() => preview.value !== null && changeCount.value === 0 && !onlyMarks.value);
/** The undo of a single save or deletion is no job. The rename of a leaf has two znodes. */
const isSingleChange = computed(() => nodeCount.value <= (operation.renamedTo ? 2 : 1));
/** It outlasts the preview, so that the user need not type the name again after a tick. */
const effects = computed((last?: JobEffects) => (preview.value ? describeUndoEffects(preview.value) : (last ?? {})));
const confirmation = computed(() =>
  connectionIds.value
    .map((id) => (isSingleChange.value ? undefined : getJobConfirmation(id, operation.path, effects.value)))
    .find((each) => each !== undefined),
);
const unlock = computed(() => {
  const unlocks = connectionIds.value.flatMap((id) => getWriteUnlock(id) ?? []);
  const run = async (): Promise<void> => void (await Promise.all(unlocks.map((each) => each.run())));
  return unlocks[0] && { ...unlocks[0], run };
});
const needsCounterChoice = computed(
  () => preview.value?.counterSteps !== undefined && counterChoice.value === 'undecided',
);
const needsTableConsent = computed(() => preview.value?.unequalTables !== undefined && !isTableChecked.value);
/** The rows load after the preview. */
const listedPreview = shallowRef<UndoPreview>();
const isShown = computed(() => preview.value === listedPreview.value);
const canUndo = computed(
  () => isShown.value && !isBlocked.value && !needsCounterChoice.value && !needsTableConsent.value,
);

const verb = computed(() => getUndoVerb(operation));
const title = computed(() => {
  const original =
    operation.kind === 'undo' ? findOriginalWrite(operation, useActivityListStore().operations) : operation;
  const action = original === undefined ? '' : formatOperationName(original);
  const path = moveJob.value ? '' : formatPathsInText(formatOperationPath(original ?? operation));
  return t(`history.${verb.value}Title`, { name: `${action} ${path}`.trim() });
});
const submitLabel = computed(() => {
  if (isBlocked.value) return skip && t('history.skip');
  if (onlyMarks.value) return t(`history.${verb.value}Mark`);
  // Only the preview knows the count, because a znode can have several entries in the journal.
  return changeCount.value === 0 ? t(`history.${verb.value}`) : count(`history.${verb.value}Count`, changeCount.value);
});
/** The key of the ACL checkbox's label. A preview that accepts exposed values no longer names them. */
const aclConsent = ref<ReturnType<typeof findAclConsent>>();
/** It outlasts the preview, so that the checkbox does not move while a tick loads the next one. */
const substitutes = shallowRef<UndoPreview['substitutes']>();

const describeChoice = (choice: 'leave' | 'overwrite'): string =>
  t(`history.conflictChoices.${choice === 'overwrite' && operation.kind === 'create' ? 'delete' : choice}`);

const toRequest = (): UndoRequest => ({
  connectionId,
  operationId: operation.operationId,
  laterSides: laterSides.map((side) => ({ connectionId: side.connectionId, operationId: side.operation.operationId })),
  indexes: indexes && [...indexes],
  conflicts: conflicts.value,
  confirmTarget: confirmTarget.value,
  accepts: accepts.value,
  keepCounters: counterChoice.value === 'undecided' ? undefined : counterChoice.value === 'keep',
});

async function loadPreview(): Promise<void> {
  clear();
  await load((signal) => history.previewUndo(toRequest(), signal));
  if (preview.value !== null && !isAclChecked.value) aclConsent.value = findAclConsent(preview.value);
  if (preview.value !== null) substitutes.value = preview.value.substitutes;
  const failure = previewFailure.value;
  if (failure?.code !== 'TargetUnconfirmed' && failure?.code !== 'OtherEnsemble') return;
  targetMismatch.value = failure;
  previewFailure.value = null;
}
// The user has accepted only what the preview has shown, and Overwrite reaches further znodes.
watch(conflicts, () => {
  isAclChecked.value = false;
  isTableChecked.value = false;
});
watch(
  [conflicts, confirmTarget, isAclChecked, () => connections.liveSessions.get(connectionId)],
  () => void loadPreview(),
  {
    immediate: true,
  },
);

const { notice, canWriteAnyway, noteRefusal } = useUndoOverwrite(preview, () => {
  // The consent was given for the earlier preview.
  isAclChecked.value = false;
  isTableChecked.value = false;
  // The watchers start their own load first, which this one replaces.
  return nextTick(loadPreview);
});

/** Returns `incomplete` if a znode has changed after the preview, which is then loaded again. */
async function undo(signal: AbortSignal, writesAnyway = false): Promise<'incomplete' | undefined> {
  const seen = preview.value;
  const allowsPartial = preview.value !== null && hasSkippedEntries(preview.value);
  const isStrict = preview.value === null || isStrictUndo(preview.value);
  const request = { ...toRequest(), allowsPartial, isStrict, shown: seen?.shown, writesAnyway };
  const job = await waitForQuickJob(await history.undo(request));
  if (seen !== null && !signal.aborted && (await noteRefusal(job, seen))) return 'incomplete';

  await reportJobOutcome(job, true);
  return undefined;
}
</script>

<template>
  <FormDialog
    :persistent="false"
    :title="title"
    :width="800"
    :can-confirm="(isShown || isBlocked) && targetMismatch === null"
    :submit="submitLabel"
    :unlock="isBlocked ? undefined : unlock"
    :action="isBlocked ? skip : undo"
    :danger="targetMismatch !== null || accepts.length > 0"
    :disabled="!canUndo && !isBlocked"
    :confirmation="confirmation"
    :failure-title="t(`history.${verb}Failed`)"
    @close="emit('close')"
  >
    <template
      v-if="!moveJob && connectionIds.length === 1 && !workbench.isMixed && connection?.environment !== 'production'"
      #header
      ><ConnectionBadge :connection-id="connectionId"
    /></template>
    <JobRoute v-if="moveJob" :job="moveJob" />
    <p v-else-if="connectionIds.length > 1" class="sentence">
      {{ t('activity.onEnsembles', { names: connectionIds.map((id) => connections.byId.get(id)?.name).join(' → ') }) }}
    </p>
    <NoticeBar v-if="notice" severity="warning" :text="notice" />
    <div v-if="preview" :title="describeRecreation(operation, preview)">
      <p v-for="warning in listUndoWarnings(operation, preview)" :key="warning" class="warning text-warning">
        {{ warning }}
      </p>
      <p v-for="sentence in describeUndo(operation, preview)" :key="sentence" class="sentence">{{ sentence }}</p>
    </div>
    <div v-if="preview?.denials" class="hstack">
      <AddCredentialsButton small :connection-id="connectionId" :path="operation.path" @added="loadPreview" />
    </div>
    <template v-if="targetMismatch">
      <ErrorNote :failure="targetMismatch" />
      <Checkbox v-model="confirmTarget" :label="t('history.confirmTarget', { servers })" />
    </template>
    <UndoPreviewList v-if="preview" :connection-id="connectionId" :preview="preview" @listed="listedPreview = $event" />
    <ErrorNote v-else-if="previewFailure" :failure="previewFailure" :title="t('history.previewFailed')" />
    <LoadingIndicator v-else-if="!targetMismatch || confirmTarget" class="loading" />
    <HistorySpaceWarning v-if="preview" :bytes="preview.undoBytes" :undoes="operation.operationId" />
    <Select
      v-if="conflicts === 'overwrite' || (preview && mayHaveConflicts(preview))"
      v-model="conflicts"
      :label="t('history.conflicts')"
      :options="(['leave', 'overwrite'] as const).map((value) => ({ value, label: describeChoice(value) }))"
    />
    <template v-if="preview?.counterSteps">
      <p class="warning text-warning">{{ t('history.counterSteps', preview.counterSteps) }}</p>
      <Select
        v-model="counterChoice"
        :label="t('history.counters')"
        :options="
          (['undecided', 'keep', 'reset'] as const).map((value) => ({
            value,
            label: t(`history.counterChoices.${value}`),
          }))
        "
      />
    </template>
    <Checkbox v-if="preview?.unequalTables" v-model="isTableChecked" :label="t('history.acceptTableVersions')" />
    <template v-if="aclConsent">
      <p v-for="text in describeSubstitutes(substitutes)" :key="text" class="warning text-warning">{{ text }}</p>
      <Checkbox v-model="isAclChecked" :label="t(`history.${aclConsent}`)" />
    </template>
    <template v-if="canWriteAnyway && !unlock" #buttons="{ run, blocked }">
      <Button :disabled="blocked || !canUndo" @click="run((signal) => undo(signal, true))">{{
        t('history.writeAnyway')
      }}</Button>
    </template>
    <template v-if="skip && (previewFailure || targetMismatch)" #aside>
      <Button @click="skip">{{ t('history.skip') }}</Button>
    </template>
  </FormDialog>
</template>

<style scoped>
.sentence,
.warning {
  overflow-wrap: anywhere;
}

.loading {
  height: 64px;
}
</style>
