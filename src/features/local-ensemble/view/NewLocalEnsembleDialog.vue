<script setup lang="ts">
/**
 * Asks for the options of a new local ensemble. The buttons that create an ensemble with one click use the same default
 * values as this dialog.
 */
import { computed, ref, watch } from 'vue';
import type { LocalServerEngineName } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useLocalEnsemblesStore, DEFAULT_LOCAL_ENSEMBLE_OPTIONS, STANDARD_CLIENT_PORT } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import SegmentedField from '#app/shared/view/components/base/SegmentedField.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import ServerEnginePicker from './ServerEnginePicker.vue';
import KeepRunningOnExitField from './KeepRunningOnExitField.vue';

const { initialServerCount } = defineProps<{
  /** The initially selected number of servers. */
  initialServerCount: number;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();

const MAX_NAME_LENGTH = 200;
const store = useLocalEnsemblesStore();
const workbench = useWorkbenchStore();
const busy = computed(() => store.creating !== null);
const name = ref<string>('');
const servers = ref<number>(initialServerCount);
const observers = ref<number>(DEFAULT_LOCAL_ENSEMBLE_OPTIONS.observers);
const port = ref<string>('');
const engine = ref<LocalServerEngineName>(DEFAULT_LOCAL_ENSEMBLE_OPTIONS.engine);
/** It starts with the Apache ZooKeeper directory that another local ensemble already uses. */
const folder = ref<string>(store.ensembles.find(({ zookeeper }) => zookeeper !== null)?.zookeeper ?? '');
const app = useAppStore();
const stays = ref<boolean>(DEFAULT_LOCAL_ENSEMBLE_OPTIONS.stays);
/** Only the first ensemble gets sample data by default. Later ones are usually for the user's own data. */
const sampleTree = ref<boolean>(store.ensembles.length === 0);
const engineReady = ref<boolean>(true);
const seedFile = ref<string>('');
const allowsEdited = ref<boolean>(false);
const documentText = ref<string>('');

const toOptions = (...values: number[]): { value: number; label: string }[] =>
  values.map((value) => ({ value, label: String(value) }));
const totalServers = computed(() => servers.value + (servers.value === 1 ? 0 : observers.value));
const firstPort = computed(() => (/^\s*\d{1,5}\s*$/.test(port.value) ? Number(port.value) : null));
const portProblem = computed(() => {
  if (port.value.trim() === '') return undefined;
  const last = (firstPort.value ?? 0) + totalServers.value - 1;
  return firstPort.value === null || firstPort.value < 1 || last > 65_535
    ? t('localEnsemble.badPort', { last: 65_536 - totalServers.value })
    : undefined;
});
const portHint = computed(() => {
  if (firstPort.value === null) return t('localEnsemble.portHintAny');
  return totalServers.value === 1
    ? t('localEnsemble.portHintOne')
    : t('localEnsemble.portHintLast', { last: firstPort.value + totalServers.value - 1 });
});
// The ensemble that is being created appears in the list before the dialog closes.
const nameProblem = computed(() =>
  !busy.value && store.ensembles.some((each) => each.name === name.value.trim())
    ? t('localEnsemble.nameInUse')
    : undefined,
);
const hasSeed = computed(() => seedFile.value.trim() !== '');
const mayHaveDocuments = computed(() => /\.(?:ya?ml|properties)$/i.test(seedFile.value.trim()));
const documentProblem = computed(() =>
  mayHaveDocuments.value && !/^(?:[1-9]\d*)?$/.test(documentText.value.trim())
    ? t('localEnsemble.badDocument')
    : undefined,
);
const ready = computed(
  () =>
    (portProblem.value ?? nameProblem.value ?? documentProblem.value) === undefined &&
    engineReady.value &&
    name.value.trim().length <= MAX_NAME_LENGTH,
);

// Once the new ensemble is listed, the start page shows its progress.
watch(
  () => store.ensembles.length,
  (now, before) => {
    if (now <= before || !busy.value) return;
    emit('close');
    workbench.show(null);
  },
);

async function create(): Promise<void> {
  const trimmedName = name.value.trim();
  const trimmedFolder = folder.value.trim();
  const document = mayHaveDocuments.value ? Number(documentText.value) || null : null;
  const { profileId } = await store.create({
    name: trimmedName === '' ? null : trimmedName,
    servers: servers.value,
    observers: servers.value === 1 ? 0 : observers.value,
    clientPort: firstPort.value,
    engine: engine.value,
    zookeeper: engine.value === 'apache' && trimmedFolder !== '' ? trimmedFolder : null,
    stays: stays.value,
    sampleTree: sampleTree.value,
    ...(hasSeed.value && { seed: { file: seedFile.value.trim(), allowsEdited: allowsEdited.value, document } }),
  });
  // The ensemble exists now. If connecting fails, the dialog must not offer to create a second one.
  emit('close');
  await workbench.openProfile(profileId, true);
}
</script>

<template>
  <FormDialog
    :width="520"
    :title="t('localEnsemble.newTitle')"
    :submit="t('localEnsemble.create')"
    :action="create"
    :disabled="!ready"
    :busy="busy"
    :failure-title="t('localEnsemble.createFailed')"
    @close="emit('close')"
  >
    <TextField
      v-model="name"
      :label="t('localEnsemble.name')"
      :placeholder="t('localEnsemble.namePlaceholder')"
      :problem="nameProblem"
      :disabled="busy"
    />
    <div class="pair">
      <SegmentedField
        v-model="servers"
        :label="t('localEnsemble.servers')"
        :options="toOptions(1, 3, 5)"
        :hint="
          t(
            servers === 1
              ? 'localEnsemble.oneHint'
              : servers === 3
                ? 'localEnsemble.threeHint'
                : 'localEnsemble.fiveHint',
          )
        "
        :disabled="busy"
      />
      <SegmentedField
        v-model="observers"
        :label="t('localEnsemble.observers')"
        :options="toOptions(0, 1, 2, 3)"
        :hint="t(servers === 1 ? 'localEnsemble.observersNone' : 'localEnsemble.observersHint')"
        :disabled="busy || servers === 1"
      />
    </div>
    <TextField
      v-model="port"
      class="port"
      mono
      :label="t('localEnsemble.clientPort')"
      :placeholder="t('localEnsemble.anyPort')"
      :hint="portHint"
      :problem="portProblem"
      :disabled="busy"
    />
    <Button class="standard" size="small" :disabled="busy" @click="port = String(STANDARD_CLIENT_PORT)">{{
      count('localEnsemble.useStandardPorts', totalServers, { last: String(STANDARD_CLIENT_PORT + totalServers - 1) })
    }}</Button>
    <ServerEnginePicker
      v-model:engine="engine"
      v-model:folder="folder"
      :disabled="busy"
      @ready="engineReady = $event"
    />
    <KeepRunningOnExitField v-if="app.info?.serversMayStay !== false" v-model="stays" :disabled="busy" />
    <Checkbox
      v-model="sampleTree"
      :label="t('localEnsemble.sampleTree')"
      :hint="t('localEnsemble.sampleTreeHint')"
      :disabled="busy"
    />
    <LocalPathField
      v-model="seedFile"
      :label="t('localEnsemble.seed')"
      :hint="t('localEnsemble.seedHint')"
      :disabled="busy"
    />
    <TextField
      v-if="mayHaveDocuments"
      v-model="documentText"
      :label="t('localEnsemble.seedDocument')"
      :hint="t('localEnsemble.seedDocumentHint')"
      :problem="documentProblem"
      :disabled="busy"
    />
    <Checkbox v-else-if="hasSeed" v-model="allowsEdited" :label="t('localEnsemble.seedEdited')" :disabled="busy" />
  </FormDialog>
</template>

<style scoped>
.standard {
  align-self: start;
  margin-top: calc(-1 * var(--s-1));
}

.pair {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-3);
}
</style>
