<script setup lang="ts">
/**
 * Shows the edited values of a connection, or of one key/value table, as diffs, and then writes them together. Only the
 * edits shown here are written. The user must first resolve the conflicts.
 */
import { until } from '@vueuse/core';
import { computed, reactive, ref, useTemplateRef, watch } from 'vue';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import { getJobConfirmation, getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import { useUndoToastAction } from '#app/jobs/view/use-undo-toast-action.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { describeIntroducedMask } from '#app/values/view/confirm-introduced-mask.ts';
import EncodingStatus from '#app/values/view/EncodingStatus.vue';
import { describeUnencoded } from '#app/values/view/confirm-unencoded.ts';
import { getLayerNames } from '#app/values/view/layered-value.ts';
import { getMaxSetDataBytes } from '#app/values/view/value-size.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { toEditKey } from '#app/znodes/core/save-state.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import type { DisplayedSyntaxError } from '#app/values/view/use-syntax-check.ts';
import ReviewDialog from '#app/znodes/view/ReviewDialog.vue';
import { toSyntaxProblem, type ReviewProblem } from '#app/znodes/view/review-problem.ts';
import { nodeTabRequest } from '../node-tabs.ts';
import { countTransactions, listValueEditors, saveValues } from '../stores/save-all.ts';
import { useUnsavedEditsStore } from '../stores/unsaved.ts';
import type { ValueEdit } from '../stores/value-edits.ts';
import ValueEditDiff from './ValueEditDiff.vue';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';

const { connectionId, root = undefined } = defineProps<{
  connectionId: string;
  /** The root of the key/value table whose edits are saved. By default, all edited values are. */
  root?: string | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const saves = useSavesStore();
const unsaved = useUnsavedEditsStore();
const toasts = useToastsStore();
const undoAction = useUndoToastAction();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);

flushPendingEdits();
const editors = computed(() => listValueEditors(connectionId, root));
const rows = computed(() =>
  editors.value.flatMap((editor) => editor.list().map((edit) => ({ editor, edit, key: toEditKey(edit) }))),
);
const edits = computed(() => rows.value.map(({ edit }) => edit));
const aclEdits = computed(() => (root ? [] : unsaved.list(connectionId).filter(({ kind }) => kind === 'acl')));
const hasConflicts = computed(() => edits.value.some(({ theirs }) => theirs !== undefined));
/** The syntax error that each edit causes. It is undefined until the edit has been checked. */
const errorByKey = reactive(new Map<string, DisplayedSyntaxError | null | undefined>());
const isChecking = computed(() => rows.value.some(({ key }) => errorByKey.get(key) === undefined));
const isSaving = computed(() => edits.value.some(saves.isSaving));
const saveFailure = computed(() => edits.value.map(saves.getFailure).find((each) => each !== null));
const transactionCount = computed(() => countTransactions(edits.value, access.value.juteMaxBuffer));
const { busy, failure, load } = useRequest();
const hadConcurrentChange = ref<boolean>(false);
/** One edit of this dialog's running save. */
let applying: ValueEdit | undefined;

/** Returns why an edit prevents the save. */
function findObstacle(edit: ValueEdit): string | undefined {
  const { sentPath, juteMaxBuffer } = access.value;
  const maxBytes = getMaxSetDataBytes(sentPath.replace(/\/$/, '') + edit.path, juteMaxBuffer);
  if (edit.within?.unwritable) return t('edits.all.unwritable');
  if (edit.formatId === undefined && (edit.data?.length ?? 0) > maxBytes) return t('edits.all.tooLarge');
  return edits.value.some((other) => other !== edit && other.path === edit.path) ? t('edits.all.twice') : undefined;
}

const warnings = computed(() => {
  const changes = edits.value.map(({ path, before, data, within }) => ({
    path,
    before: before.data,
    after: data,
    layers: within && getLayerNames(within),
  }));
  return [describeIntroducedMask(changes), describeUnencoded(connectionId, edits.value)].filter(
    (text) => text !== undefined,
  );
});
const isBroken = computed(() => warnings.value.length > 0 || rows.value.some(({ key }) => errorByKey.get(key)));
const list = useTemplateRef<HTMLElement>('list');

function listEditProblems({ edit, key }: (typeof rows.value)[number], index: number): ReviewProblem[] {
  const obstacle = findObstacle(edit);
  const error = errorByKey.get(key);
  const found: ReviewProblem[] = [];
  if (obstacle) found.push({ severity: 'error', text: obstacle });
  if (error) found.push(toSyntaxProblem(error));
  if (edit.theirs !== undefined) found.push({ severity: 'warning', text: t('edits.all.open') });
  return found.map(({ severity, text }) => ({
    severity,
    text: t('review.problemAt', { path: edit.path, problem: text }),
    show: () => list.value?.children[index]?.scrollIntoView({ block: 'start' }),
  }));
}

const problems = computed(() => {
  const { canSubmit, connected, readOnlyReason } = access.value;
  const found: ReviewProblem[] = [];
  if (!canSubmit) found.push({ severity: 'error', text: connected ? readOnlyReason : t('node.data.notConnected') });
  found.push(...rows.value.flatMap(listEditProblems));
  for (const text of warnings.value) found.push({ severity: 'warning', text });
  if (hadConcurrentChange.value) found.push({ severity: 'info', text: t('edits.all.late') });
  if (transactionCount.value > 1)
    found.push({ severity: 'info', text: count('edits.all.notAtomic', transactionCount.value) });
  for (const { path } of aclEdits.value)
    found.push({ severity: 'info', text: t('edits.all.acl', { path }), show: () => showAcl(path) });
  // A znode that is edited in two places has that problem twice.
  return [...new Map(found.map((problem) => [problem.text, problem])).values()];
});
const submit = computed(() => count(isBroken.value ? 'edits.all.applyAnyway' : 'edits.all.apply', edits.value.length));

async function apply(closed: AbortSignal): Promise<boolean> {
  const reviewed = rows.value;
  failure.value = null;
  applying = reviewed[0]?.edit;
  const { written, path } = await saveValues(connectionId, reviewed, () => !closed.aborted);
  applying = undefined;
  const isComplete = written === reviewed.length;
  if (written > 0) {
    const text = count(isComplete ? 'edits.all.done' : 'edits.all.partlyDone', written, { all: reviewed.length });
    toasts.show(text, isComplete ? 'success' : 'warning', undoAction(connectionId, path), connectionId);
  }
  hadConcurrentChange.value = edits.value.some((edit) => saves.getStatus(edit) === 'conflict');
  return isComplete || edits.value.length === 0;
}

/** Withdraws this dialog's save, or says that it is too late. */
function close(): void {
  if (applying) saves.withdraw(applying);
  emit('close');
}

function showAcl(path: string): void {
  emit('close');
  useWorkbenchStore().openNode(connectionId, path);
  nodeTabRequest.value = { connectionId, path, tab: 'acl' };
}

watch(
  () => edits.value.length + aclEdits.value.length === 0,
  (isEmpty) => isEmpty && emit('close'),
  { immediate: true },
);
void load(async () => {
  await useCustomFormatsStore().whenLoaded();
  await until(isSaving).toBe(false);
  await Promise.all(editors.value.map(({ check }) => check()));
});
</script>

<template>
  <ReviewDialog
    :title="
      edits.length > 0
        ? count('edits.all.title', edits.length, { name: access.connectionName })
        : t('node.status.unsaved')
    "
    :problems="problems"
    :submit="edits.length > 0 ? submit : undefined"
    :unlock="getWriteUnlock(connectionId)"
    :action="apply"
    :disabled="!access.canSubmit || hasConflicts || edits.some(findObstacle)"
    :busy="busy || isChecking || isSaving"
    :has-warning="isBroken || transactionCount > 1"
    :danger="isBroken"
    :confirmation="hasConflicts ? undefined : getJobConfirmation(connectionId, root ?? '/', { writes: edits.length })"
    :failure="saveFailure ?? failure"
    :failure-title="({ retrySafe }) => t(retrySafe ? 'edits.all.failed' : 'edits.all.unconfirmed')"
    @close="close"
  >
    <template #problems>
      <EncodingStatus :connection-id="connectionId" />
      <HistorySpaceWarning
        :bytes="edits.reduce((sum, { before }) => sum + estimateUndoBytes(1, before.stat.dataLength), 0)"
      />
    </template>
    <ul v-if="rows.length > 0" ref="list" class="edits">
      <ValueEditDiff
        v-for="{ key, edit, editor } in rows"
        :key="key"
        :edit="edit"
        :root="root"
        :status="saves.getStatus(edit)"
        @checked="errorByKey.set(key, $event)"
        @discard="editor.discard(edit.path)"
        @rebase="editor.rebase(edit.path, $event)"
      />
    </ul>
    <template #notes>
      <p v-if="transactionCount === 1" class="text-note">{{ t('edits.all.text') }}</p>
    </template>
  </ReviewDialog>
</template>

<style scoped>
.edits {
  border-top: 1px solid var(--line);
}
</style>
