<script setup lang="ts">
/** Confirms an undo, and asks how to handle znodes that have changed since the operation. */
import { computed, ref } from 'vue';
import { matchesTypedConfirmation, escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { getZnodeName } from '../../../../core/model/znode-path.ts';
import { useText } from '../../i18n/use-text.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useHistoryStore, type HistoryOperation } from '../../stores/history.ts';
import Button from '../base/Button.vue';
import AllowWritesButton from '../connection/AllowWritesButton.vue';
import Dialog from '../base/Dialog.vue';
import ErrorNote from '../base/ErrorNote.vue';
import Select from '../base/Select.vue';
import TextField from '../base/TextField.vue';
import { useAsyncActionState } from '../base/use-attempt.ts';
import { useJobOutcomeReporter } from '../jobs/use-job-outcome.ts';

const { connectionId, operation, indexes } = defineProps<{
  connectionId: string;
  operation: HistoryOperation;
  indexes: readonly number[] | null;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const history = useHistoryStore();
const reportJobOutcome = useJobOutcomeReporter();
const connections = useConnectionsStore();

const conflicts = ref<'leave' | 'overwrite'>('leave');
const typedName = ref<string>('');
const { busy, failure, attempt } = useAsyncActionState();
const name = computed(() => getZnodeName(operation.path) || '/');
const connection = computed(() => connections.byId.get(connectionId));
const nodeCount = computed(() => indexes?.length ?? operation.nodes);
/** Whether the operation can mix creates, updates and deletes, as a job or an undo can. */
const isMixed = computed(() => operation.kind === 'transfer' || operation.kind === 'undo');
const summary = computed(() =>
  operation.kind === 'create' ? 'undoCreated' : isMixed.value ? 'undoMixed' : 'undoText',
);
const mayRecreate = computed(() => operation.kind === 'delete' || (isMixed.value && operation.job !== 'setAcl'));
/**
 * Whether the user must type the znode's name to confirm the undo. This is required if the connection is marked as
 * production and the undo affects more than one znode. All recursive operations follow the same rule.
 */
const requiresTypedName = computed(() => connection.value?.environment === 'production' && nodeCount.value > 1);
const canUndo = computed(
  () =>
    connection.value?.readOnly === false &&
    (!requiresTypedName.value || matchesTypedConfirmation(typedName.value, name.value)),
);
const open = computed({ get: () => true, set: (next) => next || emit('close') });

const describeChoice = (choice: 'leave' | 'overwrite'): string =>
  t(`history.conflictChoices.${choice === 'overwrite' && operation.kind === 'create' ? 'delete' : choice}`);

async function undo(): Promise<void> {
  if (!canUndo.value) return;
  await attempt(async () => {
    const job = await history.undo(connectionId, operation.operationId, indexes, conflicts.value);
    await reportJobOutcome(job);
    emit('close');
  });
}
</script>

<template>
  <Dialog v-model:open="open" :title="t('history.undoTitle', { path: name })" :width="500">
    <p class="path">
      <strong>{{ connection?.name }}</strong> <span class="mono">{{ escapeForDisplay(operation.path) }}</span>
    </p>
    <p>{{ count(`history.${summary}`, nodeCount) }}</p>
    <p v-if="mayRecreate" class="limits">{{ t('history.limits') }}</p>
    <p v-if="connection?.readOnly" class="problem">
      {{ t('history.readOnly') }} <AllowWritesButton :connection-id="connectionId" />
    </p>
    <Select
      v-model="conflicts"
      class="field"
      :label="t('history.conflicts')"
      :options="(['leave', 'overwrite'] as const).map((value) => ({ value, label: describeChoice(value) }))"
    />
    <TextField
      v-if="requiresTypedName"
      v-model="typedName"
      class="field"
      mono
      :label="t('common.typeName', { name: escapeForDisplay(name), connection: connection?.name ?? '' })"
      @keydown.enter="undo"
    />
    <ErrorNote v-if="failure" class="field" :failure="failure" :title="t('history.undoFailed')" />
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :disabled="!canUndo" :busy="busy" @click="undo">{{ t('history.undo') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.path {
  margin-bottom: var(--s-2);
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.limits {
  margin-top: var(--s-2);
  color: var(--text-muted);
}

.problem {
  margin-top: var(--s-2);
  color: var(--danger);
}

.field {
  margin-top: var(--s-3);
}
</style>
