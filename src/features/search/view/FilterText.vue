<script setup lang="ts">
/** Shows a search filter with its keywords highlighted and any syntax error underlined. */
import { computed } from 'vue';
import { parseFilter } from '../../../core/filter/parse-filter.ts';

const { text, judged = false } = defineProps<{ text: string; judged?: boolean | undefined }>();

const pieces = computed(() => {
  const { words, problem } = parseFilter(text);
  const wrong = judged && problem !== null ? [problem] : [];
  const cuts = [...new Set([0, ...[...words, ...wrong].flatMap(({ start, end }) => [start, end])])].sort(
    (a, b) => a - b,
  );
  return cuts.map((from, at) => ({
    text: text.slice(from, cuts[at + 1]),
    word: words.some(({ start }) => start === from),
    wrong: wrong[0]?.start === from,
  }));
});
</script>

<template>
  <span class="mono"
    ><span v-for="(piece, at) in pieces" :key="at" :class="{ word: piece.word, wrong: piece.wrong }">{{
      piece.text
    }}</span></span
  >
</template>

<style scoped>
.word {
  color: var(--accent);
}

.wrong {
  text-decoration: underline wavy var(--danger);
  text-underline-offset: 3px;
}
</style>
