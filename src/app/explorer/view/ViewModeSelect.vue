<script setup lang="ts">
/** Selects how a value is displayed. The Auto option names the mode that it resolves to. */
import { computed } from 'vue';
import { VALUE_VIEW_MODES, type ValueViewMode } from '../../values/view/view-mode.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Select from '../../shared/view/components/base/Select.vue';
import type { ValueEditorModel } from './use-value-editor-model.ts';

const { view, hasReading } = defineProps<{
  view: ValueEditorModel;
  /** Whether the value is in a binary format that is displayed as JSON. */
  hasReading: boolean;
  disabled: boolean;
}>();
const mode = defineModel<ValueViewMode>({ required: true });
const { t } = useText();

/** The mode that Auto resolves to, even while another mode is selected. */
const autoMode = computed<ValueViewMode>(() => {
  if (mode.value === 'auto') return hasReading ? 'json' : view.shown.value.mode;
  const { kind } = view.detected.value;
  if (kind === 'null' || kind === 'empty') return 'text';
  return kind === 'binary' ? 'hex' : kind;
});
const options = computed(() =>
  VALUE_VIEW_MODES.map((value) => ({
    value,
    label:
      value === 'auto'
        ? t('node.data.autoAs', { mode: t(`node.data.modes.${autoMode.value}`) })
        : t(`node.data.modes.${value}`),
  })),
);
</script>

<template>
  <Select v-model="mode" hide-label size="small" :label="t('node.data.mode')" :options="options" :disabled="disabled" />
</template>
