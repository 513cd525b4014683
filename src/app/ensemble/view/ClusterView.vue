<script setup lang="ts">
/** The Cluster view: an ensemble's members, elections and dynamic configuration, and an inspector for one server. */
import { computed, ref, useTemplateRef } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useClusterStore } from './stores/cluster.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import SlotOutlet from '../../shared/view/components/base/SlotOutlet.vue';
import { runWhileOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import RefreshControl from '../../shared/view/components/patterns/RefreshControl.vue';
import ViewPage from '../../shared/view/components/patterns/ViewPage.vue';
import ViewSection from '../../shared/view/components/patterns/ViewSection.vue';
import EnsembleStatusLine from './status/EnsembleStatusLine.vue';
import DynamicConfiguration from './DynamicConfiguration.vue';
import MemberNotes from './MemberNotes.vue';
import MemberTable from './MemberTable.vue';
import MembershipNotices from './MembershipNotices.vue';
import ServerInspector from './ServerInspector.vue';
import { clusterActionSlot, clusterSectionSlot } from './extensions.ts';
import { useMembershipChanges } from './use-membership-changes.ts';
import { listDisabledCommands, useDisplayedServers } from './use-displayed-servers.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { duration } = useFormat();
const app = useAppStore();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const servers = useDisplayedServers(() => connectionId);
const { enterMemberAddress } = useMembershipChanges(() => connectionId);
const sections = useTemplateRef<HTMLElement>('sections');
const refreshCount = ref<number>(0);

const state = computed(() => cluster.of(connectionId));
const name = computed(() => connections.byId.get(connectionId)?.name ?? '');
const selected = computed(() => servers.value.find(({ address }) => address === state.value.selectedServer));
const membersNote = computed(() => {
  const members = state.value.status?.members;
  if (members == null) return undefined;
  const voters = members.filter(({ votes }) => votes).length;
  const isWeighted = members.some(({ group }) => group !== null);
  return [
    count('cluster.voters', voters),
    isWeighted ? t('cluster.weightedQuorum') : count('cluster.quorum', Math.floor(voters / 2) + 1),
    ...(members.length > voters ? [count('cluster.observers', members.length - voters)] : []),
  ].join(t('common.comma'));
});
const pollingText = computed(() => {
  const intervalMs = app.settings.clusterPollMs;
  return intervalMs === 0 ? t('cluster.manualPolling') : t('cluster.pollInterval', { time: duration(intervalMs) });
});

function refresh(): void {
  refreshCount.value++;
  void cluster.refresh(connectionId);
}

function closeInspector(): void {
  sections.value?.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus();
  cluster.selectServer(connectionId, null);
}

runWhileOnScreen(
  () => cluster.subscribe(connectionId),
  () => cluster.unsubscribe(connectionId),
);
</script>

<template>
  <ViewPage :label="t('view.cluster.name')" :failure="state.failure" :failed="t('cluster.failed')" :refresh="refresh">
    <template #tools>
      <SlotOutlet :of="clusterActionSlot" :props="{ connectionId }" />
      <RefreshControl :at-ms="state.status?.atMs" :busy="state.busy" @refresh="refresh" />
    </template>
    <template #status>
      <EnsembleStatusLine :connection-id="connectionId">
        <span>{{ pollingText }}</span>
      </EnsembleStatusLine>
    </template>
    <div ref="sections" class="stack gap-4">
      <MembershipNotices v-if="!isViewer()" :connection-id="connectionId" />
      <template v-if="state.status">
        <ViewSection :title="t('cluster.members')" :note="membersNote">
          <MemberTable
            :connection-id="connectionId"
            :servers="servers"
            :label="t('cluster.tableLabel', { name })"
            :selected="selected?.address ?? null"
            @select="cluster.selectServer(connectionId, $event)"
            @enter-address="enterMemberAddress($event.unreached?.attempt?.server)"
          />
          <template #footer><MemberNotes :status="state.status" :servers="servers" /></template>
        </ViewSection>
        <SlotOutlet :of="clusterSectionSlot" :props="{ connectionId }" />
        <DynamicConfiguration :status="state.status" />
      </template>
      <LoadingIndicator v-else-if="!state.failure" />
    </div>
    <template #detail>
      <ServerInspector
        v-if="selected && !isViewer()"
        :key="selected.address"
        :connection-id="connectionId"
        :server="selected"
        :is-keeper="state.status?.isKeeper === true"
        :has-hint="servers.flatMap(listDisabledCommands).length > 0"
        :refresh-count="refreshCount"
        @close="closeInspector"
      />
    </template>
  </ViewPage>
</template>
