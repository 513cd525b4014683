<script setup lang="ts">
/** Lists the evidence of an incident, the recognised events, or all lines in the timeline's range, with the noise folded. */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LogRange } from '../contract.ts';
import type { Incident, LogLine, LogReport } from '../contract/report.ts';
import { useLogTask } from './log-task.ts';
import LogLineTable from './LogLineTable.vue';
import LogTaskProgress from './LogTaskProgress.vue';
import { useLogAnalysisStore } from './store.ts';
import type { TimeRange } from './time-range.ts';

type Mode = 'evidence' | 'events' | 'range';

/** Zooming by keyboard changes the range many times a second, and each change reads all logs. */
const READ_DELAY_MS = 200;

const { report, incident, range, selected } = defineProps<{
  report: LogReport;
  incident: Incident | null;
  range: TimeRange | null;
  selected: number | null;
}>();
const emit = defineEmits<{ open: [line: Pick<LogLine, 'input' | 'line'>] }>();
const { t, count } = useText();
const { number } = useFormat();
const store = useLogAnalysisStore();
const { result: inRange, progress, failure, run, cancel } = useLogTask<LogRange>();
const firstMode: Mode = incident === null ? 'events' : 'evidence';
const mode = ref<Mode>(firstMode);
const isNoiseOpen = ref<boolean>(false);
const listsNoise = ref<boolean>(false);

const events = computed(() =>
  report.events.filter(({ time }) => range === null || time === null || (time >= range.start && time <= range.end)),
);
const modes = computed(() => {
  const option = (value: Mode, total?: number) => ({
    value,
    label: t(`logAnalysis.lines.modes.${value}`) + (total === undefined ? '' : ` ${number(total)}`),
  });
  return [
    ...(incident === null ? [] : [option('evidence', incident.evidence.length)]),
    option('events', events.value.length),
    ...(range === null ? [] : [option('range', inRange.value?.total)]),
  ];
});
const rows = computed(
  () => ({ evidence: incident?.evidence, events: events.value, range: inRange.value?.lines })[mode.value] ?? [],
);
const noise = computed(() => (mode.value === 'range' ? (inRange.value?.noise ?? []) : report.noise));
const noiseTotal = computed(() => noise.value.reduce((sum, one) => sum + one.count, 0));

async function readRange(): Promise<void> {
  if (range === null) return;
  const request = {
    ...range,
    lanes: report.lanes.map(({ name, serverId, inputs, clockOffsetMs }) => ({
      name,
      serverId,
      inputs: [...inputs],
      clockOffsetMs,
    })),
    foldedPhrases: listsNoise.value ? [] : report.noise.map(({ phrase }) => phrase),
  };
  await run((context) => store.readRange(context, request));
}

watch([() => range, listsNoise], () => (inRange.value = null));
watch([() => range, listsNoise, mode], (_now, _before, onCleanup) => {
  if (mode.value !== 'range' || inRange.value !== null) return;
  const timer = setTimeout(() => void readRange(), READ_DELAY_MS);
  onCleanup(() => {
    clearTimeout(timer);
    cancel();
  });
});
watch(
  () => selected,
  () => selected !== null && (mode.value = 'evidence'),
);
</script>

<template>
  <ViewSection class="lines" :title="t('logAnalysis.lines.title')">
    <template v-if="modes.length > 1" #actions>
      <SegmentedSwitch v-model="mode" :label="t('logAnalysis.lines.title')" :options="modes" />
    </template>
    <div v-if="mode === 'range' && inRange === null" class="padded">
      <ErrorNote v-if="failure" :failure="failure" :title="t('logAnalysis.lines.failed')">
        <Button size="small" @click="readRange">{{ t('common.retry') }}</Button>
      </ErrorNote>
      <LogTaskProgress v-else :label="t('logAnalysis.reading')" :share="progress ?? 0">
        <Button size="small" @click="mode = firstMode">{{ t('common.cancel') }}</Button>
      </LogTaskProgress>
    </div>
    <LogLineTable
      v-else
      :key="mode"
      :rows="rows"
      :evidence="incident?.evidence ?? []"
      :selected="selected"
      @open="emit('open', $event)"
    />
    <p v-if="mode === 'range' && inRange && inRange.total > rows.length" class="padded footer">
      {{ count('logAnalysis.lines.limited', rows.length) }}
    </p>
    <div v-if="noiseTotal > 0 || (listsNoise && mode === 'range')" class="footer">
      <button
        v-if="noiseTotal > 0"
        type="button"
        class="summary"
        :aria-expanded="isNoiseOpen"
        @click="isNoiseOpen = !isNoiseOpen"
      >
        <component :is="isNoiseOpen ? ChevronDown : ChevronRight" :size="14" aria-hidden="true" />
        <strong>{{ count('logAnalysis.lines.noise', noiseTotal) }}</strong>
        <span v-if="!isNoiseOpen" class="truncate">{{
          noise.map((one) => `${one.phrase} (${number(one.count)})`).join(' · ')
        }}</span>
      </button>
      <div v-if="isNoiseOpen" class="padded noise stack gap-1">
        <p v-for="one in noise" :key="one.phrase">
          <span class="numeric">{{ number(one.count) }}</span><span class="mono selectable">{{ one.phrase }}</span>
        </p>
        <Checkbox
          v-if="range"
          v-model="listsNoise"
          :label="t('logAnalysis.lines.listNoise')"
          @update:model-value="mode = 'range'"
        />
      </div>
    </div>
  </ViewSection>
</template>

<style scoped>
.lines :deep(.heading) {
  align-items: center;
  margin-bottom: 6px;
}

.padded {
  padding: var(--s-2) var(--s-3);
}

.footer {
  border-top: 1px solid var(--line);
  background: var(--bg-sunken);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.summary {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  width: 100%;
  height: var(--row-list);
  padding: 0 var(--s-3);
  outline-offset: -2px;
}

.summary > :not(.truncate) {
  flex: none;
}

strong {
  color: var(--text);
  font-weight: var(--weight-strong);
}

.noise .numeric {
  display: inline-block;
  min-width: 7ch;
  margin-inline-end: var(--s-3);
  text-align: end;
}
</style>
