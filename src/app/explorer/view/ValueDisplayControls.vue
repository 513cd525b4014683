<script setup lang="ts">
/** The controls in the Data tab's footer that choose how a value is displayed. None of them changes the value. */
import { WrapText } from '@lucide/vue';
import { computed } from 'vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import type { DataTabModel } from './use-data-tab-model.ts';
import ValueLayoutSwitch from './ValueLayoutSwitch.vue';
import ViewModeSelect from './ViewModeSelect.vue';

const { model } = defineProps<{ model: DataTabModel; decodesEscapes: boolean; showsViewer: boolean }>();
const emit = defineEmits<{ layout: [layout: DataTabModel['layout']] }>();
const { t } = useText();
const inspector = useInspectorPreferencesStore();
const view = computed(() => model.view);
</script>

<template>
  <div class="display hstack gap-1">
    <ViewModeSelect
      :model-value="view.mode.value"
      :view="view"
      :has-reading="model.binaryAsJson !== null"
      :disabled="model.encodingError !== null"
      data-command="showAs"
      @update:model-value="model.setMode"
    />
    <ValueLayoutSwitch
      v-if="model.layouts.length > 1"
      :model-value="model.layout"
      :layouts="model.layouts"
      :decodes="decodesEscapes"
      data-command="layout"
      @update:model-value="emit('layout', $event)"
    />
    <IconButton
      v-if="!showsViewer"
      size="small"
      :icon="WrapText"
      :label="t('node.data.wrap')"
      :pressed="inspector.preferences.wrapsLines"
      :disabled="view.longLine.value && view.formatted.value === null"
      data-command="toggleWrapping"
      @click="inspector.toggleWrapping"
    />
  </div>
</template>

<style scoped>
/* The footer is as low as a line of its text, so the controls have no borders. */
.display {
  --control-small: 20px;
  --text-sm: var(--text-xs);

  flex: none;
  margin-inline-start: calc(-1 * var(--s-2));
}

.display :deep(:is(.select, .switch)) {
  border: 0;
  background: none;
}

.display :deep(.select:hover:not(:disabled)) {
  background: var(--bg-hover);
}

.display :deep(.side) {
  border-radius: var(--radius-s);
  line-height: var(--control-small);
}
</style>
