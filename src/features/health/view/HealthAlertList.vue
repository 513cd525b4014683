<script setup lang="ts">
/** Lists the firing alerts with their start time, impact and suggested action. Pending alerts are listed below them. */
import { BellOff } from '@lucide/vue';
import { computed } from 'vue';
import { MS_PER_HOUR } from '#core/base/units.ts';
import type { HealthAlert, HealthMonitorState } from '../contract.ts';
import { hasAlertRecovered } from '../core/alert-status.ts';
import type { AlertRuleName } from '../core/rules/rules.ts';
import { localizeHealthFinding } from './finding-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import { useHealthStore } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import HealthFindingAdvice from './HealthFindingAdvice.vue';

const { state, servers } = defineProps<{ state: HealthMonitorState; servers: readonly string[] }>();
const { t, translateBackend } = useText();
const { shortTime, time } = useFormat();
const healthStore = useHealthStore();
const ensembleStatus = useEnsembleStatusStore();
const toasts = useToastsStore();
function isRecovered(alert: HealthAlert): boolean {
  const status = ensembleStatus.of(state.connectionId);
  return status !== null && hasAlertRecovered(alert, status);
}
const alerts = computed(() =>
  state.alerts.map((alert) => ({ alert, ...localizeHealthFinding(state.connectionId, alert, servers) })),
);
const pending = computed(() => state.pending.filter((alert) => !isRecovered(alert)));
const unmeasured = computed(() =>
  state.unmeasured.map((rule) => t(`health.rules.names.${rule as AlertRuleName}`)).join(t('common.between')),
);
const toTimeParam = (atMs: number): { time: string } => ({ time: shortTime(atMs, state.atMs ?? atMs) });

function toggleSilence({ key, silentUntilMs }: HealthAlert): void {
  healthStore
    .silence(state.connectionId, key, silentUntilMs === null ? MS_PER_HOUR : 0)
    .catch((thrown: unknown) => toasts.showError(t('health.actionFailed'), thrown));
}
</script>

<template>
  <EmptyState
    v-if="alerts.length + pending.length === 0"
    compact
    :icon="BellOff"
    :title="t('health.quiet')"
    :text="t('health.alerts.none')"
  />
  <ul>
    <template v-for="{ alert, title, why, next } in alerts" :key="alert.key">
      <FindingRow
        :severity="isRecovered(alert) ? 'info' : alert.severity"
        :confidence="alert.confidence"
        :title="title"
        :text="isRecovered(alert) ? t('health.alerts.recovered') : why"
        >{{ title }}
        <span class="text-note since">{{ t('health.alerts.since', toTimeParam(alert.sinceMs)) }}</span></FindingRow
      >
      <HealthFindingAdvice :connection-id="state.connectionId" :finding="alert" :point="alert.rule" :advice="next">
        <button type="button" class="link" @click="toggleSilence(alert)">
          {{
            alert.silentUntilMs === null
              ? t('health.alerts.silence')
              : t('health.alerts.silent', toTimeParam(alert.silentUntilMs))
          }}
        </button>
      </HealthFindingAdvice>
    </template>
    <FindingRow
      v-for="alert in pending"
      :confidence="alert.confidence"
      :key="`pending ${alert.key}`"
      severity="info"
      :title="localizeHealthFinding(state.connectionId, alert, servers).title"
      :text="t('health.alerts.pending', { time: time(alert.sinceMs) })"
    />
    <FindingRow v-if="unmeasured" severity="info" :title="t('health.alerts.unmeasured')" :text="unmeasured" />
    <FindingRow
      v-for="({ part, reason, reasonKeyed }, index) in state.troubles"
      :key="index"
      severity="warning"
      :title="t(`health.troubles.${part}`)"
      :text="translateBackend(reasonKeyed ?? reason)"
    />
  </ul>
</template>

<style scoped>
.since {
  white-space: nowrap;
}
</style>
