<script setup lang="ts" generic="Node extends NodeChangePreview">
/**
 * The dialog that all bulk edits share. The slot holds the form. Below the form, a preview shows the diff of every
 * change, and only those changes are written.
 *
 * If another client modifies a znode after the preview, the user sees the new diff before that znode is written. On a
 * production connection, a change of ACLs or of many values needs the connection's name.
 */
import { computed, watch } from 'vue';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { EMPTY_ROW_SELECTION, type RowSelection } from '#app/shared/view/base/row-selection.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { MAX_BULK_EDIT_NODES, type BulkEditState, type BulkWriteResult } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useUndoToastAction } from '#app/jobs/view/use-undo-toast-action.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import type { ZnodesSelectedFromSearch } from '#app/shared/view/stores/dialogs.ts';
import FilterPreviewNotes from '#app/shared/view/components/patterns/FilterPreviewNotes.vue';
import { isPreviewOfChangedZnode, type NodeChangePreview, type SkippedNodePreview } from './preview-rows.ts';
import ChangePreview from '#app/compare/view/ChangePreview.vue';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import { getJobConfirmation, getWriteUnlock } from '#app/connections/view/stores/connections.ts';

const {
  connectionId,
  state,
  nodes,
  write,
  blocked = false,
  found = undefined,
} = defineProps<{
  connectionId: string;
  of: 'values' | 'acls';
  /** The number of selected znodes. */
  selectedCount: number;
  state: BulkEditState;
  nodes: readonly (Node | SkippedNodePreview)[];
  write: (nodes: readonly Node[]) => Promise<BulkWriteResult | null>;
  blocked?: boolean | undefined;
  found?: ZnodesSelectedFromSearch | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const toasts = useToastsStore();
const undoAction = useUndoToastAction();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
const leftOut = defineModel<RowSelection>('leftOut', { default: () => EMPTY_ROW_SELECTION });

const changes = computed(() => {
  const flaggedPaths = new Set([...state.late, ...state.uncertain, ...state.refused.map(({ path }) => path)]);
  const rank = (node: Node | SkippedNodePreview): number =>
    flaggedPaths.has(node.path) ? 0 : isPreviewOfChangedZnode(node) ? 1 : 2;
  return nodes
    .toSorted((a, b) => rank(a) - rank(b) || comparePathsNaturally(a.path, b.path))
    .map((node) => {
      if (!isPreviewOfChangedZnode(node)) return { node, path: node.path, action: 'leave' as const };
      const { path, details, getPair, isAclOnly } = node;
      return { node, path, action: 'change' as const, details, getPair, isAclOnly };
    });
});

function describe({ node }: (typeof changes.value)[number]) {
  if (!isPreviewOfChangedZnode(node))
    return { text: node.stays ? t(`bulkEdit.stays.${node.stays}`) : '', tone: 'muted' };
  if (state.late.includes(node.path)) return { text: t('bulkEdit.readAgain'), tone: 'text-warning' };
  if (leftOut.value.names.has(node.path)) return { text: t('bulkEdit.leftOut'), tone: 'muted' };
  if (node.widensAccess) return { text: t('bulkEdit.widens'), tone: 'text-warning' };
  return { text: count('bulkEdit.changes', node.changeCount), tone: '' };
}

const includedNodes = computed(() =>
  nodes.filter((node): node is Node => isPreviewOfChangedZnode(node) && !leftOut.value.names.has(node.path)),
);
function checkPaths(paths: readonly string[], isChecked: boolean): void {
  if (paths.length === 0) return;
  const names = new Set(leftOut.value.names);
  for (const path of paths) names[isChecked ? 'delete' : 'add'](path);
  leftOut.value = { anchor: null, names };
}
watch(
  () => state.refused,
  (refused) =>
    checkPaths(
      refused.flatMap(({ path }) => path ?? []),
      false,
    ),
);
watch(
  () => state.uncertain,
  (paths) => checkPaths(paths, false),
);
const alerts = computed(() =>
  (
    [
      { kind: 'late', total: state.late.length },
      { kind: 'unconfirmed', total: state.unconfirmed },
      { kind: 'uncertain', total: state.uncertain.length },
    ] as const
  ).filter(({ total }) => total > 0),
);
const canApply = computed(
  () => !blocked && state.busy === null && access.value.canSubmit && includedNodes.value.length > 0,
);

async function apply(closing: AbortSignal): Promise<boolean> {
  const outcome = await write(includedNodes.value);
  if (outcome !== null && outcome.written > 0)
    toasts.show(
      count('bulkEdit.done', outcome.written),
      'success',
      undoAction(connectionId, outcome.path),
      connectionId,
    );
  const isComplete = outcome?.whole === true;
  // Closing the dialog stops the write, and hides the list of what remains.
  if (!isComplete && closing.aborted) toasts.showSticky(t('bulkEdit.interrupted'), undefined, connectionId);
  return isComplete;
}
</script>

<template>
  <FormDialog
    ignores-enter
    :width="900"
    :title="count(`bulkEdit.${of}.title`, selectedCount, { name: access.connectionName })"
    :description="t(`bulkEdit.${of}.text`)"
    :submit="count('bulkEdit.apply', includedNodes.length)"
    :unlock="getWriteUnlock(connectionId)"
    :action="apply"
    :disabled="!canApply"
    :confirmation="getJobConfirmation(connectionId, '/', { writes: includedNodes.length, changesAcl: of === 'acls' })"
    @close="emit('close')"
  >
    <p v-if="selectedCount > MAX_BULK_EDIT_NODES" role="alert">{{ count('bulkEdit.tooMany', MAX_BULK_EDIT_NODES) }}</p>
    <template v-else>
      <slot />
      <p v-if="access.readOnly && !access.canSubmit" role="alert">{{ access.readOnlyReason }}</p>
      <div v-for="{ kind, total } in alerts" :key="kind" role="alert">
        <ul>
          <FindingRow severity="warning" :title="count(`bulkEdit.${kind}`, total)" :text="t(`bulkEdit.${kind}Text`)" />
        </ul>
      </div>
      <ErrorNote
        v-if="state.failure && (state.unconfirmed === 0 || state.failure.retrySafe)"
        :failure="state.failure"
        :title="t('bulkEdit.failed')"
      />
      <ErrorNote
        v-else-if="state.refused[0]"
        :failure="state.refused[0]"
        :title="count('bulkEdit.refused', state.refused.length)"
      />
      <NoticeBar v-if="found?.warning" severity="warning" :text="found.warning" />
      <FilterPreviewNotes v-if="found?.filterPreview" :preview="found.filterPreview" source="search" />
      <HistorySpaceWarning
        :bytes="includedNodes.reduce((sum, { stat }) => sum + estimateUndoBytes(1, stat.dataLength), 0)"
      />
      <p class="muted" role="status">
        {{
          state.busy === 'reading'
            ? t('common.loading')
            : count('bulkEdit.sum', nodes.length, { taken: includedNodes.length })
        }}
      </p>
      <ChangePreview
        class="preview"
        :connection-id="connectionId"
        :changes="changes"
        :describe="describe"
        :excluded="leftOut.names"
        @check="checkPaths"
      />
    </template>
  </FormDialog>
</template>

<style scoped>
.preview {
  height: clamp(240px, 100vh - 460px, 520px);
}
</style>
