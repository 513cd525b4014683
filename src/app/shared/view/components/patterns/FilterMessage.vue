<script setup lang="ts">
/** Shows a message about a filter. The parts in backticks are filter syntax. */
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { useText } from '../../i18n/use-text.ts';

defineProps<{ message: KeyedMessage }>();
const { translateBackend } = useText();
</script>

<template>
  <span
    v-for="(part, at) in translateBackend(message).split(/`(.+?)`(?!`)/)"
    :key="at"
    :class="{ 'mono syntax': at % 2 === 1 }"
    >{{ part }}</span
  >
</template>

<style scoped>
.syntax {
  padding: 0 3px;
  border: 1px solid var(--line);
  white-space: pre-wrap;
}
</style>
