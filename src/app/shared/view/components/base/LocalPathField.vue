<script setup lang="ts">
/** A text field for the path of a file or folder. In the desktop app, a button opens the native file dialog. */
import { FolderOpen } from '@lucide/vue';
import { computed, useTemplateRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import IconButton from './IconButton.vue';
import TextField from './TextField.vue';

const {
  label,
  kind = 'file',
  hint = undefined,
  placeholder = undefined,
  usualFolder = '',
  disabled = false,
} = defineProps<{
  label: string;
  kind?: 'file' | 'folder' | undefined;
  hint?: string | undefined;
  placeholder?: string | undefined;
  /** The folder in which the dialog starts, if it exists and the field is empty. */
  usualFolder?: string | undefined;
  disabled?: boolean | undefined;
}>();
const path = defineModel<string>({ required: true });
const { t } = useText();
const app = useAppStore();
const toasts = useToastsStore();
const field = useTemplateRef<InstanceType<typeof TextField>>('field');
const hasDialog = computed(() => app.info?.host === 'electron');

async function browse(): Promise<void> {
  try {
    path.value = (await app.choosePath({ kind, title: label, current: path.value, usualFolder })) ?? path.value;
  } catch (thrown) {
    toasts.showError(label, thrown);
  }
}

defineExpose({ focus: () => field.value?.focus() });
</script>

<template>
  <div class="local-path">
    <TextField
      ref="field"
      v-model="path"
      class="grow"
      mono
      :label="label"
      :hint="hint"
      :placeholder="placeholder"
      :disabled="disabled"
    />
    <span v-if="hasDialog" class="browse">
      <IconButton :icon="FolderOpen" :label="t('jobs.form.browse')" :disabled="disabled" @click="browse" />
    </span>
  </div>
</template>

<style scoped>
.local-path {
  display: flex;
  gap: var(--s-1);
  min-width: 0;
}

/* The margin is the height of the field's label. */
.browse {
  margin-top: 20px;
}
</style>
