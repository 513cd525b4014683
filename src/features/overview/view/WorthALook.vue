<script setup lang="ts">
/** Lists the warnings that follow from data the Overview has already loaded. Renders nothing if there are none. */
import { computed } from 'vue';
import { visible } from '../../../core/model/visible-text.ts';
import { listAlarmsBeyondVerdict } from '../../health/view/active-alarms.ts';
import { wordFinding } from '../../health/view/monitoring-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useHealthStore } from '../../../app/view/stores/status-store.ts';
import { subjectOf, useLensesStore } from '../../lenses/view/store.ts';
import { useOverviewStore } from './store.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import { useHealthText } from '../../../app/view/components/status/use-health-text.ts';
import { worded } from '../../lenses/view/lens-text.ts';
import { usePasswordDoubt } from '../../../app/view/components/node/use-password-doubt.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import { heldForGood } from './odd-holders.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { time } = useFormat();
const { notesOf } = useHealthText();
const ensembles = useHealthStore();
const connections = useConnectionsStore();
const lenses = useLensesStore();
const overview = useOverviewStore();
const workbench = useWorkbenchStore();

const health = computed(() => ensembles.of(connectionId)?.health);
const missing = computed(() => (health.value === undefined ? [] : notesOf(health.value)));
const held = computed(() => heldForGood(overview.of(connectionId).inhabitants ?? []));
/** Omits availability alerts, because the notes about unavailable servers already cover them. */
const alarms = computed(() =>
  listAlarmsBeyondVerdict(connectionId).map((alarm) => ({
    ...alarm,
    ...wordFinding(alarm, connections.byId.get(connectionId)?.servers ?? []),
  })),
);
/** The most severe problem of each application whose report has been loaded. */
const troubles = computed(() =>
  lenses.troubles(connectionId).filter(({ product }, at, all) => all[at - 1]?.product !== product),
);
const unreadable = computed(() => overview.of(connectionId).unreadable ?? []);
const doubtOf = usePasswordDoubt();
</script>

<template>
  <section
    v-if="missing.length + alarms.length + held.length + troubles.length + unreadable.length > 0"
    :aria-label="t('overview.odd')"
  >
    <slot />
    <ul>
      <FindingRow
        v-for="note in missing"
        :key="note"
        :tone="health?.tone === 'bad' ? 'wrong' : 'risky'"
        :title="note"
        :repair="t('view.cluster.show')"
        @repair="workbench.showPanel(connectionId, 'cluster')"
      />
      <FindingRow
        v-for="alarm in alarms"
        :key="alarm.key"
        :tone="alarm.tone"
        :confidence="alarm.confidence"
        :title="alarm.title"
        :text="alarm.why"
        :repair="t('health.alarms.show')"
        @repair="workbench.openView(connectionId, 'health')"
      />
      <FindingRow
        v-for="{ path, confidence } in held"
        :key="path"
        :tone="confidence === 'confirmed' ? 'wrong' : 'risky'"
        :confidence="confidence"
        :title="t('overview.lasting', { path })"
        :text="t('overview.lastingText')"
        :repair="t('common.openNode')"
        @repair="workbench.openNode(connectionId, path)"
      />
      <FindingRow
        v-for="{ product, tone, confidence, title } in troubles"
        :key="subjectOf(product)"
        :tone="tone"
        :confidence="confidence"
        :title="worded(title)"
        :text="t('lenses.asOf', { time: time(lenses.readingOf(connectionId, product).report?.atMs ?? 0) })"
        :repair="t('lenses.open', { name: product.name })"
        @repair="lenses.show(connectionId, product)"
      />
      <FindingRow
        v-if="unreadable.length > 0"
        tone="risky"
        :title="t('overview.unreadable', { paths: unreadable.slice(0, 3).map(visible).join(t('common.list')) })"
        :text="doubtOf(connectionId) || t('overview.unreadableText')"
        :repair="t('common.openNode')"
        @repair="workbench.openNode(connectionId, unreadable[0] ?? '/')"
      />
    </ul>
  </section>
</template>
