<script setup lang="ts">
/**
 * Renames a znode. ZooKeeper has no rename operation, so the subtree is copied and deleted: in one multi if it fits,
 * and otherwise as a job with a preview. The dialog first explains how this affects other clients.
 */
import { computed, onBeforeUnmount, onMounted, ref, shallowRef, useTemplateRef } from 'vue';
import type { RenamePreview } from '../../../contract/nodes.ts';
import { isTyped, visible } from '../../../../core/model/visible-text.ts';
import { nodeName } from '../../../../core/model/zpath.ts';
import { usePathProblem } from '../../i18n/use-path-problem.ts';
import { useText } from '../../i18n/use-text.ts';
import { failureOf, isCancelled } from '../../stores/backend.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { useNodeJobsStore } from '../../stores/node-jobs.ts';
import Button from '../base/Button.vue';
import Dialog from '../base/Dialog.vue';
import ErrorNote from '../base/ErrorNote.vue';
import TextField from '../base/TextField.vue';
import { useAttempt } from '../base/use-attempt.ts';
import { renamedPath } from './new-node.ts';
import { useNodeAccess } from './use-node-access.ts';
import { useRename } from './use-rename.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const whyBad = usePathProblem();
const jobs = useNodeJobsStore();
const dialogs = useDialogsStore();
const rename = useRename();
const access = useNodeAccess(
  () => connectionId,
  () => path,
);

const old = nodeName(path);
const name = ref<string>(visible(old));
const typed = ref<string>('');
const preview = shallowRef<RenamePreview | null>(null);
const { busy, failure, attempt } = useAttempt();
const field = useTemplateRef<InstanceType<typeof TextField>>('field');
const abort = new AbortController();

const meant = computed(() => renamedPath(path, name.value));
const problem = computed(() => {
  if (meant.value.kind === 'slash') return t('rename.slash');
  return meant.value.kind === 'bad' ? t('node.create.problemPath', { why: whyBad(meant.value.path) ?? '' }) : undefined;
});
const cannot = computed(() => {
  if (preview.value?.itself === true) return t('rename.itself');
  return (preview.value?.unreadable ?? 0) > 0 ? count('rename.unreadable', preview.value?.unreadable ?? 0) : null;
});
const ready = computed(
  () =>
    preview.value !== null &&
    cannot.value === null &&
    meant.value.kind === 'fits' &&
    access.value.canWrite &&
    !busy.value &&
    (!access.value.production || !preview.value.atOnce || isTyped(typed.value, old)),
);

async function look(): Promise<void> {
  try {
    preview.value = await jobs.renamePreview(connectionId, path, abort.signal);
  } catch (thrown) {
    if (!isCancelled(thrown)) failure.value = failureOf(thrown);
  }
}

async function submit(): Promise<void> {
  if (!ready.value || preview.value === null) return;
  const { path: to } = meant.value;
  if (!preview.value.atOnce) {
    const from = { kind: 'live' as const, connectionId, path };
    dialogs.open({
      kind: 'transfer',
      what: 'move',
      connectionId,
      path,
      ready: { kind: 'move', from, connectionId, path: to, policy: 'stop', acl: true, ephemerals: false },
    });
    return;
  }
  await attempt(async () => {
    await rename(connectionId, path, to);
    emit('close');
  });
}

void look();
// The timer makes this run after the dialog has set its own initial focus.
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
  <Dialog v-model:open="open" persistent :title="t('rename.title', { name: visible(old) })" :width="500">
    <form id="rename-node" class="form" @submit.prevent="submit">
      <TextField ref="field" v-model="name" mono :label="t('common.name')" :problem="problem" />
      <p v-if="cannot" class="warn" role="status">{{ cannot }}</p>
      <template v-else-if="preview">
        <p>{{ preview.atOnce ? count('rename.atOnce', preview.nodes) : t('rename.byJob') }}</p>
        <p v-if="preview.ephemerals > 0" class="warn">
          {{ count(preview.atOnce ? 'rename.ephemerals' : 'rename.ephemeralsStay', preview.ephemerals) }}
        </p>
        <p class="muted">{{ t('rename.others') }}</p>
      </template>
      <TextField
        v-if="access.production && preview?.atOnce && !cannot"
        v-model="typed"
        mono
        :label="t('common.typeName', { name: visible(old), connection: access.connectionName })"
      />
      <ErrorNote v-if="failure" :failure="failure" :title="t('rename.failed')" />
    </form>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <button type="submit" form="rename-node" hidden />
      <Button variant="primary" :busy="busy" :disabled="!ready" @click="submit">{{
        t(preview?.atOnce === false ? 'jobs.form.start.preview' : 'rename.submit')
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
