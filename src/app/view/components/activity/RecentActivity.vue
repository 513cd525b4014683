<script setup lang="ts">
/** The newest jobs and changes of a connection. */
import { useText } from '../../i18n/use-text.ts';

defineProps<{ connectionId: string }>();
const { t } = useText();
</script>

<template>
  <p>{{ t('history.none') }}</p>
</template>
