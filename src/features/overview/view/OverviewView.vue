<script setup lang="ts">
/**
 * The first page of a connection. It shows the server states, what the ensemble is used for, recent changes and
 * recently opened znodes.
 */
import { Copy } from '@lucide/vue';
import { computed, onMounted, watch } from 'vue';
import type { Product } from '../../lenses/contract.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { isWithin, parentPath } from '../../../core/model/zpath.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useClusterStore } from '../../../app/view/stores/cluster.ts';
import { useCommandsStore } from '../../../app/view/stores/commands.ts';
import { useConfigurationStore } from '../../configuration/view/store.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { isMissing, useFeedStore, type FeedEntry } from '../../../app/view/stores/feed.ts';
import { useHealthStore } from '../../../app/view/stores/status-store.ts';
import { subjectOf, useLensesStore } from '../../lenses/view/store.ts';
import { countConnectedSessions, useOverviewStore, type Inhabitant } from './store.ts';
import { useProfilesStore } from '../../../app/view/stores/profiles.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Badge from '../../../app/view/components/base/Badge.vue';
import Button from '../../../app/view/components/base/Button.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import Term from '../../../app/view/components/base/Term.vue';
import { useCopy } from '../../../app/view/components/base/use-copy.ts';
import { useOnScreen, whileOnScreen } from '../../../app/view/components/base/use-on-screen.ts';
import HealthLine from '../../../app/view/components/status/HealthLine.vue';
import { labOf } from '../../lab/view/lab-of.ts';
import CheckAll from '../../lenses/view/CheckAll.vue';
import { productName } from '../../lenses/view/lens-text.ts';
import { useProductStatus } from '../../lenses/view/use-product-status.ts';
import { whatOf } from '../../../app/view/components/panels/feed-text.ts';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import OverviewLine from './OverviewLine.vue';
import ServerCard from './ServerCard.vue';
import ConfidenceBadge from '../../../app/view/components/patterns/ConfidenceBadge.vue';
import { rateInhabitant } from './inhabitant-confidence.ts';
import { useInhabitantText } from './use-inhabitant-text.ts';
import WorthALook from './WorthALook.vue';

const CHANGES_SHOWN = 6;
const RECENT_SHOWN = 5;

const { connectionId } = defineProps<{ connectionId: string }>();
const text = useText();
const { t, count } = text;
const { bytes, time } = useFormat();
const cluster = useClusterStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const feed = useFeedStore();
const health = useHealthStore();
const configurations = useConfigurationStore();
const lenses = useLensesStore();
const overview = useOverviewStore();
const profiles = useProfilesStore();
const copy = useCopy();
const workbench = useWorkbenchStore();
const { nameOf, textOf } = useInhabitantText();
const describeStatus = useProductStatus();

const connection = computed(() => connections.byId.get(connectionId));
const profile = computed(() => profiles.byId(connection.value?.profileId ?? ''));
const hasLab = computed(() => (labOf(connection.value)?.servers.length ?? 0) > 1);
const isUp = computed(() => connection.value?.state === 'connected');
const servers = computed(() => cluster.of(connectionId).status?.servers ?? []);
const healthView = computed(() => health.of(connectionId));
const facts = computed(() => overview.of(connectionId));
const products = computed(() => lenses.of(connectionId).products.filter(({ ordinary }) => !ordinary));
/** Omits usages that belong to a detected application. For example, Patroni's `/service` is not a service registry. */
const inhabitants = computed(() =>
  (facts.value.inhabitants ?? []).filter(
    ({ path }) =>
      !products.value.some(({ root }) => root !== '/' && (isWithin(path, root) || path === parentPath(root))),
  ),
);

