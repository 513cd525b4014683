<script setup lang="ts">
/**
 * The first page of a connection. It shows the server states, what the ensemble is used for, recent changes and
 * recently opened znodes.
 */
import { Copy } from '@lucide/vue';
import { computed, onMounted, watch } from 'vue';
import type { DetectedProduct } from '../../lenses/contract.ts';
import { escapeForDisplay } from '../../../core/model/display-escape.ts';
import { isInSubtree, getParentPath } from '../../../core/model/znode-path.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useClusterStore } from '../../../app/view/stores/cluster.ts';
import { useCommandsStore } from '../../../app/view/stores/commands.ts';
import { useConfigurationStore } from '../../configuration/view/store.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { isSequencedLogGap, useEventFeedStore, type EventFeedEntry } from '../../../app/view/stores/feed.ts';
import { useEnsembleStatusStore } from '../../../app/view/stores/status-store.ts';
import { toProductTabId, useLensesStore } from '../../lenses/view/store.ts';
import { countConnectedSessions, useOverviewStore, type DetectedUsage } from './store.ts';
import { useProfilesStore } from '../../../app/view/stores/profiles.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Badge from '../../../app/view/components/base/Badge.vue';
import Button from '../../../app/view/components/base/Button.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import GlossaryTerm from '../../../app/view/components/base/GlossaryTerm.vue';
import { useCopyToClipboard } from '../../../app/view/components/base/use-copy-to-clipboard.ts';
import { useIsOnScreen, runWhileOnScreen } from '../../../app/view/components/base/use-is-on-screen.ts';
import HealthSummaryLine from '../../../app/view/components/status/HealthSummaryLine.vue';
import { findWritableLocalEnsemble } from '../../lab/view/find-lab-ensemble.ts';
import CheckAllProductsButton from '../../lenses/view/CheckAllProductsButton.vue';
import { formatProductName } from '../../lenses/view/lens-text.ts';
import { useDetectedProductStatus } from '../../lenses/view/use-product-status.ts';
import { formatEventFeedEntryType } from '../../../app/view/components/panels/feed-text.ts';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import OverviewListItem from './OverviewListItem.vue';
import OverviewServerCard from './OverviewServerCard.vue';
import ConfidenceBadge from '../../../app/view/components/patterns/ConfidenceBadge.vue';
import { getDetectedUsageConfidence } from './usage-confidence.ts';
import { useDetectedUsageFormatter } from './use-usage-text.ts';
import OverviewWarnings from './OverviewWarnings.vue';

const MAX_CHANGES_SHOWN = 6;
const MAX_RECENT_SHOWN = 5;

const { connectionId } = defineProps<{ connectionId: string }>();
const text = useText();
const { t, count } = text;
const { bytes, time } = useFormat();
const cluster = useClusterStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const feed = useEventFeedStore();
const ensembleStatus = useEnsembleStatusStore();
const configurations = useConfigurationStore();
const lenses = useLensesStore();
const overview = useOverviewStore();
const profiles = useProfilesStore();
const copy = useCopyToClipboard();
const workbench = useWorkbenchStore();
const { formatUsageName, describeUsage } = useDetectedUsageFormatter();
const describeStatus = useDetectedProductStatus();

const connection = computed(() => connections.byId.get(connectionId));
const profile = computed(() => profiles.byId(connection.value?.profileId ?? ''));
const hasLab = computed(() => (findWritableLocalEnsemble(connection.value)?.servers.length ?? 0) > 1);
const isConnected = computed(() => connection.value?.state === 'connected');
const servers = computed(() => cluster.of(connectionId).status?.servers ?? []);
const healthSummary = computed(() => ensembleStatus.of(connectionId));
const state = computed(() => overview.of(connectionId));
const products = computed(() => lenses.of(connectionId).products.filter(({ ordinary }) => !ordinary));
/**
 * The detected locks, services and other uses of the ensemble. Those inside a detected product are left out, such as
 * Patroni's `/service`, which is no service registry.
 */
const usages = computed(() =>
  (state.value.inhabitants ?? []).filter(
    ({ path }) =>
      !products.value.some(({ root }) => root !== '/' && (isInSubtree(path, root) || path === getParentPath(root))),
  ),
);

/**
 * The ensemble's statistics, such as the znode count. They come from the leader, or from the first reachable server if
 * there is no leader.
 */
