<script setup lang="ts">
/** A dialog into which the user pastes log lines. */
import { ref } from 'vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';

defineProps<{ maxLength: number }>();
const emit = defineEmits<{ add: [text: string]; close: [] }>();
const { t } = useText();
const text = ref<string>('');
</script>

<template>
  <FormDialog
    :title="t('logAnalysis.paste.title')"
    :width="820"
    :submit="t('logAnalysis.paste.submit')"
    :action="() => emit('add', text)"
    :disabled="text.trim() === '' || text.length > maxLength"
    @close="emit('close')"
  >
    <TextField
      v-model="text"
      mono
      :rows="16"
      :label="t('logAnalysis.paste.label')"
      :hint="t('logAnalysis.paste.hint')"
      :problem="text.length > maxLength ? t('logAnalysis.paste.tooLong') : undefined"
    />
  </FormDialog>
</template>
