<script setup lang="ts">
/** The Health view, with the sections Metrics, Alerts and Checks, and those that other features add. */
import { Bell, SlidersHorizontal } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, watch } from 'vue';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { hasAlertRecovered, isAlertImpliedByEnsembleHealth } from '../core/alert-status.ts';
import { parseAlertRules } from '../core/rules/rules-file.ts';
import { AVAILABILITY_RULE_NAMES } from '../core/rules/rules.ts';
import { formatConfidenceLabelSuffix, localizeHealthFinding } from './finding-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import HealthAlertList from './HealthAlertList.vue';
import HealthCheckList from './HealthCheckList.vue';
import Tabs from '#app/shared/view/components/base/Tabs.vue';
import EnsembleStatusLine from '#app/ensemble/view/status/EnsembleStatusLine.vue';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { runWhileOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import HealthMetrics from './HealthMetrics.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { healthActionSlot, healthTabExtensions, type HealthSection } from './extensions.ts';
import { useHealthStore } from './store.ts';

const RulesDialog = defineAsyncComponent(() => import('./AlertRulesDialog.vue'));

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const format = useFormat();
const app = useAppStore();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const ensembleStatus = useEnsembleStatusStore();
const healthStore = useHealthStore();
const editing = ref<boolean>(false);
const { failure, load } = useRequest<unknown>();

const connection = computed(() => connections.byId.get(connectionId));
const servers = computed(() => connection.value?.servers ?? []);
const state = computed(() => healthStore.of(connectionId));
const rulesText = computed(() => state.value?.rules ?? '');
const rules = computed(() => parseAlertRules(rulesText.value).rules);
const section = computed({
  get: () => healthStore.getSection(connectionId),
  set: (next: HealthSection) => healthStore.setSection(connectionId, next),
});
const sections = computed(() => {
  const alertCount = state.value?.alerts.length ?? 0;
  return [
    { value: 'metrics', label: t('health.metricsTitle') },
    ...healthTabExtensions.items.map(({ id, label }) => ({ value: id, label: t(label) })),
    { value: 'alerts', label: t('health.alerts.title'), note: alertCount > 0 ? format.number(alertCount) : undefined },
    { value: 'checks', label: t('health.checkup.title') },
  ] as const;
});
const toolbar = computed(() => healthTabExtensions.items.find(({ id }) => id === section.value)?.toolbar);

/** The alerts that have not recovered, most severe first. */
const activeAlerts = computed(() => {
  const status = ensembleStatus.of(connectionId);
  const { alerts = [], pending = [] } = state.value ?? {};
  return [...alerts, ...pending.filter(({ rule }) => AVAILABILITY_RULE_NAMES.includes(rule))].filter(
    (alert) => status === null || !hasAlertRecovered(alert, status),
  );
});
/** The title of the most severe alert that the status sentence does not already report. */
const worstAlertText = computed(() => {
  const worst = activeAlerts.value.find((alert) => !isAlertImpliedByEnsembleHealth(alert));
  return worst === undefined
    ? null
    : localizeHealthFinding(connectionId, worst, servers.value).title + formatConfidenceLabelSuffix(worst.confidence);
});
const quietText = computed(() => {
  if (app.settings.clusterPollMs === 0) return t('health.pollingOff');
  if (state.value?.atMs == null) return t('health.reading');
  const { alerts, atMs, quietSinceMs } = state.value;
  if (alerts.length > 0) return t('health.recovered');
  const quietMs = atMs - (quietSinceMs ?? atMs);
  return quietMs < 2 * MS_PER_MINUTE ? t('health.quiet') : t('health.quietFor', { time: format.span(quietMs) });
});

// A subscription makes the backend poll, and so take samples, at the foreground interval.
runWhileOnScreen(
  () => cluster.subscribe(connectionId),
  () => cluster.unsubscribe(connectionId),
);

const refresh = (): void => void load(() => healthStore.read(connectionId));
// The Metrics section loads the state itself. Afterwards, the backend sends every change.
watch(
  section,
  () => {
    if (section.value !== 'metrics' && state.value === undefined) refresh();
  },
  { immediate: true },
);
</script>

<template>
  <ViewPage :label="t('health.view.health.name')" :failure="failure" :failed="t('health.failed')" :refresh="refresh">
    <template #tools>
      <span v-if="state?.atMs" class="text-note numeric">{{
        t('common.updatedAt', { time: format.time(state.atMs) })
      }}</span>
      <SlotOutlet :of="healthActionSlot" :props="{ connectionId }" />
      <Button :icon="SlidersHorizontal" :disabled="!state" @click="editing = true">{{ t('health.rules.open') }}</Button>
    </template>
    <template #status><EnsembleStatusLine :connection-id="connectionId" /></template>
    <template v-if="section !== 'alerts'" #about>
      <button v-if="worstAlertText" type="button" class="link alert" @click="section = 'alerts'">
        <Bell :size="13" aria-hidden="true" />{{ worstAlertText }}
      </button>
      <span v-else-if="activeAlerts.length === 0">{{ quietText }}</span>
    </template>
    <Tabs v-model="section" class="sections" :label="t('health.sections')" :tabs="sections">
      <template #metrics><HealthMetrics :connection-id="connectionId" :rules="rules" /></template>
      <template v-for="{ id, component } in healthTabExtensions.items" :key="id" #[id]>
        <component :is="component" :connection-id="connectionId" />
      </template>
      <template #end><component :is="toolbar" v-if="toolbar" :connection-id="connectionId" /></template>
      <template #alerts>
        <ul v-if="app.settings.clusterPollMs === 0">
          <FindingRow severity="warning" :title="t('health.byHand')" />
        </ul>
        <HealthAlertList v-else-if="state" :state="state" :servers="servers" />
      </template>
      <template #checks>
        <HealthCheckList v-if="connection" :connection-id="connectionId" :name="connection.name" :servers="servers" />
      </template>
    </Tabs>
    <RulesDialog v-if="editing && connection" :connection="connection" :rules="rules" @close="editing = false" />
  </ViewPage>
</template>

<style scoped>
.alert {
  display: inline-flex;
  align-items: center;
  gap: var(--s-1);
  color: var(--warning);
  text-align: start;
}

/* The page scrolls as a whole, so the sections take the height of their content. */
.sections.tabs {
  height: auto;
}

.sections > :deep(.bar) {
  flex-wrap: wrap;
  gap: 0 var(--s-5);
  height: auto;
  margin-bottom: var(--s-3);
  padding: 0;
}

.sections > :deep(.bar .list) {
  gap: var(--s-5);
  height: 32px;
}

.sections > :deep(.bar .tab) {
  padding: 0;
  font-size: inherit;
}

.sections > :deep(.bar .tab[aria-selected='true']) {
  font-weight: var(--weight-strong);
}

.sections > :deep(.panel) {
  overflow: visible;
}
</style>
