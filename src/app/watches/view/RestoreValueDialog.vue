<script setup lang="ts">
/**
 * Restores an earlier value of a znode after a preview against the znode's current value. The write expects the
 * previewed version. A deleted znode is recreated with an ACL that the user confirms.
 */
import { computed, ref, shallowRef, useTemplateRef } from 'vue';
import { getParentPath } from '#core/model/znode-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useZnodeOperationsStore } from '../../jobs/view/stores/node-jobs.ts';
import { isSameNodeData } from '../../znodes/view/stores/node.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWatchEventsStore, type NodeReadResult } from './stores/watch-events.ts';
import Button from '../../shared/view/components/base/Button.vue';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import { useEditorGroup } from '../../shared/view/base/editor-group-context.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { useUndoToastAction } from '../../jobs/view/use-undo-toast-action.ts';
import CreateNodeNotes from '../../acl/view/CreateNodeNotes.vue';
import NewNodeAclFields from '../../acl/view/NewNodeAclFields.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import { useNewNodeAcl, type NewNodeAclOptions } from '../../acl/view/use-new-node-acl.ts';
import { useZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import ValueDiff from './ValueDiff.vue';
import { getWriteUnlock } from '../../connections/view/stores/connections.ts';

export interface RestorableValue extends Pick<NodeReadResult, 'path' | 'data'> {
  readonly connectionId: string;
  readonly isEphemeral: boolean;
  /** What is known about the ACL of the znode that had the value, in case it must be recreated. */
  readonly deleted: Omit<NonNullable<NewNodeAclOptions['deleted']>, 'path'> | undefined;
  /** The watch event whose old value this is. */
  readonly event?: { readonly mzxid: bigint | undefined; readonly isOutdated: boolean };
}

const { value } = defineProps<{ value: RestorableValue }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { connectionId, path, data, event } = value;
const events = useWatchEventsStore();
const operations = useZnodeOperationsStore();
const toasts = useToastsStore();
const undoAction = useUndoToastAction();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);
const group = useEditorGroup();
/** The title names a production connection only in an editor group, and the bottom panel is in none. */
const isNamedInTitle = computed(() => access.value.production && group.connectionId.value !== null);
const preview = useRequest();
const dialog = useTemplateRef<InstanceType<typeof FormDialog>>('dialog');

/** The previewed value. It is null if the znode does not exist, and undefined until it has been read. */
const current = shallowRef<NodeReadResult | null | undefined>(undefined);
const hasConflict = ref<boolean>(false);
const aclForm = useNewNodeAcl({
  connectionId,
  parent: () => (current.value === null ? getParentPath(path) : null),
  createsParents: () => true,
  deleted: value.deleted && { path, ...value.deleted },
});

const currentColumn = computed(() => ({
  title: t('watches.restore.current'),
  data: current.value?.data,
  stat: current.value?.stat,
  note: current.value ? null : t('watches.value.absent'),
}));
const restoredColumn = computed(() => ({ title: t('watches.restore.restored'), data, stat: undefined, note: null }));
const isUnchanged = computed(() => !!current.value && isSameNodeData(current.value.data, data));
const warnings = computed(() => {
  const stat = current.value?.stat;
  return [
    hasConflict.value && t('watches.restore.conflict'),
    !hasConflict.value &&
      stat &&
      event &&
      stat.mzxid !== event.mzxid &&
      !isUnchanged.value &&
      t('watches.restore.changedSince'),
    event?.isOutdated && t('watches.value.outdatedHint'),
    current.value === null && value.isEphemeral && t('watches.restore.wasEphemeral'),
  ].filter((text) => typeof text === 'string');
});
const canRestore = computed(
  () =>
    access.value.canSubmit && (current.value === null ? aclForm.ready.value : !!current.value && !isUnchanged.value),
);

function load(): void {
  dialog.value?.clearFailure();
  void preview.attempt(async () => (current.value = await events.readCurrentValue(connectionId, path)));
}

/** Returns whether the value was written. */
async function write(): Promise<boolean> {
  if (current.value) {
    const outcome = await events.replaceValue(connectionId, current.value, data);
    if (outcome.kind === 'written') return true;
    current.value = outcome.kind === 'conflict' ? outcome.current : null;
    hasConflict.value = true;
    return false;
  }
  const node = { connectionId, path, data, kind: 'persistent', ttlMs: null, parents: true } as const;
  await operations.create({ ...node, ...aclForm.request.value });
  return true;
}

async function restore(): Promise<true | 'incomplete'> {
  if (!(await write())) return 'incomplete';
  toasts.show(t('watches.restore.done', { path }), 'success', undoAction(connectionId, path), connectionId);
  return true;
}

load();
</script>

<template>
  <FormDialog
    ref="dialog"
    ignores-enter
    :width="860"
    :title="t('watches.restore.title', { path })"
    :submit="t('watches.restore.submit')"
    :unlock="getWriteUnlock(connectionId)"
    :action="restore"
    :disabled="!canRestore"
    :busy="preview.busy.value"
    :failure="preview.failure.value"
    :failure-title="t('watches.restore.failed')"
    @close="emit('close')"
  >
    <p class="hstack">
      <ConnectionBadge v-if="!isNamedInTitle" :connection-id="connectionId" />
      {{ t(current === null ? 'watches.restore.createText' : 'watches.restore.text') }}
    </p>
    <NoticeBar v-if="access.connected && !access.canSubmit" severity="warning" :text="access.readOnlyReason" />
    <NoticeBar v-for="warning in warnings" :key="warning" severity="warning" :text="warning" />
    <NoticeBar v-if="isUnchanged" :text="t('watches.restore.unchanged')" />
    <ValueDiff
      v-if="current !== undefined"
      class="diff"
      :connection-id="connectionId"
      :path="path"
      :before="currentColumn"
      :after="restoredColumn"
    />
    <LoadingIndicator v-else-if="!preview.failure.value" />
    <NewNodeAclFields v-if="current === null" :form="aclForm" />
    <template #failure>
      <Button size="small" @click="load">{{ t('common.refresh') }}</Button>
    </template>
    <template v-if="current === null && aclForm.hasWarnings.value" #confirm>
      <CreateNodeNotes :form="aclForm" />
    </template>
  </FormDialog>
</template>

<style scoped>
.diff {
  --diff-max-height: 40vh;
}
</style>
