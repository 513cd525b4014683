<script setup lang="ts">
/** As stored, laid out, or as a table: all show the same value, and none changes it. */
import { useText } from '../../i18n/use-text.ts';
import type { Look } from '../../stores/value-views.ts';
import Switch from '../base/Switch.vue';

defineProps<{ looks: readonly Look[] }>();
const look = defineModel<Look>({ required: true });
const { t } = useText();
</script>

<template>
  <Switch
    v-model="look"
    :label="t('node.data.look')"
    :options="
      looks.map((value) => ({ value, label: t(`node.data.looks.${value}`), title: t(`node.data.lookTexts.${value}`) }))
    "
  />
</template>
