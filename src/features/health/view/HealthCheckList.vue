<script setup lang="ts">
/**
 * Runs the health checks on request. Errors and warnings are listed with their fixes. Passed and inconclusive checks
 * are collapsed.
 */
import { Download } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { HealthCheckReport, HealthFinding } from '../contract.ts';
import {
  formatHealthCheckLine,
  formatHealthCheckReport,
  type HealthReportFormatter,
} from '../core/messages/format-findings.ts';
import { formatConfidenceLabelSuffix, localizeForecast, localizeHealthFinding } from './finding-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useHealthStore } from './store.ts';
import { describeIncompleteReasons } from '#core/model/completeness.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { useRegionLabel } from '#app/shared/view/base/editor-group-context.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import HealthFindingAdvice from './HealthFindingAdvice.vue';
import HealthForecasts from './HealthForecasts.vue';
import { saveTextAsFile } from './save-files.ts';

const COLLAPSED_STATES = ['unknown', 'ok'] as const;

const { connectionId, name, servers } = defineProps<{
  connectionId: string;
  name: string;
  servers: readonly string[];
}>();
const { t, count, translateBackend } = useText();
const toRegionLabel = useRegionLabel();
const { time, dateTime, span } = useFormat();
const healthStore = useHealthStore();
const { busy: running, failure, load, cancel } = useRequest<unknown>();
const expandedIndex = ref<number>(-1);

const report = computed(() => healthStore.getCheckReport(connectionId));
const getChecksInState = (checkState: string): HealthCheckReport['points'] =>
  report.value?.points.filter(({ state }) => state === checkState) ?? [];
const formatter: HealthReportFormatter = {
  heading: (state) => t(`health.headings.${state}`),
  point: (point) => t(`health.points.${point}`),
  verified: (title, { ageMs, zxid }) =>
    t(`health.verifiedRestore.${zxid === null ? 'export' : 'zxid'}`, { title, zxid: zxid ?? '', age: span(ageMs) }),
  notKnown: (point, { reason, needs = '', incomplete = [] }) =>
    t('health.notKnown', {
      point,
      reason:
        incomplete.length > 0
          ? translateBackend(describeIncompleteReasons(incomplete))
          : t(`health.reasons.${reason}`, { needs }),
    }),
  confidence: formatConfidenceLabelSuffix,
  finding: (finding) => localizeHealthFinding(connectionId, finding, servers),
  get forecastHeading() {
    return t('health.forecasts.heading');
  },
  get rateAdvice() {
    return t('health.forecasts.rateAdvice');
  },
  forecast: localizeForecast,
};
const forecasts = computed(() => report.value?.points.flatMap((point) => point.forecasts ?? []) ?? []);
const isFiringAlert = ({ code, facts }: HealthFinding): boolean =>
  healthStore.of(connectionId)?.alerts.some((alert) => alert.code === code && alert.facts['rule'] === facts['rule']) ??
  false;
const rows = computed(() =>
  report.value?.points.flatMap(({ point, findings }) =>
    findings.map((finding) => ({ point, finding, ...localizeHealthFinding(connectionId, finding, servers) })),
  ),
);
const formatSummary = ({ points }: HealthCheckReport): string =>
  t('health.checkup.summary', {
    all: points.length,
    errors: getChecksInState('error').length,
    warnings: getChecksInState('warning').length,
    unknown: getChecksInState('unknown').length,
  });

function run(): void {
  expandedIndex.value = -1;
  void load((signal) => healthStore.runChecks(connectionId, signal));
}

function saveReport(completedReport: HealthCheckReport): void {
  const text = formatHealthCheckReport(completedReport, formatter);
  saveTextAsFile(
    `${name}-health-checks.txt`,
    `${name}, ${dateTime(completedReport.atMs)}\n${formatSummary(completedReport)}\n\n${text}`,
  );
}
</script>

<template>
  <section class="stack" :aria-label="toRegionLabel(t('health.checkup.title'))">
    <div class="toolbar hstack wrap">
      <p role="status" :class="{ 'text-note': running || !report }">
        {{ running ? t('health.checkup.running') : report ? formatSummary(report) : t('health.checkup.about') }}
      </p>
      <template v-if="report">
        <span class="text-note numeric" :title="count('common.requestCount', report.requests)">{{
          t('health.checkup.time', { time: time(report.atMs) })
        }}</span>
        <Button size="small" :icon="Download" @click="saveReport(report)">{{ t('health.checkup.report') }}</Button>
      </template>
      <Button size="small" :variant="running ? 'secondary' : 'primary'" @click="running ? cancel() : run()">{{
        t(running ? 'common.cancel' : 'health.checkup.run')
      }}</Button>
    </div>
    <ErrorNote v-if="failure" :failure="failure" :title="t('health.checkup.failed')" />
    <template v-if="report">
      <ul>
        <template v-for="({ point, finding, title, why, next }, index) in rows" :key="index">
          <FindingRow
            v-if="isFiringAlert(finding)"
            :confidence="finding.confidence"
            :severity="finding.severity"
            :title="title"
            :text="t('health.checkup.asAlert')"
          />
          <FindingRow
            v-else
            :confidence="finding.confidence"
            :severity="finding.severity"
            :title="title"
            :text="why"
            :repair="t('health.checkup.repair')"
            @repair="expandedIndex = expandedIndex === index ? -1 : index"
          />
          <HealthFindingAdvice
            v-if="expandedIndex === index"
            :connection-id="connectionId"
            :finding="finding"
            :point="point"
            :advice="next"
          />
        </template>
      </ul>
      <details
        v-for="state in COLLAPSED_STATES.filter((each) => getChecksInState(each).length > 0)"
        :key="state"
        class="text-note"
      >
        <summary>
          {{
            t('health.checkup.group', { heading: t(`health.headings.${state}`), count: getChecksInState(state).length })
          }}
        </summary>
        <ul>
          <li v-for="each in getChecksInState(state)" :key="each.point">
            {{ formatHealthCheckLine(each, formatter) }}
          </li>
        </ul>
      </details>
      <HealthForecasts v-if="forecasts.length > 0" class="forecasts" :forecasts="forecasts" />
    </template>
  </section>
</template>

<style scoped>
.toolbar p {
  flex: 1 1 240px;
}

.forecasts {
  margin-top: var(--s-3);
}

summary {
  cursor: pointer;
}

details li {
  padding: var(--s-1) 0 0 var(--s-3);
}
</style>
