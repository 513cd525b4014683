<script setup lang="ts">
/**
 * Renames a znode that the tree's own field cannot, such as one in production or with ephemeral descendants. ZooKeeper
 * has no rename operation, so the subtree is copied and deleted: in one multi if it fits, and otherwise as a job.
 */
import { computed, ref, useTemplateRef } from 'vue';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import type { RenamePreview } from '#app/znodes/contract/nodes.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useZnodeOperationsStore } from '#app/jobs/view/stores/node-jobs.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { resolveRenameTarget } from './new-node-form.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import {
  describeTransferFailure,
  findTakenName,
  prepareToReportTransfer,
  reviewTransfer,
} from '#app/tree/view/stores/paste.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import { getJobConfirmation, getWriteUnlock } from '#app/connections/view/stores/connections.ts';

const {
  connectionId,
  path,
  to = undefined,
} = defineProps<{ connectionId: string; path: string; to?: string | undefined }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const getPathProblem = usePathValidator();
const jobs = useZnodeOperationsStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);

const oldName = getZnodeName(path);
const name = ref<string>(escapeForDisplay(getZnodeName(to ?? path)));
const { result: preview, failure: previewFailure, load, clear } = useRequest<RenamePreview>();
const takenPath = ref<string>();
const field = useTemplateRef<InstanceType<typeof TextField>>('field');

const target = computed(() => resolveRenameTarget(path, name.value));
const problem = computed(() => {
  if (target.value.kind === 'slash') return t('rename.slash');
  if (target.value.path === takenPath.value) return t('tree.paste.nameTaken', { path: takenPath.value });
  return target.value.kind === 'bad'
    ? t('node.create.problemPath', { why: getPathProblem(target.value.path) ?? '' })
    : undefined;
});
const blockedReason = computed(() => {
  if (preview.value === null) return null;
  const { itself, unreadable, aclMasked } = preview.value;
  if (itself) return t('rename.itself');
  if (unreadable > 0) return count('rename.unreadable', unreadable);
  return aclMasked > 0 ? count('rename.aclMasked', aclMasked) : null;
});
const canRename = computed(
  () =>
    preview.value !== null && blockedReason.value === null && target.value.kind === 'fits' && access.value.canSubmit,
);
/** A leaf needs no name, and a job asks for the name on its review screen. */
const confirmation = computed(() =>
  preview.value?.isAtomic && preview.value.nodes > 1 && blockedReason.value === null
    ? getJobConfirmation(connectionId, path, { deletes: true })
    : undefined,
);

function loadPreview(): void {
  clear();
  void load((signal) => jobs.renamePreview(connectionId, path, signal));
}

async function submit(signal: AbortSignal): Promise<boolean> {
  if (preview.value === null) return false;
  const { isAtomic, nodes } = preview.value;
  const mappings = [{ from: path, to: target.value.path }];
  const transfer = {
    kind: 'rename' as const,
    connectionId,
    sourceConnectionId: connectionId,
    mappings,
    isDragged: false,
  };
  if (!isAtomic) {
    takenPath.value = await findTakenName(transfer, signal);
    if (takenPath.value !== undefined || signal.aborted) return false;
    reviewTransfer(transfer);
    return true;
  }
  const report = prepareToReportTransfer(transfer);
  try {
    await jobs.rename(connectionId, path, target.value.path, preview.value);
    report(nodes, path);
    return true;
  } catch (thrown) {
    // The subtree may have changed, and the next attempt must rest on what the dialog shows.
    if (toUiFailure(thrown).code === 'NotCopied') loadPreview();
    throw thrown;
  }
}

loadPreview();
</script>

<template>
  <FormDialog
    v-slot="{ busy }"
    :title="t('rename.title', { name: formatZnodeLabel(oldName) })"
    :width="500"
    :submit="t(preview?.isAtomic === false ? 'jobs.form.start.preview' : 'rename.submit')"
    :unlock="preview?.isAtomic === false ? undefined : getWriteUnlock(connectionId)"
    :action="submit"
    :disabled="!canRename"
    :confirmation="confirmation"
    :failure="previewFailure"
    :failure-title="(failure) => describeTransferFailure('rename', failure)"
    @close="emit('close')"
  >
    <!-- With a name from the tree, the dialog opens unasked, and the user may be typing something else. -->
    <TextField
      ref="field"
      v-model="name"
      mono
      :readonly="to !== undefined || busy"
      :hint="to && t('rename.fixedName')"
      :label="t('common.name')"
      :problem="problem"
      @focusin.once="to === undefined && field?.select()"
    />
    <p v-if="blockedReason" class="text-warning" role="status">{{ blockedReason }}</p>
    <template v-else-if="preview">
      <p v-if="preview.nodes > 1 || !preview.isAtomic">
        {{ preview.isAtomic ? count('rename.atomic', preview.nodes) : t('rename.byJob') }}
      </p>
      <p v-if="preview.ephemerals > 0" class="text-warning">
        {{ count(preview.isAtomic ? 'rename.ephemerals' : 'rename.ephemeralsStay', preview.ephemerals) }}
      </p>
      <p v-if="preview.resetCounters" class="text-warning">
        {{
          count('rename.resetsCounters', preview.resetCounters.count, {
            paths: formatWarningPaths(preview.resetCounters),
          })
        }}
      </p>
      <HistorySpaceWarning v-if="preview.isAtomic" :bytes="estimateUndoBytes(2 * preview.nodes)" />
      <p v-if="preview.nodes > 1" class="text-note">{{ t('rename.resets') }}</p>
      <p class="text-note" :title="t('rename.resets')">{{ t('rename.others') }}</p>
    </template>
  </FormDialog>
</template>
