<script setup lang="ts">
/** Deletes a local ensemble and its data after the user has typed its name. */
import { ref } from 'vue';
import type { LocalEnsembleStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLocalEnsemblesStore } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';

const { ensemble } = defineProps<{ ensemble: LocalEnsembleStatus }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useLocalEnsemblesStore();
const toasts = useToastsStore();
const typedName = ref<string>('');

async function remove(): Promise<void> {
  // Read the id and name before the call. The `localEnsemble.removed` event may arrive before the reply and remove the
  // ensemble from the store.
  const { ensembleId, name } = ensemble;
  await store.remove(ensembleId, typedName.value);
  toasts.show(t('localEnsemble.deleted', { name }), 'success');
}
</script>

<template>
  <FormDialog
    v-slot="{ busy }"
    :title="t('localEnsemble.deleteTitle', { name: ensemble.name })"
    :description="t('localEnsemble.deleteText', { dir: ensemble.dataDir })"
    :submit="t('localEnsemble.deleteConfirm')"
    :action="remove"
    :disabled="typedName !== ensemble.name"
    danger
    stays-open-while-busy
    :failure-title="t('localEnsemble.deleteFailed')"
    :persistent="false"
    @close="emit('close')"
  >
    <TextField v-model="typedName" :label="t('localEnsemble.deleteType', { name: ensemble.name })" :disabled="busy" />
  </FormDialog>
</template>
