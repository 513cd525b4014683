<script setup lang="ts">
/** A line over time without axes: its shape counts. Its least and greatest value are in its description. */
import { computed } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';

const WIDTH = 240;
const HEIGHT = 28;
/** Differences below this are no news: the line stays flat. */
const SPAN_MS_MIN = 2;

const { values } = defineProps<{ values: readonly number[] }>();
const { t } = useText();
const { duration } = useFormat();

const least = computed(() => values.reduce((a, b) => Math.min(a, b), Infinity));
const most = computed(() => values.reduce((a, b) => Math.max(a, b), 0));
const points = computed(() => {
  const span = Math.max(SPAN_MS_MIN, most.value - least.value);
  const step = WIDTH / Math.max(1, values.length - 1);
  return values.map((value, index) => `${(index * step).toFixed(1)},${(HEIGHT - 3 - ((value - least.value) / span) * (HEIGHT - 6)).toFixed(1)}`).join(' ');
});
const told = computed(() => (values.length < 2 ? '' : t('overview.line', { least: duration(least.value), most: duration(most.value) })));
</script>

<template>
  <svg :viewBox="`0 0 ${WIDTH} ${HEIGHT}`" preserveAspectRatio="none" role="img" :aria-label="told" :aria-hidden="told === ''">
    <title v-if="told">{{ told }}</title>
    <polyline v-if="values.length > 1" :points="points" vector-effect="non-scaling-stroke" />
  </svg>
</template>

<style scoped>
svg {
  width: 100%;
  height: 28px;
}

polyline {
  fill: none;
  stroke: currentcolor;
  stroke-width: 1.25;
  stroke-linejoin: round;
}
</style>
