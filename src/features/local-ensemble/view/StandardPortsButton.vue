<script setup lang="ts">
/** Creates and opens a local ensemble on ports 2181 to 2183 with one click, and explains why if they are in use. */
import { EthernetPort } from '@lucide/vue';
import { computed } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { DEFAULT_LOCAL_ENSEMBLE_OPTIONS, STANDARD_CLIENT_PORT, useLocalEnsemblesStore } from './store.ts';

defineProps<{ size: 'small' | 'medium' }>();
const { t } = useText();
const store = useLocalEnsemblesStore();
const workbench = useWorkbenchStore();
const { failure, attempt } = useRequest();
/** The button is hidden once a local ensemble has these ports, because that ensemble has its own Start button. */
const isOffered = computed(() =>
  store.ensembles.every(({ servers }) => servers.every(({ clientPort }) => clientPort !== STANDARD_CLIENT_PORT)),
);

const create = (clientPort: number | null): Promise<boolean> =>
  attempt(async () => {
    const sampleTree = store.ensembles.length === 0;
    const { profileId } = await store.create({ ...DEFAULT_LOCAL_ENSEMBLE_OPTIONS, clientPort, sampleTree });
    await workbench.openProfile(profileId);
  });
</script>

<template>
  <Button
    v-if="isOffered"
    :size="size"
    :icon="EthernetPort"
    :disabled="store.creating !== null"
    :title="t('localEnsemble.standardPortsHint')"
    @click="create(STANDARD_CLIENT_PORT)"
    >{{ t('localEnsemble.standardPorts') }}</Button
  >
  <ErrorNote
    v-if="failure"
    class="failure"
    :failure="failure"
    :title="t(failure.code === 'PortTaken' ? 'localEnsemble.standardPortsTaken' : 'localEnsemble.createFailed')"
  >
    <Button
      v-if="failure.code === 'PortTaken'"
      size="small"
      :disabled="store.creating !== null"
      @click="create(null)"
      >{{ t('localEnsemble.useFreePorts') }}</Button
    >
  </ErrorNote>
</template>

<style scoped>
.failure {
  width: 100%;
}
</style>
