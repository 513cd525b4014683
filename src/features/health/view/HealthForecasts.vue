<script setup lang="ts">
/** Lists the forecasts of a health check report: how close each quantity is to its limit, and when it gets there. */
import { computed } from 'vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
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
const columns = computed(() =>
  COLUMNS.map((key): TableColumn<(typeof rows.value)[number]> => ({
    key,
    label: t(`health.forecastTable.${key}`),
    text: (row) => row[key],
    ...(key === 'confidence' ? { kind: 'whole' } : { wraps: true }),
  })),
);
</script>

<template>
  <ViewSection :title="t('health.forecasts.heading')" :note="t('health.forecastTable.note')">
    <DataTable
      table-id="forecasts"
      class="numeric text-sm"
      boxed
      inert-rows
      :label="t('health.forecasts.heading')"
      :columns="columns"
      :rows="rows"
      :key-of="({ subject }) => subject"
    />
  </ViewSection>
</template>
