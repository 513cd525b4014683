<script setup lang="ts">
/**
 * The Health view. It shows an ensemble's metrics over time, its events and its servers. A side panel shows the alerts
 * and the health checks.
 */
import { Download } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, useTemplateRef } from 'vue';
import { spanCsv, spanJson } from '../core/exports/span-files.ts';
import { hasRecovered } from '../core/alarm-status.ts';
import { findingOf } from '../core/rules/breaches.ts';
import { parseRules } from '../core/rules/rules-file.ts';
import { AVAILABILITY_RULES } from '../core/rules/rules.ts';
import { MINUTE } from '../core/units.ts';
import { KEEPER_COMMANDS } from '../core/messages/wording.ts';
import { WHITELIST } from '../../../app/core/cluster/whitelist.ts';
import { wordConfidence, wordFinding } from './monitoring-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useAppStore } from '../../../app/view/stores/app.ts';
import { useClusterStore } from '../../../app/view/stores/cluster.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useHealthStore } from '../../../app/view/stores/status-store.ts';
import { useMonitoringStore } from './store.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import Button from '../../../app/view/components/base/Button.vue';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import Menu from '../../../app/view/components/base/Menu.vue';
import Switch from '../../../app/view/components/base/Switch.vue';
import HealthLine from '../../../app/view/components/status/HealthLine.vue';
import ClusterPanel from '../../../app/view/components/panels/ClusterPanel.vue';
import MissingSetting from '../../sessions/view/MissingSetting.vue';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import AlarmList from './AlarmList.vue';
import CheckupList from './CheckupList.vue';
import { eventText } from './event-text.ts';
import HealthChart from './HealthChart.vue';
import { savePicture, saveText } from './save-files.ts';
import { SPANS, useSpan } from './use-span.ts';

const RulesDialog = defineAsyncComponent(() => import('./RulesDialog.vue'));
const EVENTS_SHOWN = 12;
/** This exceeds the number of retained samples, so an exported file contains all of them. */
const ALL_POINTS = 100_000;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const format = useFormat();
const app = useAppStore();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const ensembles = useHealthStore();
const monitoring = useMonitoringStore();
const toasts = useToastsStore();
const { chosen, zoom, compare, shown, failure } = useSpan(connectionId);
const chart = useTemplateRef<{ svg: SVGSVGElement | null }>('chart');
const editing = ref<boolean>(false);
const allEvents = ref<boolean>(false);

const connection = computed(() => connections.byId.get(connectionId));
const servers = computed(() => connection.value?.servers ?? []);
const state = computed(() => monitoring.of(connectionId));
const health = computed(() => ensembles.of(connectionId));
const rulesText = computed(() => state.value?.rules ?? '');
const rules = computed(() => parseRules(rulesText.value).rules);
const spans = computed(() =>
  (Object.keys(SPANS) as (keyof typeof SPANS)[]).map((value) => ({ value, label: t(`health.spans.${value}`) })),
);
const events = computed(() => shown.value?.span.events.toReversed() ?? []);
const isKeeper = computed(() => cluster.of(connectionId).status?.isKeeper === true);
const missing = computed(() => {
  if (!state.value?.withoutFigures.length) return null;
  const facts = isKeeper.value ? { product: 'keeper', setting: KEEPER_COMMANDS } : {};
  return wordFinding(findingOf('words', 'note', state.value.withoutFigures, facts), servers.value);
});

const title = computed(() => {
  if (state.value?.atMs == null) return t('health.reading');
  const { alarms, pending, atMs, quietSinceMs } = state.value;
  const worst = [...alarms, ...pending.filter(({ rule }) => AVAILABILITY_RULES.includes(rule))].find(
    (alarm) => health.value === null || !hasRecovered(alarm, health.value),
  );
  if (worst !== undefined) return wordFinding(worst, servers.value).title + wordConfidence(worst.confidence);
  if (alarms.length > 0) return t('health.recovered');
  const quietMs = atMs - (quietSinceMs ?? atMs);
  return quietMs < 2 * MINUTE ? t('health.quiet') : t('health.quietFor', { time: format.span(quietMs) });
});