const stats = computed(() => {
  const up = servers.value.filter(({ reach }) => reach === 'up');
  const told = up.find(({ role }) => role === 'leader') ?? up[0];
  const product = told?.product === 'keeper' ? 'ClickHouse Keeper' : 'ZooKeeper';
  const sessions = countConnectedSessions(servers.value);
  return [
    ...(told?.nodeCount == null
      ? []
      : [{ text: count('overview.facts.nodes', told.nodeCount), word: 'znode' as const }]),
    ...(told?.dataBytes == null
      ? []
      : [{ text: t('overview.facts.bytes', { size: bytes(told.dataBytes) }), word: null }]),
    ...(sessions !== null ? [{ text: count('overview.facts.sessions', sessions), word: 'session' as const }] : []),
    ...(told?.version == null
      ? []
      : [{ text: t('overview.facts.version', { product, version: told.version }), word: null }]),
  ];
});

interface Change {
  readonly key: string;
  readonly atMs: number;
  readonly path: string;
  readonly what: string;
}
const isChange = (entry: EventFeedEntry): boolean =>
  entry.path !== null && (entry.kind === 'watch' || entry.kind === 'write');
const changes = computed(() => {
  const entries: Change[] = state.value.news.map(({ atMs, inhabitant: usage }) => ({
    key: `${atMs} ${usage.path}`,
    atMs,
    path: usage.path,
    what: describeUsage(usage),
  }));
  // Read only the newest change events. The event feed can be long, and this code runs after every change.
  const { rows } = feed.log(connectionId);
  for (let at = rows.length - 1, told = 0; at >= 0 && told < MAX_CHANGES_SHOWN; at--) {
    const entry = rows[at];
    if (entry === undefined || isSequencedLogGap(entry) || !isChange(entry)) continue;
    told++;
    entries.push({
      key: String(entry.seq),
      atMs: entry.atMs,
      path: entry.path ?? '',
      what: formatEventFeedEntryType(entry, text),
    });
  }
  return entries.sort((one, other) => other.atMs - one.atMs).slice(0, MAX_CHANGES_SHOWN);
});
const recent = computed(() => workbench.getWorkspace(connectionId)?.recent.slice(0, MAX_RECENT_SHOWN) ?? []);

function describeProduct(product: DetectedProduct): string {
  const { verdict, summary } = describeStatus(connectionId, product);
  return [verdict, summary].filter(Boolean).join(' · ');
}

const open = (path: string): void => workbench.openNode(connectionId, path);
/** Opens the Locks, Services or Configuration view if one fits. Otherwise, opens the znode. */
function openUsage({ kind, path }: DetectedUsage): void {
  if (kind === 'locks' || kind === 'election') workbench.openView(connectionId, 'locks');
  else if (kind === 'services') workbench.openView(connectionId, 'services');
  else if (kind === 'config') configurations.show(connectionId, path);
  else open(path);
}

const onScreen = useIsOnScreen();
runWhileOnScreen(
  () => {
    for (const store of [cluster, overview]) store.subscribe(connectionId);
    if (isConnected.value) lenses.findIfStale(connectionId);
  },
  () => {
    for (const store of [cluster, overview]) store.unsubscribe(connectionId);
  },
);
watch(isConnected, (up) => {
  if (up && onScreen.value) void overview.refresh(connectionId);
});
onMounted(() => void feed.track(connectionId).catch(() => undefined));
</script>

