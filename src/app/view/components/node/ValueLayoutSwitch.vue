<script setup lang="ts">
/** Switches between showing a value as stored, formatted or as a table. Switching does not change the value. */
import { useText } from '../../i18n/use-text.ts';
import type { ValueLayout } from '../../stores/value-view-preferences.ts';
import SegmentedSwitch from '../base/SegmentedSwitch.vue';

defineProps<{ looks: readonly ValueLayout[] }>();
const layout = defineModel<ValueLayout>({ required: true });
const { t } = useText();
</script>

<template>
  <SegmentedSwitch
    v-model="layout"
    :label="t('node.data.look')"
    :options="
      looks.map((value) => ({ value, label: t(`node.data.looks.${value}`), title: t(`node.data.lookTexts.${value}`) }))
    "
  />
</template>
