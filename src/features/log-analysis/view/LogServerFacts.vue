<script setup lang="ts">
/** What each server's log shows, whatever the cause was. */
import { computed } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { Lane, LogLine, ServerFacts } from '../contract/report.ts';
import LaneName from './LaneName.vue';
import { formatLogDateTime } from './time-range.ts';
import { useLaneName } from './use-lane-name.ts';

type Row = ServerFacts & { readonly name: string };

const { lanes } = defineProps<{ lanes: readonly Lane[] }>();
defineEmits<{ open: [line: LogLine] }>();
const { t } = useText();
const format = useFormat();
const formatLaneName = useLaneName();
const rows = computed(() => lanes.flatMap(({ name, facts }) => (facts === null ? [] : [{ name, ...facts }])));

const formatCount = (count: number | null): string =>
  count === null ? t('logAnalysis.servers.unknown') : format.number(count);
const formatStops = ({ uncleanStops, silentStops }: Row): string =>
  silentStops === 0
    ? format.number(uncleanStops)
    : t('logAnalysis.servers.stops', { unclean: format.number(uncleanStops), silent: format.number(silentStops) });
const formatLastLine = ({ time, message }: LogLine): string =>
  `${time === null ? '' : formatLogDateTime(time)} ${escapeControlCharacters(message)}`;

function createFigure(
  key: 'starts' | 'uncleanStops' | 'elections' | 'leaderless' | 'expired',
  text: (row: Row) => string,
): TableColumn<Row> {
  return { key, label: t(`logAnalysis.servers.${key}`), numeric: true, text };
}

const columns = computed((): TableColumn<Row>[] => [
  {
    key: 'name',
    label: t('logAnalysis.lines.columns.server'),
  },
  createFigure('starts', ({ starts }) => formatCount(starts)),
  createFigure('uncleanStops', formatStops),
  createFigure('elections', ({ elections }) => formatCount(elections)),
  createFigure('leaderless', ({ leaderlessMs: ms }) => (ms === null ? formatCount(ms) : format.duration(ms))),
  createFigure('expired', ({ expiredSessions }) => formatCount(expiredSessions)),
  { key: 'lastLine', label: t('logAnalysis.servers.lastLine'), spare: true },
]);
</script>

<template>
  <ViewSection v-if="rows.length > 0" :title="t('logAnalysis.servers.title')">
    <DataTable
      table-id="logServers"
      class="text-sm"
      boxed
      :label="t('logAnalysis.servers.title')"
      :columns="columns"
      :rows="rows"
      :key-of="({ name }) => name"
      :rows-at-first="10"
    >
      <template #name="{ row: { name } }"><LaneName :name="name" :title="formatLaneName(name)" /></template>
      <template #lastLine="{ row: { lastLine } }">
        <button v-if="lastLine" type="button" class="link truncate" @click="$emit('open', lastLine)">
          {{ formatLastLine(lastLine) }}
        </button>
      </template>
    </DataTable>
  </ViewSection>
</template>

<style scoped>
.link {
  display: block;
  max-width: 100%;
}
</style>
