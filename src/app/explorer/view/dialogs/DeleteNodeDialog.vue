<script setup lang="ts">
/**
 * Deletes a znode or a selection of znodes. It shows a plan, deletes exactly the znodes in that plan, and reports the
 * result. On production, the user must type the znode's name, unless it is one leaf that can be restored.
 */
import { computed, ref, shallowRef, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import type { DeletePreview } from '#app/znodes/contract/nodes.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { joinPath, getZnodeName } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toUiFailure } from '#app/shared/view/stores/backend.ts';
import {
  useDialogsStore,
  type LockBrokenByDeletion,
  type ZnodesSelectedFromSearch,
} from '#app/shared/view/stores/dialogs.ts';
import {
  MAX_DELETE_PREVIEW_NODES,
  useZnodeOperationsStore,
  type ZnodeDeletionReport,
} from '#app/jobs/view/stores/node-jobs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import FilterPreviewNotes from '#app/shared/view/components/patterns/FilterPreviewNotes.vue';
import DeletePlanSummary from './DeletePlanSummary.vue';
import DeleteReport from './DeleteReport.vue';
import { znodeViewBannerSlot } from '#app/znodes/view/extensions.ts';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { isSavingDecided, type SavingChoice } from '#app/jobs/view/saving-choice.ts';
import SavingChoiceField from '#app/jobs/view/SavingChoiceField.vue';
import { useUndoToastAction } from '#app/jobs/view/use-undo-toast-action.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { getJobConfirmation, getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import TypedConfirmation from '#app/shared/view/components/base/TypedConfirmation.vue';
import { useTypedConfirmation } from '#app/shared/view/components/base/use-typed-confirmation.ts';

const {
  connectionId,
  path,
  only = undefined,
  found = undefined,
  breaks = undefined,
} = defineProps<{
  connectionId: string;
  path: string;
  /**
   * If set, only these descendants of `path` are deleted, and the znode at `path` stays. The paths are relative to
   * `path`.
   */
  only?: readonly string[] | undefined;
  found?: ZnodesSelectedFromSearch | undefined;
  breaks?: LockBrokenByDeletion | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const { number } = useFormat();
const jobs = useZnodeOperationsStore();
const toasts = useToastsStore();
const tree = useTreeStore();
const dialogs = useDialogsStore();
const undoAction = useUndoToastAction();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);

const { result: preview, failure: previewFailure, ...counting } = useRequest<DeletePreview>();
const isDeleting = ref<boolean>(false);
const deleteFailure = shallowRef<Failure | null>(null);
const report = shallowRef<ZnodeDeletionReport | null>(null);
const failure = computed(() => deleteFailure.value ?? previewFailure.value);
const phase = computed(() => {
  if (preview.value === null) return 'counting';
  if (report.value !== null || deleteFailure.value !== null) return 'done';
  return isDeleting.value ? 'deleting' : 'ready';
});
const stopping = ref<boolean>(false);
const jobId = ref<string>('');
/**
 * Whether the descendants are deleted too. The default is true for znodes selected in the tree. It is false for search
 * results, because the search matched only those znodes.
 */
const withDescendants = ref<boolean>(found === undefined);
const saving = ref<SavingChoice>('default');
const noArchive = computed(() => saving.value === 'noArchive');
let deletionController = new AbortController();

const name = computed(() => getZnodeName(breaks?.lock ?? path) || '/');
const rootPaths = computed(() => only?.map((relative) => joinPath(path, relative)) ?? [path]);
const title = computed(() => {
  const titleParams = { name: formatZnodeLabel(name.value) };
  if (breaks !== undefined) return t('node.delete.titleLock', { ...titleParams, who: escapeForDisplay(breaks.who) });
  if (only === undefined) return t('node.delete.title', titleParams);
  const plan = preview.value;
  if (plan === null || plan.truncated || plan.nodes === 0) return t('selection.delete.title', titleParams);
  return count('node.delete.titleMany', plan.nodes, titleParams);
});
const offersDescendants = computed(
  () => found !== undefined && (withDescendants.value || preview.value?.selection?.canIncludeDescendants === true),
);
const progress = computed(() => jobs.progress.get(jobId.value) ?? null);
const hasPlan = computed(() => phase.value === 'ready' && preview.value?.truncated === false);
const isRestorableLeaf = computed(() => {
  const { nodes, ephemerals, unsavable, undeletable } = preview.value ?? {};
  return nodes === 1 && ![ephemerals, unsavable, undeletable, noArchive.value, breaks].some(Boolean);
});
const unlock = computed(() => (hasPlan.value ? getWriteUnlock(connectionId) : undefined));
const deleteLabel = computed(() => count('node.delete.confirm', preview.value?.nodes ?? 0));
/** The question is withdrawn between two plans, so each plan needs its own answer. */
const confirmation = computed(() =>
  hasPlan.value && !isRestorableLeaf.value
    ? getJobConfirmation(connectionId, breaks?.lock ?? path, { deletes: true })
    : undefined,
);
const { typedName, isConfirmed } = useTypedConfirmation(() => confirmation.value);
const isDecided = computed(() => isSavingDecided(saving.value, preview.value?.largeValueBytes));
const canDelete = computed(
  () => hasPlan.value && isDecided.value && preview.value?.nodes !== 0 && access.value.canSubmit && isConfirmed.value,
);
const percent = computed(() => {
  const total = progress.value?.total ?? preview.value?.nodes ?? 0;
  return total === 0 ? 0 : ((progress.value?.done ?? 0) / total) * 100;
});

function buildSelectionRequest() {
  if (only === undefined) return {};
  const selected = new Set(rootPaths.value);
  const expected = found?.nodes.filter((node) => selected.has(node.path)) ?? [];
  return { only: [...only], descendants: withDescendants.value, expected };
}

/**
 * Returns the paths of the selected znodes that will be deleted according to the preview. It omits the znodes that the
 * preview skips.
 */
function getPlannedPaths({ selection }: DeletePreview): string[] {
  const skipped = new Set([...(selection?.changed ?? []), ...(selection?.blocked ?? [])]);
  return rootPaths.value.filter((rootPath) => !skipped.has(rootPath));
}

function countNodes(): void {
  counting.clear();
  deleteFailure.value = null;
  report.value = null;
  jobId.value = jobs.newJobId();
  const request = { connectionId, path, ...buildSelectionRequest(), ...(noArchive.value && { noArchive: true }) };
  void counting.load((signal) => jobs.previewDelete(request, jobId.value, signal));
}

/** Another client may have deleted everything since the preview. */
function describeCompletion(deleted: number): string {
  if (deleted === 0 && breaks !== undefined)
    return t('node.delete.toastReleased', { name: formatZnodeLabel(name.value), who: escapeForDisplay(breaks.who) });
  if (only !== undefined) return count('node.delete.toastMany', deleted, { path });
  return t(deleted === 0 ? 'node.delete.toastGone' : 'node.delete.toast', { name: formatZnodeLabel(path) });
}

async function remove(): Promise<void> {
  const plan = preview.value;
  if (!canDelete.value || plan === null) return;
  stopping.value = false;
  deletionController = new AbortController();
  jobId.value = jobs.newJobId();
  const closeDeletedTabs = tree.prepareForDelete(connectionId, getPlannedPaths(plan));
  isDeleting.value = true;
  try {
    if (access.value.readOnly) await getWriteUnlock(connectionId)?.run();
    const outcome = await jobs.remove(connectionId, path, plan.token, jobId.value, deletionController.signal);
    report.value = outcome;
    const undoable = outcome.deleted > 0 && plan.noArchive !== true && plan.nodes > plan.ephemerals;
    const undo = undoable ? undoAction(connectionId, path) : undefined;
    if (outcome.left.length === 0 && !outcome.cancelled && !outcome.stopped) {
      toasts.show(describeCompletion(outcome.deleted), outcome.deleted > 0 ? 'success' : 'info', undo, connectionId);
      closeDeletedTabs();
      emit('close');
    } else if (only !== undefined && outcome.deleted > 0) {
      toasts.show(count('node.delete.toastMany', outcome.deleted, { path }), 'info', undo, connectionId);
    }
  } catch (thrown) {
    // Unlike `useRequest`, this also reports a cancellation, because some znodes may have been deleted.
    deleteFailure.value = toUiFailure(thrown);
  }
  isDeleting.value = false;
}

function stop(): void {
  stopping.value = true;
  deletionController.abort();
}

/**
 * Opens the dialog for deleting the subtree in a background job. This is for a subtree that is too large for this
 * dialog. A job has no size limit and shows its own preview.
 */
function deleteAsJob(): void {
  emit('close');
  dialogs.open({ kind: 'deleteJob', connectionId, path });
}

/** Closes the dialog, except during a deletion, which the user must stop first. */
function close(): void {
  if (phase.value !== 'deleting') emit('close');
}

watch([withDescendants, noArchive], countNodes, { immediate: true });
watch(previewFailure, (failed) => {
  if (breaks === undefined || failed?.code !== 'NoNode') return;
  toasts.show(describeCompletion(0), 'info', undefined, connectionId);
  emit('close');
});
</script>

<template>
  <Dialog
    persistent
    :title="title"
    :width="560"
    :note="unlock?.note"
    :can-confirm="confirmation !== undefined"
    @close="close"
  >
    <p class="path"><NodeName :path="path" full /></p>
    <SlotOutlet :of="znodeViewBannerSlot" :props="{ connectionId, path, mzxid: undefined, inDialog: true }" />
    <Checkbox
      v-if="offersDescendants && phase !== 'done'"
      v-model="withDescendants"
      class="descendants"
      :label="t('selection.delete.withDescendants')"
      :disabled="phase === 'deleting'"
    />
    <div v-if="phase === 'counting' && !failure" class="busy" role="status">
      <Spinner />
      <span>{{ t('node.delete.counting') }}</span>
      <span v-if="progress" class="numeric text-note">{{ count('node.delete.counted', progress.done) }}</span>
    </div>
    <template v-if="preview && phase !== 'counting' && phase !== 'done'">
      <NoticeBar
        v-if="preview.truncated"
        severity="warning"
        :text="
          t(only ? 'node.delete.truncatedMany' : 'node.delete.truncated', { max: number(MAX_DELETE_PREVIEW_NODES) })
        "
      >
        <Button v-if="!only" size="small" @click="deleteAsJob">{{ t('node.delete.asJob') }}</Button>
      </NoticeBar>
      <DeletePlanSummary v-else :preview="preview" />
      <NoticeBar v-if="found?.warning" severity="warning" :text="found.warning" />
      <FilterPreviewNotes v-if="found?.filterPreview" class="filter" :preview="found.filterPreview" source="search" />
    </template>
    <SavingChoiceField
      v-if="phase !== 'done' && !preview?.truncated"
      v-model="saving"
      class="saving"
      :large-value-bytes="preview?.largeValueBytes"
      :offers-no-archive="preview?.unsavable !== undefined"
      :disabled="phase === 'deleting'"
    />
    <div v-if="phase === 'deleting'" class="busy" role="status">
      <div
        class="bar"
        role="progressbar"
        :aria-valuenow="Math.round(percent)"
        aria-valuemin="0"
        aria-valuemax="100"
        :aria-label="t('node.delete.deleting')"
      >
        <span :style="{ width: `${percent}%` }" />
      </div>
      <span class="numeric text-note">
        {{
          stopping
            ? t('node.delete.stopping')
            : t('node.delete.progress', { done: number(progress?.done ?? 0), total: number(preview?.nodes ?? 0) })
        }}
      </span>
    </div>
    <DeleteReport v-if="report" :report="report" />
    <ErrorNote
      v-if="failure"
      :failure="failure"
      :title="phase === 'counting' ? t('node.delete.previewFailed') : t('node.delete.failed')"
    />
    <template v-if="confirmation" #confirm>
      <TypedConfirmation v-model="typedName" :of="confirmation" @keydown.enter="unlock || remove()" />
    </template>
    <template #footer>
      <Button v-if="phase === 'deleting'" :disabled="stopping" @click="stop">{{ t('node.delete.stop') }}</Button>
      <template v-else>
        <Button v-if="failure || report" variant="ghost" @click="countNodes">{{ t('node.delete.again') }}</Button>
        <Button @click="close">{{ phase === 'done' ? t('common.close') : t('common.cancel') }}</Button>
        <Button v-if="hasPlan" :key="String(!unlock)" variant="danger" :disabled="!canDelete" @click="remove">
          {{ unlock?.extendLabel(deleteLabel) ?? deleteLabel }}
        </Button>
      </template>
    </template>
  </Dialog>
</template>

<style scoped>
.path {
  margin-bottom: var(--s-3);
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.descendants {
  margin-bottom: var(--s-3);
}

.filter,
.saving {
  margin-top: var(--s-3);
}

.busy {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-height: 28px;
  margin: var(--s-2) 0;
}

.bar {
  flex: 1;
  height: 6px;
  overflow: hidden;
  border-radius: 3px;
  background: var(--bg-press);
}

.bar span {
  display: block;
  height: 100%;
  background: var(--danger-solid);
}
</style>
