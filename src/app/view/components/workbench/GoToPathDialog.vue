<script setup lang="ts">
/** Jumps to a znode by its path or by a fuzzy match on its name. */
import { computed, nextTick, onMounted, useTemplateRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useTreeStore } from '../../stores/tree.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import QuickInputDialog from '../base/QuickInputDialog.vue';
import NodePathField from './NodePathField.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const tree = useTreeStore();
const field = useTemplateRef<{ focus: () => void }>('field');
const initialPath = computed(() => workbench.activePath(connectionId) ?? '/');
const recent = computed(() => workbench.getWorkspace(connectionId)?.recent.slice(0, 15) ?? []);

/**
 * The place that the user chose to go to, or null if the dialog was only dismissed. If it is set, closing the dialog
 * does not return the focus to the previously focused element.
 */
let destination: 'node' | 'search' | null = null;
function onClosed(event: Event): void {
  if (destination === null) return;
  event.preventDefault();
  if (destination === 'node') commands.run('focusTree');
}

function onSearch(): void {
  destination = 'search';
  emit('close');
}

function go(path: string): void {
  destination = 'node';
  void tree.goTo(connectionId, path);
  emit('close');
}

onMounted(() => void nextTick(() => field.value?.focus()));
</script>

<template>
  <QuickInputDialog own-focus :title="t('workbench.goToPathTitle')" @close="emit('close')" @left="onClosed">
    <NodePathField
      ref="field"
      inline
      :connection-id="connectionId"
      :path="initialPath"
      :label="t('workbench.goToPathTitle')"
      :recent="recent"
      @go="go"
      @search="onSearch"
      @leave="emit('close')"
    />
  </QuickInputDialog>
</template>
