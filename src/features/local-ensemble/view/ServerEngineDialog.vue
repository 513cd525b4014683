<script setup lang="ts">
/**
 * Selects the server implementation, embedded or Apache ZooKeeper, that a local ensemble uses from its next start. The
 * data files stay the same.
 */
import { computed, ref } from 'vue';
import type { LocalServerEngineName, LocalEnsembleStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLocalEnsemblesStore } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import ServerEnginePicker from './ServerEnginePicker.vue';

const { lab } = defineProps<{ lab: LocalEnsembleStatus }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useLocalEnsemblesStore();

const open = computed({ get: () => true, set: (next) => next || emit('close') });
const engine = ref<LocalServerEngineName>(lab.engine);
const folder = ref<string>(lab.zookeeper ?? '');
const ready = ref<boolean>(true);
const { busy, failure, attempt } = useRequest();

async function save(): Promise<void> {
  if (!ready.value || busy.value) return;
  const trimmedFolder = folder.value.trim();
  await attempt(async () => {
    await store.setEngine(
      lab.labId,
      engine.value,
      engine.value === 'apache' && trimmedFolder !== '' ? trimmedFolder : null,
    );
    emit('close');
  });
}
</script>

<template>
  <Dialog
    v-model:open="open"
    :width="520"
    :title="t('localEnsemble.engineTitle', { name: lab.name })"
    :description="t('localEnsemble.engineText')"
  >
    <form id="lab-engine" @submit.prevent="save">
      <ServerEnginePicker v-model:engine="engine" v-model:folder="folder" :disabled="busy" @ready="ready = $event" />
    </form>
    <ErrorNote v-if="failure" class="failure" :failure="failure" />
    <template #footer>
      <Button :disabled="busy" @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" type="submit" form="lab-engine" :busy="busy" :disabled="!ready">{{
        t('localEnsemble.engineSave')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.failure {
  margin-top: var(--s-3);
}
</style>
