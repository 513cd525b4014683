<script setup lang="ts">
/** The controls of the Traffic tab: the source, the time range, the source's action and Export. */
import { CircleStop, Download, FolderOpen, Pause, Play } from '@lucide/vue';
import { computed } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { saveTextAsFile } from '../../health/view/save-files.ts';
import { toTrafficJson } from '../core/report-json.ts';
import { TRAFFIC_RANGES_MS, TRAFFIC_SOURCES, useTrafficStore, type TrafficRange } from './store.ts';
import { formatTrafficCsv } from './traffic-csv.ts';
import { useIsSamplingPaused } from './use-live-traffic.ts';
import { useTrafficLinks } from './use-traffic-links.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const connections = useConnectionsStore();
const store = useTrafficStore();
const isPaused = useIsSamplingPaused(connectionId);
const { names } = useTrafficLinks(connectionId);

const connection = computed(() => connections.byId.get(connectionId));
const state = computed(() => store.of(connectionId));
const source = computed({ get: () => state.value.source, set: (next) => store.put(connectionId, { source: next }) });
const report = computed(() => state.value[source.value].report);
const sources = computed(() => TRAFFIC_SOURCES.map((value) => ({ value, label: t(`traffic.${value}.name`) })));
const ranges = computed(() =>
  (Object.keys(TRAFFIC_RANGES_MS) as TrafficRange[])
    .filter((value) => source.value === 'logs' || value !== 'd1')
    .map((value) => ({ value, label: t(`traffic.ranges.${value}`) })),
);

function setRange(range: TrafficRange): void {
  if (source.value !== 'logs') return store.put(connectionId, { chartRange: range });
  store.put(connectionId, { logRange: range });
  if (report.value !== null || state.value.logs.activity !== null) void store.readLogs(connectionId);
}

function save(kind: 'json' | 'csv'): void {
  if (report.value === null) return;
  const time = new Date().toISOString().slice(0, 19).replaceAll(':', '');
  saveTextAsFile(
    `${connection.value?.name}-traffic-${time}.${kind}`,
    kind === 'csv'
      ? formatTrafficCsv(report.value, names.value)
      : `${JSON.stringify(toTrafficJson(report.value), null, 2)}\n`,
  );
}
const exportItems = computed(() =>
  (['json', 'csv'] as const).map((id) => ({
    id,
    label: t(`traffic.export.${id}`),
    disabled: report.value === null,
    run: () => save(id),
  })),
);
</script>

<template>
  <div class="traffic-tools">
    <template v-if="connection?.source === undefined">
      <span class="text-note" aria-hidden="true">{{ t('traffic.source') }}</span>
      <Select v-model="source" class="source" size="small" hide-label :label="t('traffic.source')" :options="sources" />
    </template>
    <Select
      v-if="source !== 'file'"
      class="range"
      size="small"
      hide-label
      :label="t(source === 'logs' ? 'traffic.logs.range' : 'traffic.chart.range')"
      :options="ranges"
      :model-value="source === 'logs' ? state.logRange : state.chartRange"
      @update:model-value="setRange"
    />
    <Button
      v-if="source === 'counters'"
      size="small"
      :icon="isPaused ? Play : Pause"
      @click="store.put(connectionId, { isPaused: !isPaused })"
      >{{ t(isPaused ? 'traffic.counters.resume' : 'traffic.counters.pause') }}</Button
    >
    <Button
      v-else-if="source !== 'live' && report && connection?.source === undefined"
      size="small"
      :icon="FolderOpen"
      @click="store.clear(connectionId, source)"
      >{{ t(`traffic.${source}.another`) }}</Button
    >
    <Button
      v-if="state.live.activity"
      size="small"
      :icon="CircleStop"
      :busy="state.live.activity === 'stopping'"
      @click="store.stopCapture(connectionId)"
      >{{ t('traffic.live.stop') }}</Button
    >
    <Button
      v-else-if="source === 'live' && report"
      size="small"
      :icon="Play"
      @click="store.put(connectionId, { isConfirmingCapture: true })"
      >{{ t('traffic.live.start') }}</Button
    >
    <DropdownMenu :items="exportItems" align="end"
      ><Button size="small" :icon="Download">{{ t('traffic.export.menu') }}</Button></DropdownMenu
    >
  </div>
</template>

<style scoped>
.traffic-tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-2);
  padding: var(--s-1) 0;
}

.source {
  width: 168px;
}

.range {
  width: 120px;
}
</style>