async function save(kind: 'png' | 'csv' | 'json'): Promise<void> {
  if (shown.value === null || !chart.value?.svg) return;
  const { fromMs, toMs } = shown.value.span;
  const iso = (atMs: number): string => new Date(atMs).toISOString();
  const name = `${connection.value?.name}-health-${iso(toMs).slice(0, 19).replaceAll(':', '')}.${kind}`;
  if (kind === 'png') await savePicture(name, `${connection.value?.name}, ${format.dateTime(toMs)}`, chart.value.svg);
  else
    saveText(
      name,
      (kind === 'csv' ? spanCsv : spanJson)(await monitoring.span(connectionId, fromMs, toMs, ALL_POINTS), iso),
    );
}
const saving = computed(() =>
  (['png', 'csv', 'json'] as const).map((id) => ({
    id,
    label: t(`health.save.${id}`),
    disabled: chart.value === null,
    run: () => void save(id).catch((thrown: unknown) => toasts.fail(t('health.actionFailed'), thrown)),
  })),
);
</script>

<template>
  <ViewPage
    :label="t('health.view.health.name')"
    :title="title"
    :waiting="state?.atMs == null && app.settings.clusterPollMs > 0"
    :failure="failure"
    :failed="t('health.failed')"
  >
    <template #tools>
      <Switch v-model="chosen" :label="t('health.span')" :options="spans" />
      <Checkbox v-model="compare" :label="t('health.compare')" />
      <Menu :items="saving" align="end"
        ><Button
          size="small"
          variant="ghost"
          :icon="Download"
          :aria-label="t('health.save.menu')"
          :title="t('health.save.menu')"
      /></Menu>
    </template>
    <template #about>
      <HealthLine v-if="health" :view="health" />
      <span v-if="state?.atMs">{{ t('common.readAt', { time: format.time(state.atMs) }) }}</span>
      <span v-if="shown?.before">{{
        t(shown.before.points.length > 0 ? 'health.compared' : 'health.notCompared')
      }}</span>
      <span v-if="zoom"
        ><button type="button" class="link" @click="zoom = null">{{ t('health.zoomOut') }}</button></span
      >
    </template>
    <ul v-if="missing && isKeeper">
      <FindingRow tone="note" :title="missing.title" :text="missing.next" />
    </ul>
    <MissingSetting
      v-else-if="missing"
      :connection-id="connectionId"
      :title="missing.title"
      :text="missing.why"
      :setting="WHITELIST"
    />
    <HealthChart
      v-if="shown && shown.span.points.length > 0"
      ref="chart"
      v-bind="shown"
      :rules="rules"
      @zoom="zoom = $event"
    />
    <EmptyState v-else-if="shown && state?.atMs" compact :title="t('health.empty')" :text="t('health.emptyText')" />
    <template v-if="events.length > 0">
      <h3 class="part part-title">{{ t('health.chart.events') }}</h3>
      <ul class="events selectable">
        <li v-for="(event, index) in allEvents ? events : events.slice(0, EVENTS_SHOWN)" :key="index">
          <time class="numeric">{{ format.dateTime(event.atMs) }}</time>{{ eventText(event, servers) }}
        </li>
        <li v-if="!allEvents && events.length > EVENTS_SHOWN">
          <button type="button" class="link" @click="allEvents = true">
            {{ count('health.events.all', events.length) }}
          </button>
        </li>
      </ul>
    </template>
    <h3 class="part part-title">{{ t('health.servers') }}</h3>
    <div><ClusterPanel :connection-id="connectionId" :aria-label="t('health.servers')" /></div>
    <template #detail>
      <aside v-if="state && connection" class="side" :aria-label="t('health.alarms.title')">
        <header>
          <h3>
            {{ state.alarms.length > 0 ? count('status.alarmCount', state.alarms.length) : t('health.alarms.title') }}
          </h3>
          <button type="button" class="link" @click="editing = true">{{ t('health.rules.open') }}</button>
        </header>
        <ul v-if="app.settings.clusterPollMs === 0">
          <FindingRow tone="risky" :title="t('health.byHand')" />
        </ul>
        <AlarmList v-else :state="state" :servers="servers" />
        <CheckupList :connection-id="connectionId" :name="connection.name" :servers="servers" />
        <RulesDialog v-if="editing" :connection="connection" :rules="rules" @close="editing = false" />
      </aside>
    </template>
  </ViewPage>
</template>

<style scoped>
.side {
  flex: 0 0 372px;
  max-width: 36%;
  padding: 18px var(--s-5);
  border-inline-start: 1px solid var(--line);
  overflow: auto;
}

.side header {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

.side h3 {
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
}

.part {
  margin: var(--s-5) 0 var(--s-1);
}

.events li {
  display: flex;
  gap: var(--s-4);
  padding: var(--s-1) 0;
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
}

time {
  flex: none;
  color: var(--text-muted);
}
</style>
