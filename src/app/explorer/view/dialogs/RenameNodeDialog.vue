<script setup lang="ts">
/**
 * Renames a znode. ZooKeeper has no rename operation, so the subtree is copied and deleted: in one multi if it fits,
 * and otherwise as a job with a preview. The dialog first explains how this affects other clients.
 */
import { computed, onBeforeUnmount, onMounted, ref, shallowRef, useTemplateRef } from 'vue';
import { formatZnodeLabel, matchesTypedZnodeName } from '#core/values/readable-names.ts';
import type { RenamePreview } from '#app/znodes/contract/nodes.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { useZnodeOperationsStore } from '#app/jobs/view/stores/node-jobs.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { resolveRenameTarget } from './new-node-form.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { useRenameNode } from './use-rename-node.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const getPathProblem = usePathValidator();
const jobs = useZnodeOperationsStore();
const reviews = useReviewsStore();
const rename = useRenameNode();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);

const oldName = getZnodeName(path);
const name = ref<string>(escapeForDisplay(oldName));
const typedName = ref<string>('');
const preview = shallowRef<RenamePreview | null>(null);
const { busy, failure, attempt } = useRequest();
const field = useTemplateRef<InstanceType<typeof TextField>>('field');
const abort = new AbortController();

const target = computed(() => resolveRenameTarget(path, name.value));
const problem = computed(() => {
  if (target.value.kind === 'slash') return t('rename.slash');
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
    preview.value !== null &&
    blockedReason.value === null &&
    target.value.kind === 'fits' &&
    access.value.canWrite &&
    !busy.value &&
    (!access.value.production || !preview.value.isAtomic || matchesTypedZnodeName(typedName.value, oldName)),
);

async function loadPreview(): Promise<void> {
  try {
    preview.value = await jobs.renamePreview(connectionId, path, abort.signal);
  } catch (thrown) {
    if (!isCallCancelledError(thrown)) failure.value = toUiFailure(thrown);
  }
}

async function submit(): Promise<void> {
  if (!canRename.value || preview.value === null) return;
  const { path: to } = target.value;
  if (!preview.value.isAtomic) {
    const from = { kind: 'live' as const, connectionId, path };
    reviews.open({
      work: { kind: 'move', from, connectionId, path: to, policy: 'overwrite', acl: true, ephemerals: false },
    });
    emit('close');
    return;
  }
  const { ephemerals } = preview.value;
  await attempt(async () => {
    await rename(connectionId, path, to, ephemerals);
    emit('close');
  });
  // The subtree may have changed, and the next attempt must rest on what the dialog shows.
  if (failure.value?.code === 'NotCopied') await loadPreview();
}

void loadPreview();
// Focus the name field in a timer, so that this happens after the dialog has set its own initial focus.
onMounted(() =>
  setTimeout(() => {
    field.value?.focus();
    field.value?.select();
  }),
);
onBeforeUnmount(() => abort.abort());
const open = computed({ get: () => true, set: (next) => next || emit('close') });
</script>

<template>
  <Dialog v-model:open="open" persistent :title="t('rename.title', { name: formatZnodeLabel(oldName) })" :width="500">
    <form id="rename-node" class="form" @submit.prevent="submit">
      <TextField ref="field" v-model="name" mono :label="t('common.name')" :problem="problem" />
      <p v-if="blockedReason" class="warn" role="status">{{ blockedReason }}</p>
      <template v-else-if="preview">
        <p>{{ preview.isAtomic ? count('rename.atomic', preview.nodes) : t('rename.byJob') }}</p>
        <p v-if="preview.ephemerals > 0" class="warn">
          {{ count(preview.isAtomic ? 'rename.ephemerals' : 'rename.ephemeralsStay', preview.ephemerals) }}
        </p>
        <HistorySpaceWarning v-if="preview.isAtomic" :bytes="estimateUndoBytes(2 * preview.nodes)" />
        <p class="muted">{{ t('rename.others') }}</p>
      </template>
      <TextField
        v-if="access.production && preview?.isAtomic && !blockedReason"
        v-model="typedName"
        mono
        :label="t('common.typeName', { name: formatZnodeLabel(oldName), connection: access.connectionName })"
      />
      <ErrorNote
        v-if="failure"
        :failure="failure"
        :title="t(failure.retrySafe ? 'rename.failed' : 'rename.unconfirmed')"
      />
    </form>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <button type="submit" form="rename-node" hidden />
      <Button variant="primary" :busy="busy" :disabled="!canRename" @click="submit">{{
        t(preview?.isAtomic === false ? 'jobs.form.start.preview' : 'rename.submit')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.form {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
}

.warn {
  color: var(--warning);
}

.muted {
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
