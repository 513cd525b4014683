<script setup lang="ts">
/** Marks a value that the server has not confirmed yet. It floats in its parent's corner, so that it moves nothing. */
import { useTimeout } from '@vueuse/core';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Badge from '../../shared/view/components/base/Badge.vue';

/** A value that is confirmed sooner is never marked, so that the mark does not flash on every click. */
const DELAY_MS = 150;

const { t } = useText();
const isDue = useTimeout(DELAY_MS);
</script>

<template>
  <Badge class="provisional" :class="{ due: isDue }" data-provisional :title="t('node.status.provisionalHint')">
    {{ t('node.status.provisional') }}
  </Badge>
</template>

<style scoped>
.provisional {
  position: absolute;
  top: 13px;
  inset-inline-end: var(--s-6);
  transition: opacity 0.15s;
}

.provisional:not(.due) {
  visibility: hidden;
  opacity: 0;
}
</style>
