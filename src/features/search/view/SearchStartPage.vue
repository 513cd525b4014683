<script setup lang="ts">
/**
 * Shows recent filters, example filters and the filter keywords before a search. Clicking one fills the input but does
 * not start a search.
 */
import { computed } from 'vue';
import { FILTER_KEYWORD_EXAMPLES, type FilterKeyword } from '#core/filter/filter.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import HighlightedFilterText from './HighlightedFilterText.vue';

const EXAMPLE_FILTERS = {
  large: 'size > 512 kB',
  open: 'acl world can write',
  wide: 'children > 10000',
  fresh: 'changed within 10 min',
  left: 'children 0 size 0 age > 30 d',
  field: 'value $..port = 5432',
  odd: 'below /queue not name item-*',
} as const;

const { lately } = defineProps<{ lately: readonly string[] }>();
const emit = defineEmits<{ fill: [filter: string] }>();
const { t } = useText();
const columns = computed(() => [
  [
    { title: t('search.lately'), rows: lately.map((filter) => ({ filter, meaning: '' })) },
    {
      title: t('search.examplesTitle'),
      rows: (Object.keys(EXAMPLE_FILTERS) as (keyof typeof EXAMPLE_FILTERS)[]).map((key) => ({
        filter: EXAMPLE_FILTERS[key],
        meaning: t(`search.often.${key}`),
      })),
    },
  ].filter(({ rows }) => rows.length > 0),
  [
    {
      title: t('search.allWords'),
      rows: (Object.keys(FILTER_KEYWORD_EXAMPLES) as FilterKeyword[]).map((word) => ({
        filter: FILTER_KEYWORD_EXAMPLES[word],
        meaning: t(`search.words.${word}`),
      })),
    },
  ],
]);
</script>

<template>
  <div class="start">
    <div v-for="(lists, at) in columns" :key="at">
      <template v-for="list in lists" :key="list.title">
        <h2 class="part-title">{{ list.title }}</h2>
        <button v-for="{ filter, meaning } in list.rows" :key="filter" type="button" @click="emit('fill', filter)">
          <HighlightedFilterText class="truncate" :text="filter" /><span class="meaning truncate">{{ meaning }}</span>
        </button>
      </template>
    </div>
  </div>
</template>

<style scoped>
.start {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(400px, 100%), 1fr));
  gap: 0 var(--s-8);
  padding: 0 var(--s-6) var(--s-6);
  overflow: auto;
}

h2 {
  margin-top: var(--s-5);
  line-height: var(--row-roomy);
}

button {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  width: 100%;
  height: var(--row-list);
  border-bottom: 1px solid var(--line);
}

button:hover {
  background: var(--bg-hover);
}

.meaning {
  flex: 1;
  color: var(--text-muted);
  text-align: end;
}
</style>
