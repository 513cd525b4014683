<script setup lang="ts">
/**
 * Lists warnings about the ensemble. They are derived from data that the Overview page has already loaded. Renders
 * nothing if there are no warnings.
 */
import { computed } from 'vue';
import { escapeForDisplay } from '../../../core/model/display-escape.ts';
import { listAlertsNotShownInStatus } from '../../health/view/active-alerts.ts';
import { localizeHealthFinding } from '../../health/view/finding-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useEnsembleStatusStore } from '../../../app/view/stores/status-store.ts';
import { toProductTabId, useLensesStore } from '../../lenses/view/store.ts';
import { useOverviewStore } from './store.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import { useHealthTextFormatter } from '../../../app/view/components/status/use-health-text.ts';
import { localizeLensText } from '../../lenses/view/lens-text.ts';
import { useWrongPasswordHint } from '../../../app/view/components/node/use-wrong-password-hint.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import { findPersistentLockHolders } from './persistent-holders.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { time } = useFormat();
const { formatNotes } = useHealthTextFormatter();
const ensembleStatus = useEnsembleStatusStore();
const connections = useConnectionsStore();
const lenses = useLensesStore();
const overview = useOverviewStore();
const workbench = useWorkbenchStore();

const health = computed(() => ensembleStatus.of(connectionId)?.health);
const unavailableNotes = computed(() => (health.value === undefined ? [] : formatNotes(health.value)));
const persistentHolders = computed(() => findPersistentLockHolders(overview.of(connectionId).inhabitants ?? []));
/** The active health alerts, except those about unavailable servers, which `unavailableNotes` already reports. */
const alerts = computed(() =>
  listAlertsNotShownInStatus(connectionId).map((alert) => ({
    ...alert,
    ...localizeHealthFinding(alert, connections.byId.get(connectionId)?.servers ?? []),
  })),
);
/**
 * The most severe problem of each detected product, such as Kafka. Only products whose report has been loaded are
 * included.
 */
const productProblems = computed(() =>
  lenses.getProblems(connectionId).filter(({ product }, at, all) => all[at - 1]?.product !== product),
);
const unreadable = computed(() => overview.of(connectionId).unreadable ?? []);
const getPasswordHint = useWrongPasswordHint();
</script>

<template>
  <section
    v-if="
      unavailableNotes.length + alerts.length + persistentHolders.length + productProblems.length + unreadable.length >
      0
    "
    :aria-label="t('overview.odd')"
  >
    <slot />
    <ul>
      <FindingRow
        v-for="note in unavailableNotes"
        :key="note"
        :tone="health?.tone === 'bad' ? 'wrong' : 'risky'"
        :title="note"
        :repair="t('view.cluster.show')"
        @repair="workbench.showPanel(connectionId, 'cluster')"
      />
      <FindingRow
        v-for="alert in alerts"
        :key="alert.key"
        :tone="alert.tone"
        :confidence="alert.confidence"
        :title="alert.title"
        :text="alert.why"
        :repair="t('health.alarms.show')"
        @repair="workbench.openView(connectionId, 'health')"
      />
      <FindingRow
        v-for="{ path, confidence } in persistentHolders"
        :key="path"
        :tone="confidence === 'confirmed' ? 'wrong' : 'risky'"
        :confidence="confidence"
        :title="t('overview.lasting', { path })"
        :text="t('overview.lastingText')"
        :repair="t('common.openNode')"
        @repair="workbench.openNode(connectionId, path)"
      />
      <FindingRow
        v-for="{ product, tone, confidence, title } in productProblems"
        :key="toProductTabId(product)"
        :tone="tone"
        :confidence="confidence"
        :title="localizeLensText(title)"
        :text="t('lenses.asOf', { time: time(lenses.getReportState(connectionId, product).report?.atMs ?? 0) })"
        :repair="t('lenses.open', { name: product.name })"
        @repair="lenses.show(connectionId, product)"
      />
      <FindingRow
        v-if="unreadable.length > 0"
        tone="risky"
        :title="
          t('overview.unreadable', { paths: unreadable.slice(0, 3).map(escapeForDisplay).join(t('common.list')) })
        "
        :text="getPasswordHint(connectionId) || t('overview.unreadableText')"
        :repair="t('common.openNode')"
        @repair="workbench.openNode(connectionId, unreadable[0] ?? '/')"
      />
    </ul>
  </section>
</template>
