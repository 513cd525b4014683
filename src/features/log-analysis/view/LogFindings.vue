<script setup lang="ts">
/** The result of an analysis: the selected incident, the timeline, the log lines and the notes. */
import { computed, ref, shallowRef, watch } from 'vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LogLine, LogReport } from '../contract/report.ts';
import { rankIncidents } from '../core/summary.ts';
import IncidentCard from './IncidentCard.vue';
import IncidentList from './IncidentList.vue';
import LogExcerptDialog from './LogExcerptDialog.vue';
import LogLinesSection from './LogLinesSection.vue';
import LogServerFacts from './LogServerFacts.vue';
import LogTimeline from './LogTimeline.vue';
import { getIncidentRange, getLogExtent, type TimeRange } from './time-range.ts';
import UnexplainedErrorList from './UnexplainedErrorList.vue';

const { report } = defineProps<{ report: LogReport }>();
const { t, translateBackend } = useText();

/** The first selection is the incident that `zooscope diagnose` puts first. */
const incidentIndex = ref<number>(report.incidents.findIndex((one) => one === rankIncidents(report.incidents)[0]));
/** The index of the evidence line whose marker was activated. */
const selected = ref<number | null>(null);
const opened = shallowRef<Pick<LogLine, 'input' | 'line'> | null>(null);
const incident = computed(() => report.incidents[incidentIndex.value] ?? null);
const extent = computed(() => getLogExtent(report.lanes));
const home = computed(() => (incident.value && getIncidentRange(incident.value, report.lanes)) ?? extent.value);
const range = shallowRef<TimeRange | null>(null);
watch(
  incident,
  () => {
    range.value = home.value;
    selected.value = null;
  },
  { immediate: true },
);
</script>

<template>
  <IncidentList
    v-if="report.incidents.length > 1"
    v-model="incidentIndex"
    :incidents="report.incidents"
    :omitted="report.omittedIncidents"
  />
  <IncidentCard :incident="incident" />
  <UnexplainedErrorList :errors="report.unexplainedErrors" :omitted="report.omittedErrors" @open="opened = $event" />
  <LogServerFacts :lanes="report.lanes" @open="opened = $event" />
  <LogTimeline
    v-if="range && home && extent"
    v-model:range="range"
    v-model:selected="selected"
    :lanes="report.lanes"
    :incident="incident"
    :home="home"
    :extent="extent"
  />
  <ViewSection v-else :title="t('logAnalysis.timeline.title')" :empty-text="t('logAnalysis.timeline.noTimes')" />
  <LogLinesSection :report="report" :incident="incident" :range="range" :selected="selected" @open="opened = $event" />
  <ViewSection v-if="report.observations.length > 0" :title="t('logAnalysis.observations')">
    <ul class="notes">
      <li v-for="({ text, example }, index) in report.observations" :key="index">
        <span class="selectable">{{ translateBackend(text) }}</span>
        <button type="button" class="link" @click="opened = example">{{ t('logAnalysis.showLine') }}</button>
      </li>
    </ul>
  </ViewSection>
  <ViewSection v-if="report.limitations.length > 0" :title="t('logAnalysis.limitations')">
    <ul class="notes">
      <li v-for="(text, index) in report.limitations" :key="index" class="selectable">{{ translateBackend(text) }}</li>
    </ul>
  </ViewSection>
  <LogExcerptDialog v-if="opened" :input="opened.input" :line="opened.line" @close="opened = null" />
</template>

<style scoped>
.notes li {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: var(--s-4);
  padding: 6px var(--s-3);
  font-size: var(--text-sm);
  overflow-wrap: anywhere;
}

.notes li + li {
  border-top: 1px solid var(--line);
}

.link {
  flex: none;
}
</style>
