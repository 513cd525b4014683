<script setup lang="ts">
/** The errors that no rule explains, grouped by their innermost cause. */
import { computed, ref } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LogLine, UnexplainedError } from '../contract/report.ts';
import { formatLogDateTime } from './time-range.ts';
import { useLaneName } from './use-lane-name.ts';

const COLLAPSED_COUNT = 5;

const { errors } = defineProps<{ errors: readonly UnexplainedError[]; omitted: number }>();
defineEmits<{ open: [line: LogLine] }>();
const { t, count } = useText();
const formatLaneName = useLaneName();
const isExpanded = ref(false);
const shown = computed(() => errors.slice(0, isExpanded.value ? undefined : COLLAPSED_COUNT));

function describe({ count: times, start, end, lanes }: UnexplainedError): string {
  const period = [...new Set([start, end].flatMap((time) => (time === null ? [] : formatLogDateTime(time))))];
  return [
    count('logAnalysis.errors.times', times),
    period.join(' – '),
    lanes.map(formatLaneName).join(t('common.list')),
  ]
    .filter((part) => part !== '')
    .join(' · ');
}
</script>

<template>
  <ViewSection
    v-if="errors.length > 0"
    :title="t('logAnalysis.errors.title')"
    :note="omitted > 0 ? count('logAnalysis.errors.omitted', omitted) : undefined"
  >
    <template v-if="errors.length > COLLAPSED_COUNT" #actions>
      <button type="button" class="link" :aria-expanded="isExpanded" @click="isExpanded = !isExpanded">
        {{ t(isExpanded ? 'logAnalysis.errors.showFewer' : 'logAnalysis.errors.showAll') }}
      </button>
    </template>
    <ul>
      <li v-for="(error, index) in shown" :key="index">
        <div class="selectable">
          <p class="text-strong">{{ escapeControlCharacters(error.cause) }}</p>
          <p v-if="!error.cause.includes(error.example.message)">
            {{ escapeControlCharacters(error.example.message) }}
          </p>
          <p class="muted">{{ describe(error) }}</p>
        </div>
        <button type="button" class="link" @click="$emit('open', error.example)">
          {{ t('logAnalysis.showLine') }}
        </button>
      </li>
    </ul>
  </ViewSection>
</template>

<style scoped>
li {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: var(--s-4);
  padding: 6px var(--s-3);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}

li + li {
  border-top: 1px solid var(--line);
}

.link {
  flex: none;
}
</style>
