<script setup lang="ts">
/** Sets or clears the name of a snapshot. */
import { computed, ref } from 'vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { MAX_SNAPSHOT_NAME_LENGTH } from '../contract.ts';
import { useSnapshotsStore } from './store.ts';

const { id, name } = defineProps<{ id: string; name: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const store = useSnapshotsStore();
const text = ref<string>(name);
const isTooLong = computed(() => text.value.length > MAX_SNAPSHOT_NAME_LENGTH);
</script>

<template>
  <FormDialog
    :title="t('snapshots.nameTitle')"
    :submit="t('snapshots.nameSubmit')"
    :action="() => store.rename(id, text)"
    :disabled="isTooLong"
    @close="emit('close')"
  >
    <TextField
      v-model="text"
      :label="t('snapshots.nameLabel')"
      :problem="isTooLong ? t('snapshots.nameTooLong', { max: MAX_SNAPSHOT_NAME_LENGTH }) : undefined"
    />
  </FormDialog>
</template>
