<script setup lang="ts">
/** Switches between showing a value as stored, formatted or as a table. Switching does not change the value. */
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
