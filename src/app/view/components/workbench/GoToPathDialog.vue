<script setup lang="ts">
/** Jumps to a znode by its path or by a fuzzy match on its name. */
import { computed, nextTick, onMounted, useTemplateRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useTreeStore } from '../../stores/tree.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import QuickDialog from '../base/QuickDialog.vue';
import PathField from './PathField.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const tree = useTreeStore();
const field = useTemplateRef<{ focus: () => void }>('field');
const start = computed(() => workbench.activePath(connectionId) ?? '/');
const recent = computed(() => workbench.desk(connectionId)?.recent.slice(0, 15) ?? []);

/** Where the user navigated, if anywhere. The focus then moves there instead of returning to its previous element. */
let went: 'node' | 'search' | null = null;
function onLeft(event: Event): void {
  if (went === null) return;
  event.preventDefault();
  if (went === 'node') commands.run('focusTree');
}

function onSearch(): void {
  went = 'search';
  emit('close');
}

function go(path: string): void {
  went = 'node';
  void tree.goTo(connectionId, path);
  emit('close');
}

onMounted(() => void nextTick(() => field.value?.focus()));
</script>

<template>
  <QuickDialog own-focus :title="t('workbench.goToPathTitle')" @close="emit('close')" @left="onLeft">
    <PathField
      ref="field"
      inline
      :connection-id="connectionId"
      :path="start"
      :label="t('workbench.goToPathTitle')"
      :recent="recent"
      @go="go"
      @search="onSearch"
      @leave="emit('close')"
    />
  </QuickDialog>
</template>
