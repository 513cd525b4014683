<script setup lang="ts">
/** What the primitives below need from above: the language, and one clock for all tooltips. */
import { ConfigProvider, TooltipProvider } from 'reka-ui';
import { useText } from '../../i18n/use-text.ts';

const { language } = useText();
</script>

<template>
  <ConfigProvider :locale="language">
    <TooltipProvider :delay-duration="500" :skip-delay-duration="200"><slot /></TooltipProvider>
  </ConfigProvider>
</template>
