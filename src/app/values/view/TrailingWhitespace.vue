<script setup lang="ts">
/** Shows whitespace as symbols. In a flex row, they stay visible when the text before them is cut off. */
import { useText } from '../../shared/view/i18n/use-text.ts';
import { formatWhitespaceSymbols } from './trailing-whitespace.ts';

defineProps<{ whitespace: string | undefined }>();
const { t } = useText();
</script>

<template>
  <span
    v-if="whitespace"
    class="trailing"
    :data-whitespace="whitespace"
    role="img"
    :aria-label="t('value.trailing')"
    :title="t('value.trailing')"
    >{{ formatWhitespaceSymbols(whitespace) }}</span
  >
</template>

<style scoped>
.trailing {
  flex: none;
  border-radius: var(--radius-s);
  background: var(--warning-soft);
}
</style>