<template>
  <ViewPage v-if="connection" :label="t('view.overview.name')" :title="connection.name">
    <template #badge
      ><Badge :tone="connection.environment">{{
        t(`connection.environments.${connection.environment}`)
      }}</Badge></template
    >
    <template #tools>
      <Button
        v-if="profile?.labId"
        size="small"
        :icon="Copy"
        :title="profile.connectString"
        @click="copy(profile.connectString)"
        >{{ t('start.copyConnectString') }}</Button
      >
      <Button v-if="hasLab" size="small" @click="workbench.openView(connectionId, 'lab')">{{ t('lab.learn') }}</Button>
    </template>
    <template #about>
      <span v-if="profile?.labId">{{ t('overview.ownServers') }}</span>
      <HealthSummaryLine v-if="healthSummary" :view="healthSummary" judged />
      <span v-else>{{ t('overview.asking') }}</span>
      <span v-for="{ text: statText, word } in stats" :key="statText"
        ><GlossaryTerm v-if="word" :word="word">{{ statText }}</GlossaryTerm
        ><template v-else>{{ statText }}</template></span
      >
    </template>

    <ul v-if="servers.length > 0" class="cards" :aria-label="t('overview.servers')">
      <OverviewServerCard
        v-for="server in servers"
        :key="server.server"
        :server="server"
        :profile-id="connection.profileId"
      />
    </ul>

    <div class="columns">
      <div class="column">
        <section :aria-label="t('overview.lives')">
          <h3 class="part-title">
            {{ t('overview.lives')
            }}<button type="button" class="link" @click="workbench.openView(connectionId, 'products')">
              {{ t('lenses.view.products.name') }}
            </button>
          </h3>
          <ErrorNote
            v-if="state.failure && !state.inhabitants"
            compact
            :failure="state.failure"
            :title="t('lenses.livesFailed')"
          />
          <ul v-else-if="products.length + usages.length > 0">
            <OverviewListItem
              v-for="one in products"
              :key="toProductTabId(one)"
              :path="one.root"
              @open="lenses.show(connectionId, one)"
            >
              <span class="kind truncate">{{ formatProductName(one) }}</span>
              <span class="truncate says" :title="describeProduct(one)">{{ describeProduct(one) }}</span>
            </OverviewListItem>
            <OverviewListItem v-for="one in usages" :key="one.path" :path="one.path" @open="openUsage(one)">
              <span class="kind">{{ formatUsageName(one) }}</span><span class="truncate says">{{
                describeUsage(one)
              }}</span>
              <ConfidenceBadge :confidence="getDetectedUsageConfidence(one)" />
            </OverviewListItem>
          </ul>
          <p v-else class="none">
            {{
              t(
                !state.inhabitants
                  ? 'lenses.unread'
                  : state.unreadable?.length
                    ? 'overview.livesLocked'
                    : 'overview.livesNothing',
              )
            }}
          </p>
          <p v-if="state.inhabitants" class="none check">{{ t('overview.usualPathsOnly') }}</p>
          <div v-if="isConnected && products.length > 0" class="check">
            <CheckAllProductsButton :connection-id="connectionId" />
          </div>
        </section>
        <section v-if="recent.length > 0" :aria-label="t('overview.recent')">
          <h3 class="part-title">{{ t('overview.recent') }}</h3>
          <ul>
            <OverviewListItem v-for="path in recent" :key="path" @open="open(path)"
              ><span class="mono truncate path">{{ escapeForDisplay(path) }}</span></OverviewListItem
            >
          </ul>
        </section>
      </div>
      <div class="column">
        <OverviewWarnings :connection-id="connectionId"
          ><h3 class="part-title">{{ t('overview.odd') }}</h3></OverviewWarnings
        >
        <section :aria-label="t('overview.changes')">
          <h3 class="part-title">
            {{ t('overview.changes')
            }}<button type="button" class="link" @click="workbench.showPanel(connectionId, 'feed')">
              {{ t('view.feed.show') }}
            </button>
          </h3>
          <ul v-if="changes.length > 0">
            <OverviewListItem v-for="change in changes" :key="change.key" fresh @open="open(change.path)">
              <span class="mono at">{{ time(change.atMs) }}</span><span class="mono truncate where">{{
                escapeForDisplay(change.path)
              }}</span
              ><span class="truncate what">{{ change.what }}</span>
            </OverviewListItem>
          </ul>
          <p v-else class="none">{{ t('overview.changesNothing') }}</p>
          <p class="check">
            <button type="button" class="link" @click="commands.run('openFile')">{{ t('dataDir.lost') }}</button>
          </p>
        </section>
      </div>
    </div>
  </ViewPage>
</template>

<style scoped>
:deep(header),
.cards,
.columns {
  max-width: var(--content-max);
}

h3 {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  height: 26px;
}

.cards {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
  gap: var(--s-3);
}

.cards > :only-child {
  max-width: 366px;
}

.columns {
  display: grid;
  grid-template-columns: 5fr 4fr;
  gap: var(--s-6);
  margin-top: var(--s-5);
}

.column,
.column section {
  min-width: 0;
}

.column section + section {
  margin-top: var(--s-5);
}

.check {
  margin-top: var(--s-2);
}

.kind {
  flex: none;
  width: 104px;
  font-weight: var(--weight-medium);
}

.says,
.path {
  flex: 1;
}

.says,
.at,
.what {
  color: var(--text-muted);
}

.at {
  flex: none;
}

.where {
  flex: 0 1 auto;
}

.what {
  flex: 1;
  text-align: end;
}

.none {
  color: var(--text-faint);
}

@container page (max-width: 720px) {
  .columns {
    grid-template-columns: 1fr;
  }
}
</style>
