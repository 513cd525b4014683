<script setup lang="ts">
/**
 * Selects the server implementation, embedded or Apache ZooKeeper, that a local ensemble uses from its next start. The
 * data files stay the same.
 */
import { ref } from 'vue';
import type { LocalServerEngineName, LocalEnsembleStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLocalEnsemblesStore } from './store.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import ServerEnginePicker from './ServerEnginePicker.vue';

const { ensemble } = defineProps<{ ensemble: LocalEnsembleStatus }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useLocalEnsemblesStore();

const engine = ref<LocalServerEngineName>(ensemble.engine);
const folder = ref<string>(ensemble.zookeeper ?? '');
const ready = ref<boolean>(true);

async function save(): Promise<void> {
  const trimmedFolder = folder.value.trim();
  await store.setEngine(
    ensemble.ensembleId,
    engine.value,
    engine.value === 'apache' && trimmedFolder !== '' ? trimmedFolder : null,
  );
}
</script>

<template>
  <FormDialog
    v-slot="{ busy }"
    :width="520"
    :title="t('localEnsemble.engineTitle', { name: ensemble.name })"
    :description="t('localEnsemble.engineText')"
    :submit="t('localEnsemble.engineSave')"
    :action="save"
    :disabled="!ready"
    :persistent="false"
    @close="emit('close')"
  >
    <ServerEnginePicker v-model:engine="engine" v-model:folder="folder" :disabled="busy" @ready="ready = $event" />
  </FormDialog>
</template>
