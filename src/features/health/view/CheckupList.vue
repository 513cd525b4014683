<script setup lang="ts">
/**
 * Runs the health checks on request. Errors and warnings are listed with their fixes. Passed and inconclusive checks
 * are collapsed.
 */
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue';
import type { Checkup, HealthFinding } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { pointText, reportText, type ReportWords } from '../core/messages/wording.ts';
import { wordConfidence, wordFinding } from './monitoring-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import { useMonitoringStore } from './store.ts';
import Button from '../../../app/view/components/base/Button.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import FindingAdvice from './FindingAdvice.vue';
import { saveText } from './save-files.ts';

const FOLDED = ['unknown', 'fine'] as const;

const { connectionId, name, servers } = defineProps<{
  connectionId: string;
  name: string;
  servers: readonly string[];
}>();
const { t } = useText();
const { time, dateTime } = useFormat();
const monitoring = useMonitoringStore();
const running = shallowRef<AbortController | null>(null);
const failure = shallowRef<Failure | null>(null);
const opened = ref<number>(-1);

const checkup = computed(() => monitoring.checkupOf(connectionId));
const pointsIn = (wanted: string): Checkup['points'] =>
  checkup.value?.points.filter(({ state }) => state === wanted) ?? [];
const words: ReportWords = {
  heading: (state) => t(`health.headings.${state}`),
  point: (point) => t(`health.points.${point}`),
  notKnown: (point, reason, needs) =>
    t('health.notKnown', { point, reason: t(`health.reasons.${reason}`, { needs }) }),
  confidence: wordConfidence,
  finding: (finding) => wordFinding(finding, servers),
};
const isAlarm = ({ code, facts }: HealthFinding): boolean =>
  monitoring.of(connectionId)?.alarms.some((alarm) => alarm.code === code && alarm.facts['rule'] === facts['rule']) ??
  false;
const rows = computed(() =>
  checkup.value?.points.flatMap(({ point, findings }) =>
    findings.map((finding) => ({ point, finding, ...wordFinding(finding, servers) })),
  ),
);
const summary = ({ points, atMs, requests }: Checkup): string =>
  t('health.checkup.summary', {
    all: points.length,
    wrong: pointsIn('wrong').length,
    risky: pointsIn('risky').length,
    unknown: pointsIn('unknown').length,
    time: time(atMs),
    requests,
  });

async function run(): Promise<void> {
  const own = new AbortController();
  running.value = own;
  failure.value = null;
  opened.value = -1;
  await monitoring
    .check(connectionId, own.signal)
    .catch((thrown: unknown) => (failure.value = isCancelled(thrown) ? null : failureOf(thrown)));
  running.value = null;
}
onBeforeUnmount(() => running.value?.abort());

function saveReport(whole: Checkup): void {
  const text = reportText(whole, words);
  saveText(`${name}-check-up.txt`, `${name}, ${dateTime(whole.atMs)}\n${summary(whole)}\n\n${text}`);
}
</script>

<template>
  <section class="checkup" :aria-label="t('health.checkup.title')">
    <header>
      <h3 class="part-title">{{ t('health.checkup.title') }}</h3>
      <Button size="small" @click="running ? running.abort() : run()">{{
        t(running ? 'common.cancel' : checkup ? 'health.checkup.again' : 'health.checkup.run')
      }}</Button>
    </header>
    <p class="muted" role="status">
      {{ running ? t('health.checkup.running') : checkup ? summary(checkup) : t('health.checkup.about') }}
    </p>
    <ErrorNote v-if="failure" :failure="failure" :title="t('health.checkup.failed')" />
    <template v-if="checkup">
      <ul>
        <template v-for="({ point, finding, title, why, next }, index) in rows" :key="index">
          <FindingRow
            v-if="isAlarm(finding)"
            :confidence="finding.confidence"
            :tone="finding.tone"
            :title="title"
            :text="t('health.checkup.asAlarm')"
          />
          <FindingRow
            v-else
            :confidence="finding.confidence"
            :tone="finding.tone"
            :title="title"
            :text="why"
            :repair="t('health.checkup.repair')"
            @repair="opened = opened === index ? -1 : index"
          />
          <FindingAdvice
            v-if="opened === index"
            :connection-id="connectionId"
            :finding="finding"
            :point="point"
            :advice="next"
          />
        </template>
      </ul>
      <details v-for="state in FOLDED.filter((each) => pointsIn(each).length > 0)" :key="state" class="muted">
        <summary>
          {{
            t('health.checkup.group', { heading: t(`health.headings.${state}`), count: pointsIn(state).length })
          }}
        </summary>
        <ul>
          <li v-for="each in pointsIn(state)" :key="each.point">{{ pointText(each, words) }}</li>
        </ul>
      </details>
      <button type="button" class="link report" @click="saveReport(checkup)">
        {{ t('health.checkup.report') }}
      </button>
    </template>
  </section>
</template>

<style scoped>
.checkup {
  display: grid;
  gap: var(--s-2);
  margin-top: var(--s-6);
}

header {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

.muted {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

summary {
  cursor: pointer;
}

details li {
  padding: var(--s-1) 0 0 var(--s-3);
}

.report {
  justify-self: start;
  font-size: var(--text-sm);
}
</style>