/** The statistics come from the leader, or from the first reachable server if there is no leader. */
const figures = computed(() => {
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
const isChange = (entry: FeedEntry): boolean =>
  entry.path !== null && (entry.kind === 'watch' || entry.kind === 'write');
const changes = computed(() => {
  const found: Change[] = facts.value.news.map(({ atMs, inhabitant }) => ({
    key: `${atMs} ${inhabitant.path}`,
    atMs,
    path: inhabitant.path,
    what: textOf(inhabitant),
  }));
  // Iterate from the end and stop early, because the feed can be long and this runs after every change.
  const { rows } = feed.log(connectionId);
  for (let at = rows.length - 1, told = 0; at >= 0 && told < CHANGES_SHOWN; at--) {
    const entry = rows[at];
    if (entry === undefined || isMissing(entry) || !isChange(entry)) continue;
    told++;
    found.push({ key: String(entry.seq), atMs: entry.atMs, path: entry.path ?? '', what: whatOf(entry, text) });
  }
  return found.sort((one, other) => other.atMs - one.atMs).slice(0, CHANGES_SHOWN);
});
const recent = computed(() => workbench.desk(connectionId)?.recent.slice(0, RECENT_SHOWN) ?? []);

function describeProduct(product: Product): string {
  const { verdict, summary } = describeStatus(connectionId, product);
  return [verdict, summary].filter(Boolean).join(' · ');
}

const open = (path: string): void => workbench.openNode(connectionId, path);
/** Opens the dedicated view for locks, elections, services or configuration. Other usages open their znode. */
function openInhabitant({ kind, path }: Inhabitant): void {
  if (kind === 'locks' || kind === 'election') workbench.openView(connectionId, 'locks');
  else if (kind === 'services') workbench.openView(connectionId, 'services');
  else if (kind === 'config') configurations.show(connectionId, path);
  else open(path);
}

const onScreen = useOnScreen();
whileOnScreen(
  () => {
    for (const store of [cluster, overview]) store.look(connectionId);
    if (isUp.value) lenses.glance(connectionId);
  },
  () => {
    for (const store of [cluster, overview]) store.leave(connectionId);
  },
);
watch(isUp, (up) => {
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
      <HealthLine v-if="healthView" :view="healthView" judged />
      <span v-else>{{ t('overview.asking') }}</span>
      <span v-for="{ text: figure, word } in figures" :key="figure"
        ><Term v-if="word" :word="word">{{ figure }}</Term
        ><template v-else>{{ figure }}</template></span
      >
    </template>

    <ul v-if="servers.length > 0" class="cards" :aria-label="t('overview.servers')">
      <ServerCard v-for="server in servers" :key="server.server" :server="server" :profile-id="connection.profileId" />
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
            v-if="facts.failure && !facts.inhabitants"
            compact
            :failure="facts.failure"
            :title="t('lenses.livesFailed')"
          />
          <ul v-else-if="products.length + inhabitants.length > 0">
            <OverviewLine
              v-for="one in products"
              :key="subjectOf(one)"
              :path="one.root"
              @open="lenses.show(connectionId, one)"
            >
              <span class="kind truncate">{{ productName(one) }}</span>
              <span class="truncate says" :title="describeProduct(one)">{{ describeProduct(one) }}</span>
            </OverviewLine>
            <OverviewLine v-for="one in inhabitants" :key="one.path" :path="one.path" @open="openInhabitant(one)">
              <span class="kind">{{ nameOf(one) }}</span><span class="truncate says">{{ textOf(one) }}</span>
              <ConfidenceBadge :confidence="rateInhabitant(one)" />
            </OverviewLine>
          </ul>
          <p v-else class="none">
            {{
              t(
                !facts.inhabitants
                  ? 'lenses.unread'
                  : facts.unreadable?.length
                    ? 'overview.livesLocked'
                    : 'overview.livesNothing',
              )
            }}
          </p>
          <p v-if="facts.inhabitants" class="none check">{{ t('overview.usualPathsOnly') }}</p>
          <div v-if="isUp && products.length > 0" class="check"><CheckAll :connection-id="connectionId" /></div>
        </section>
        <section v-if="recent.length > 0" :aria-label="t('overview.recent')">
          <h3 class="part-title">{{ t('overview.recent') }}</h3>
          <ul>
            <OverviewLine v-for="path in recent" :key="path" @open="open(path)"
              ><span class="mono truncate path">{{ visible(path) }}</span></OverviewLine
            >
          </ul>
        </section>
      </div>
      <div class="column">
        <WorthALook :connection-id="connectionId"
          ><h3 class="part-title">{{ t('overview.odd') }}</h3></WorthALook
        >
        <section :aria-label="t('overview.changes')">
          <h3 class="part-title">
            {{ t('overview.changes')
            }}<button type="button" class="link" @click="workbench.showPanel(connectionId, 'feed')">
              {{ t('view.feed.show') }}
            </button>
          </h3>
          <ul v-if="changes.length > 0">
            <OverviewLine v-for="change in changes" :key="change.key" fresh @open="open(change.path)">
              <span class="mono at">{{ time(change.atMs) }}</span><span class="mono truncate where">{{
                visible(change.path)
              }}</span
              ><span class="truncate what">{{ change.what }}</span>
            </OverviewLine>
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
