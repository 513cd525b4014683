<script setup lang="ts">
/** Lists the firing alerts with their start time, impact and suggested action. Pending alerts are listed below them. */
import { computed } from 'vue';
import type { Alarm, MonitorState } from '../contract.ts';
import { hasRecovered } from '../core/alarm-status.ts';
import type { RuleName } from '../core/rules/rules.ts';
import { HOUR } from '../core/units.ts';
import { wordFinding } from './monitoring-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useHealthStore } from '../../../app/view/stores/status-store.ts';
import { useMonitoringStore } from './store.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import FindingAdvice from './FindingAdvice.vue';

const { state, servers } = defineProps<{ state: MonitorState; servers: readonly string[] }>();
const { t } = useText();
const { shortTime, time } = useFormat();
const monitoring = useMonitoringStore();
const ensembles = useHealthStore();
const toasts = useToastsStore();
function isOver(alarm: Alarm): boolean {
  const status = ensembles.of(state.connectionId);
  return status !== null && hasRecovered(alarm, status);
}
const alarms = computed(() => state.alarms.map((alarm) => ({ alarm, ...wordFinding(alarm, servers) })));
const pending = computed(() => state.pending.filter((alarm) => !isOver(alarm)));
const unmeasured = computed(() =>
  state.unmeasured.map((rule) => t(`health.rules.names.${rule as RuleName}`)).join(t('common.between')),
);
const when = (atMs: number): { time: string } => ({ time: shortTime(atMs, state.atMs ?? atMs) });

function toggleSilence({ key, silentUntilMs }: Alarm): void {
  monitoring
    .silence(state.connectionId, key, silentUntilMs === null ? HOUR : 0)
    .catch((thrown: unknown) => toasts.fail(t('health.actionFailed'), thrown));
}
</script>

<template>
  <p v-if="alarms.length + pending.length === 0" class="muted">{{ t('health.alarms.none') }}</p>
  <ul>
    <template v-for="{ alarm, title, why, next } in alarms" :key="alarm.key">
      <FindingRow
        :tone="isOver(alarm) ? 'note' : alarm.tone"
        :confidence="alarm.confidence"
        :title="title"
        :text="isOver(alarm) ? t('health.alarms.recovered') : why"
        >{{ title }} <span class="muted since">{{ t('health.alarms.since', when(alarm.sinceMs)) }}</span></FindingRow
      >
      <FindingAdvice :connection-id="state.connectionId" :finding="alarm" :point="alarm.rule" :advice="next">
        <button type="button" class="link" @click="toggleSilence(alarm)">
          {{
            alarm.silentUntilMs === null
              ? t('health.alarms.silence')
              : t('health.alarms.silent', when(alarm.silentUntilMs))
          }}
        </button>
      </FindingAdvice>
    </template>
    <FindingRow
      v-for="alarm in pending"
      :confidence="alarm.confidence"
      :key="`pending ${alarm.key}`"
      tone="note"
      :title="wordFinding(alarm, servers).title"
      :text="t('health.alarms.pending', { time: time(alarm.sinceMs) })"
    />
    <FindingRow v-if="unmeasured" tone="note" :title="t('health.alarms.unmeasured')" :text="unmeasured" />
    <FindingRow
      v-for="({ part, reason }, index) in state.troubles"
      :key="index"
      tone="risky"
      :title="t(`health.troubles.${part}`)"
      :text="reason"
    />
  </ul>
</template>

<style scoped>
.muted {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.since {
  white-space: nowrap;
}
</style>
