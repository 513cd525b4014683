<script setup lang="ts">
/** As stored, or laid out to be read: both show the same value, and neither changes it. */
import { useText } from '../../i18n/use-text.ts';
import Switch from '../base/Switch.vue';
import { LOOKS, type Look } from './use-value-view.ts';

const look = defineModel<Look>({ required: true });
const { t } = useText();
</script>

<template>
  <Switch v-model="look" :label="t('node.data.look')" :options="LOOKS.map((value) => ({ value, label: t(`node.data.looks.${value}`), title: t(`node.data.lookTexts.${value}`) }))" />
</template>
