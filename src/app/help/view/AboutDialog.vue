<script setup lang="ts">
/** Shows the version and the licence, and in the desktop app the versions of its runtime. */
import { ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';

const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const app = useAppStore();
const details = ref<string>(`${t('common.appName')} ${app.info?.version ?? ''}`);

// If the backend does not reply, the dialog shows only the app's version.
app.readDetails().then(
  (text) => (details.value = text ?? details.value),
  () => undefined,
);
</script>

<template>
  <FormDialog
    :width="520"
    :title="t('help.about')"
    :description="t('help.aboutText')"
    :persistent="false"
    @close="emit('close')"
  >
    <p class="details mono selectable">{{ details }}</p>
  </FormDialog>
</template>

<style scoped>
.details {
  white-space: pre-wrap;
}
</style>
