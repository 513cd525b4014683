<script setup lang="ts">
/** A value in the key/value table. Its trailing whitespace stays visible when the text is cut off. */
import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import TrailingWhitespace from '#app/values/view/TrailingWhitespace.vue';
import type { ConfigValueSummary } from './config-rows.ts';

const { summary, differs } = defineProps<{ summary: ConfigValueSummary; differs: boolean }>();
const { t } = useText();
</script>

<template>
  <span class="value" :class="{ differs }">
    <slot />
    <template v-if="summary.kind === 'text'">
      <span class="truncate">{{ escapeValueForDisplay(summary.text) }}</span>
      <TrailingWhitespace :whitespace="summary.trailing" />
    </template>
    <span v-else class="truncate faint">{{ t(`configuration.line.${summary.kind}`) }}</span>
  </span>
</template>

<style scoped>
.value {
  display: flex;
  align-items: center;
  width: fit-content;
  max-width: 100%;
}

.differs {
  padding: 1px 3px;
  margin-inline-start: -3px;
  border-radius: var(--radius-s);
  background: var(--accent-soft);
}

.faint {
  color: var(--text-faint);
  font-family: var(--font-ui);
}
</style>
