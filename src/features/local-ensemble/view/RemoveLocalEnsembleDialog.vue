<script setup lang="ts">
/** Deletes a local ensemble and its data after the user has typed its name. */
import { computed, ref, useTemplateRef, watch } from 'vue';
import type { LocalEnsembleStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLocalEnsemblesStore } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { lab } = defineProps<{ lab: LocalEnsembleStatus }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useLocalEnsemblesStore();
const toasts = useToastsStore();
const typedName = ref<string>('');
const { busy, failure, attempt } = useRequest();
const nameField = useTemplateRef<InstanceType<typeof TextField>>('nameField');
const open = computed({ get: () => true, set: (next) => next || busy.value || emit('close') });

async function remove(): Promise<void> {
  if (busy.value || typedName.value !== lab.name) return;
  // Read the id and name before the call. The `localEnsemble.removed` event may arrive before the reply and remove the
  // ensemble from the store.
  const { labId, name } = lab;
  await attempt(async () => {
    await store.remove(labId, typedName.value);
    toasts.show(t('localEnsemble.deleted', { name }), 'success');
    emit('close');
  });
}

watch(nameField, (field) => field?.focus());
</script>

<template>
  <Dialog
    v-model:open="open"
    :title="t('localEnsemble.deleteTitle', { name: lab.name })"
    :description="t('localEnsemble.deleteText', { dir: lab.dataDir })"
  >
    <form id="remove-lab" @submit.prevent="remove">
      <TextField
        ref="nameField"
        v-model="typedName"
        :label="t('localEnsemble.deleteType', { name: lab.name })"
        :disabled="busy"
      />
    </form>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('localEnsemble.deleteFailed')" />
    <template #footer>
      <Button :disabled="busy" @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="danger" type="submit" form="remove-lab" :busy="busy" :disabled="typedName !== lab.name">{{
        t('localEnsemble.deleteConfirm')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.failure {
  margin-top: var(--s-3);
}
</style>
