<script setup lang="ts">
/** Provides the locale and the shared tooltip delay to the Reka UI components inside it. */
import { ConfigProvider, TooltipProvider } from 'reka-ui';
import { useText } from '../../i18n/use-text.ts';

const { language } = useText();
</script>

<template>
  <ConfigProvider :locale="language">
    <TooltipProvider :delay-duration="500" :skip-delay-duration="200"><slot /></TooltipProvider>
  </ConfigProvider>
</template>
