<script setup lang="ts">
/** Sets or clears the name of a snapshot. */
import { computed, ref } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { MAX_SNAPSHOT_NAME_LENGTH } from '../contract.ts';
import { useSnapshotsStore } from './store.ts';

const { id, name } = defineProps<{ id: string; name: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useSnapshotsStore();
const { busy, failure, attempt } = useRequest();
const text = ref<string>(name);
const isTooLong = computed(() => text.value.length > MAX_SNAPSHOT_NAME_LENGTH);

async function submit(): Promise<void> {
  if (!busy.value && !isTooLong.value) await attempt(() => store.rename(id, text.value).then(() => emit('close')));
}
</script>

<template>
  <Dialog open persistent :title="t('snapshots.nameTitle')" @update:open="emit('close')">
    <form @submit.prevent="submit">
      <TextField
        v-model="text"
        :label="t('snapshots.columns.name')"
        :problem="isTooLong ? t('snapshots.nameTooLong', { max: MAX_SNAPSHOT_NAME_LENGTH }) : undefined"
      />
    </form>
    <ErrorNote v-if="failure" :failure="failure" />
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :disabled="isTooLong" :busy="busy" @click="submit">{{
        t('snapshots.nameSubmit')
      }}</Button>
    </template>
  </Dialog>
</template>
