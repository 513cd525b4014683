<script setup lang="ts">
/** The choice to read a file as a configuration file, with its document and the layout of its keys. */
import { computed } from 'vue';
import { CONFIG_FORMATS, isConfigFormat, KEY_LAYOUTS, type ConfigFileChoice } from '#core/model/config-formats.ts';
import type { ExportFileSummary } from '#app/jobs/contract/export-files.ts';
import Select from '#app/shared/view/components/base/Select.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';

const {
  documents = [],
  sampleKey = ['server', 'port'],
  targetId,
} = defineProps<{
  documents?: ExportFileSummary['documents'];
  sampleKey?: ExportFileSummary['sampleKey'];
  /** The connection that the values are written to, or null for a comparison. */
  targetId: string | null;
}>();
const config = defineModel<ConfigFileChoice | undefined>({ required: true });
const { t } = useText();

const formats = computed(() => [
  { value: 'export', label: t('transferForm.anyExport') },
  ...CONFIG_FORMATS.map((value) => ({ value, label: t(`transferForm.exportFormats.${value}`) })),
]);
const documentOptions = computed(() => [
  documents.some(({ isConditional }) => isConditional)
    ? { value: 'none', label: t('transferForm.chooseDocument'), disabled: true }
    : { value: 'none', label: t('transferForm.allDocuments') },
  ...documents.map(({ line, profile }, index) => ({
    value: String(index + 1),
    label:
      profile === null
        ? t('transferForm.documentAt', { number: index + 1, line })
        : t('transferForm.profileAt', { number: index + 1, line, profile }),
  })),
]);
const layouts = computed(() =>
  (['auto', ...KEY_LAYOUTS] as const).map((value) => ({ value, label: t(`transferForm.keyLayouts.${value}`) })),
);
const layoutHint = computed(() =>
  t(`transferForm.keyHints.${config.value?.keys ?? 'auto'}`, {
    flat: sampleKey.join('.'),
    nested: sampleKey.join('/'),
  }),
);

function setLayout(layout: string): void {
  if (config.value !== undefined) config.value = { ...config.value, keys: KEY_LAYOUTS.find((each) => each === layout) };
}

function setFormat(format: string): void {
  config.value = isConfigFormat(format) ? { format } : undefined;
}

function setDocument(number: string): void {
  if (config.value !== undefined) config.value = { ...config.value, document: Number(number) || undefined };
}
</script>

<template>
  <Select
    :model-value="config?.format ?? 'export'"
    :label="t('transferForm.format')"
    :options="formats"
    :hint="config && t('transferForm.configHint')"
    @update:model-value="setFormat"
  />
  <Select
    v-if="documents.length > 1"
    :model-value="String(config?.document ?? 'none')"
    :label="t('transferForm.document')"
    :options="documentOptions"
    @update:model-value="setDocument"
  />
  <Select
    v-if="config && targetId !== null"
    :model-value="config.keys ?? 'auto'"
    :label="t('transferForm.keys')"
    :options="layouts"
    :hint="layoutHint"
    @update:model-value="setLayout"
  />
</template>
