<script setup lang="ts">
/** Lists the terms that the Lab uses, each with its definition. */
import { computed } from 'vue';
import type { GlossaryTerm } from '../core/walkthroughs/walkthrough.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';

const { terms } = defineProps<{ terms: readonly GlossaryTerm[] }>();
const { t } = useText();
const rows = computed(() =>
  terms.map((term) => {
    const [word, ...meaning] = t(`lab.term.${term}`).split(/(?=[:：])/);
    return { term, word, meaning: meaning.join('') };
  }),
);
</script>

<template>
  <p v-for="{ term, word, meaning } in rows" :key="term" class="selectable">
    {{ word }}<span class="muted">{{ meaning }}</span>
  </p>
</template>

<style scoped>
p {
  margin-bottom: var(--s-1);
}
</style>
