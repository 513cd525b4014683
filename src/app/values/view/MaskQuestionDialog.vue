<script setup lang="ts">
/** Shows a question from `mask-questions.ts`. */
import ConfirmDialog from '../../shared/view/components/base/ConfirmDialog.vue';

const { accept } = defineProps<{ title: string; text: string; confirm: string; cancel: string; accept: () => void }>();
const emit = defineEmits<{ close: [] }>();

function acceptAndClose(): void {
  accept();
  emit('close');
}
</script>

<template>
  <ConfirmDialog
    open
    :title="title"
    :text="text"
    :confirm="confirm"
    :cancel="cancel"
    @confirm="acceptAndClose"
    @update:open="emit('close')"
  />
</template>
