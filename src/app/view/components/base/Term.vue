<script setup lang="ts">
/**
 * A word of ZooKeeper's that not everybody knows. It looks like the text around it but for a dotted line, and its
 * sentence (i18n/en/words.ts) comes on hovering, and with the keyboard's focus, where it is also spoken.
 */
import type { word as words } from '../../i18n/en/words.ts';
import { useText } from '../../i18n/use-text.ts';
import Tooltip from './Tooltip.vue';

defineProps<{ word: keyof typeof words }>();
const { t } = useText();
</script>

<template>
  <Tooltip :text="t(`word.${word}`)"
    ><dfn class="term" tabindex="0"><slot /></dfn
  ></Tooltip>
</template>

<style scoped>
.term {
  font-style: inherit;
  text-decoration: underline dotted var(--line-strong) 1px;
  text-underline-offset: 3px;
  cursor: help;
}

.term:hover {
  text-decoration-color: currentcolor;
}
</style>
