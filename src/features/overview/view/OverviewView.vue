<script setup lang="ts">
/** The first page of a connection: its servers, totals, findings, detected applications and recent activity. */
import { Copy } from '@lucide/vue';
import { computed, watch } from 'vue';
import RecentActivity from '#app/activity/view/RecentActivity.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useIsOnScreen, runWhileOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useDisplayedServers } from '#app/ensemble/view/use-displayed-servers.ts';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import EnsembleStatusLine from '#app/ensemble/view/status/EnsembleStatusLine.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { hasQuorumOutage } from '#app/ensemble/view/stores/status-store.ts';
import QuorumOutageSummary from '#app/ensemble/view/QuorumOutageSummary.vue';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { findWritableLocalEnsemble } from '../../lab/view/find-lab-ensemble.ts';
import { useLensesStore } from '../../lenses/view/store.ts';
import SampleEnsembleBanner from '../../local-ensemble/view/SampleEnsembleBanner.vue';
import ChangedFavourites from './ChangedFavourites.vue';
import DetectedApplications from './DetectedApplications.vue';
import { findReferenceReply } from './ensemble-totals.ts';
import OverviewFindings from './OverviewFindings.vue';
import OverviewServerCard from './OverviewServerCard.vue';
import OverviewTotals from './OverviewTotals.vue';
import { listFollowedProducts } from './product-findings.ts';
import { useOverviewStore } from './store.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const cluster = useClusterStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const lenses = useLensesStore();
const overview = useOverviewStore();
const profiles = useProfilesStore();
const workbench = useWorkbenchStore();
const copy = useCopyToClipboard();
const servers = useDisplayedServers(() => connectionId);

const connection = computed(() => connections.byId.get(connectionId));
const profile = computed(() => profiles.ofConnection(connection.value));
const hasLab = computed(() => (findWritableLocalEnsemble(connection.value)?.servers.length ?? 0) > 1);
const isConnected = computed(() => connections.liveSessions.has(connectionId));
const clusterState = computed(() => cluster.of(connectionId));
const balancerReplies = computed(() => clusterState.value.status?.balancerReplies ?? []);
const versionText = computed(() => {
  const status = findReferenceReply(servers.value, balancerReplies.value);
  if (status?.version == null) return null;
  return `${status.product === 'keeper' ? 'ClickHouse Keeper' : 'ZooKeeper'} ${status.version}`;
});

function openInCluster(address: string): void {
  cluster.selectServer(connectionId, address);
  workbench.openView(connectionId, 'cluster');
}

function refresh(): void {
  for (const store of [cluster, overview]) void store.refresh(connectionId);
  if (!isConnected.value) return;
  void lenses.find(connectionId);
  const followed = listFollowedProducts(connectionId);
  for (const product of lenses.of(connectionId).products)
    if (followed.includes(product) || lenses.getReportState(connectionId, product).report)
      void lenses.read(connectionId, product, false);
}

const onScreen = useIsOnScreen();
lenses.follow({
  connectionId,
  wanted: 'decisive',
  list: () => (onScreen.value ? listFollowedProducts(connectionId) : []),
});
runWhileOnScreen(
  () => {
    cluster.subscribe(connectionId, 'summary');
    overview.subscribe(connectionId);
    if (isConnected.value) lenses.findIfStale(connectionId);
  },
  () => {
    cluster.unsubscribe(connectionId, 'summary');
    overview.unsubscribe(connectionId);
  },
);
watch(isConnected, (connected) => {
  if (connected && onScreen.value) void overview.refresh(connectionId);
});
</script>

<template>
  <ViewPage
    v-if="connection"
    :label="t('view.overview.name')"
    :failure="clusterState.failure"
    :failed="t('cluster.failed')"
    :refresh="refresh"
  >
    <template #tools>
      <Button
        v-if="profile?.labId"
        variant="ghost"
        :icon="Copy"
        :title="profile.connectString"
        @click="copy(profile.connectString)"
        >{{ t('start.copyConnectString') }}</Button
      >
      <Button v-if="hasLab" variant="ghost" @click="workbench.openView(connectionId, 'lab')">{{
        t('lab.learn')
      }}</Button>
      <RefreshControl :at-ms="clusterState.status?.atMs" :busy="clusterState.busy" @refresh="refresh" />
    </template>
    <template #status>
      <EnsembleStatusLine :connection-id="connectionId">
        <span v-if="versionText">{{ versionText }}</span>
        <span v-if="profile?.labId">{{ t('overview.localEnsemble') }}</span>
      </EnsembleStatusLine>
    </template>

    <div class="stack gap-4">
      <SampleEnsembleBanner :profile-id="connection.profileId" />
      <QuorumOutageSummary v-if="hasQuorumOutage(connectionId)" :connection-id="connectionId" />
      <ChangedFavourites :connection-id="connectionId" />
      <ul v-if="servers.length > 0" class="cards" :aria-label="t('overview.servers')">
        <OverviewServerCard
          v-for="server in servers"
          :key="server.address"
          :server="server"
          :shows-myid="servers.some(({ myid }) => myid !== null)"
          @open="openInCluster(server.address)"
        />
      </ul>
      <div v-else-if="!clusterState.failure && !clusterState.status" class="cards" aria-hidden="true">
        <div v-for="server in connection.servers" :key="server" class="skeleton" />
      </div>
      <OverviewTotals :servers="servers" :balancer-replies="balancerReplies" />
      <div class="columns">
        <OverviewFindings
          :connection-id="connectionId"
          :servers="servers"
          :query-failed="clusterState.failure !== null"
        />
        <DetectedApplications :connection-id="connectionId" />
      </div>
      <ViewSection v-if="!isViewer()" :title="t('overview.activity')" plain>
        <template #actions>
          <button type="button" class="link" @click="commands.run('openFile')">{{ t('overview.recover') }}</button>
          <button type="button" class="link" @click="workbench.openView(connectionId, 'activity')">
            {{ t('overview.openActivity') }}
          </button>
        </template>
        <RecentActivity :connection-id="connectionId" />
      </ViewSection>
    </div>
  </ViewPage>
</template>

<style scoped>
.cards {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(200px, 1fr));
  gap: var(--s-3);
}

.cards > :only-child {
  max-width: 366px;
}

.skeleton {
  height: 176px;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  background: var(--bg-sunken);
}

.columns {
  display: grid;
  grid-template-columns: minmax(0, 13fr) minmax(0, 10fr);
  gap: var(--s-4) var(--s-6);
}

@container page (max-width: 720px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
