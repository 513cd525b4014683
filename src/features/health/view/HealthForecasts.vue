<script setup lang="ts">
/** Lists the forecasts of a health check report: how close each quantity is to its limit, and when it gets there. */
import { computed } from 'vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { Forecast } from '../contract.ts';
import { localizeForecast } from './finding-text.ts';

const COLUMNS = ['subject', 'usage', 'growth', 'outlook', 'confidence'] as const;

const { forecasts } = defineProps<{ forecasts: readonly Forecast[] }>();
const { t } = useText();
const rows = computed(() =>
  forecasts.map((forecast) => ({
    ...localizeForecast(forecast),
    confidence:
      forecast.confidence === 'confirmed'
        ? t('health.forecastTable.confirmed')
        : t(`common.confidence.${forecast.confidence}`),
  })),
);
</script>

<template>
  <ViewSection :title="t('health.forecasts.heading')" :note="t('health.forecastTable.note')">
    <table class="plain-table numeric selectable" :aria-label="t('health.forecasts.heading')">
      <thead class="table-head">
        <tr>
          <th v-for="column in COLUMNS" :key="column" scope="col">{{ t(`health.forecastTable.${column}`) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.subject">
          <td v-for="column in COLUMNS" :key="column">{{ row[column] }}</td>
        </tr>
      </tbody>
    </table>
  </ViewSection>
</template>

<style scoped>
th,
td {
  padding: var(--s-1) var(--s-3);
}

td {
  border-top: 1px solid var(--line);
}

td:first-child {
  overflow-wrap: anywhere;
}
</style>
