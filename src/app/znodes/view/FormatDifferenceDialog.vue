<script setup lang="ts">
/** Shows how an edit changes when a custom format encodes it and decodes it again, and asks whether to save it. */
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import SaveReviewDialog from './SaveReviewDialog.vue';

const { accept } = defineProps<{
  connectionId: string;
  path: string;
  formatName: string;
  edited: Uint8Array;
  decoded: Uint8Array;
  accept: () => void;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();

function acceptAndClose(): void {
  accept();
  emit('close');
}
</script>

<template>
  <SaveReviewDialog
    :title="t('value.custom.difference.title', { name: formatName })"
    :warnings="[t('value.custom.difference.text', { path })]"
    :path="path"
    :before="edited"
    :after="decoded"
    :is-secret="isSecretZnode(connectionId, path)"
    :before-label="t('value.custom.difference.edited')"
    :after-label="t('value.custom.difference.decoded')"
    @save="acceptAndClose"
    @back="emit('close')"
  />
</template>
