<script setup lang="ts">
/** Each server's role, in the order of the Cluster view, and the ensemble's zxid. */
import { useResizeObserver } from '@vueuse/core';
import { computed, useTemplateRef, watch } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { usePacedValue } from '../../shared/view/base/update-pacer.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { areAllInSync, findLatestZxid } from '../../ensemble/core/server-rows.ts';
import ServerStateDot from '../../ensemble/view/ServerStateDot.vue';
import { useEnsembleStatusStore } from '../../ensemble/view/stores/status-store.ts';
import { useDisplayedServers, type DisplayedServer } from '../../ensemble/view/use-displayed-servers.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';

/** What is left out, in this order, until the rest fits. The style has a rule for each. */
const OMISSIONS = ['summary', 'plain-names', 'leader-name', 'plain-servers', 'leader'];

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { time } = useFormat();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const ensembleStatus = useEnsembleStatusStore();
const servers = useDisplayedServers(() => connectionId);
const room = useTemplateRef<HTMLElement>('room');

const session = computed(() => {
  const connection = connections.byId.get(connectionId);
  return connection?.state === 'connected' ? connection : null;
});
const sessionZxid = usePacedValue(() => session.value?.lastZxid ?? 0n, {
  getKey: () => session.value !== null && connectionId,
});
const zxid = computed(() => {
  const latest = findLatestZxid(servers.value, sessionZxid.value);
  return latest === null ? '' : formatHexId(latest);
});
/** A lost session is the first sign of a failover, so it ends the verdict of the last poll. */
const isInSync = computed(
  () => session.value !== null && ensembleStatus.of(connectionId)?.oldSinceMs === null && areAllInSync(servers.value),
);

function describe({ address, reason, isLive, latest }: DisplayedServer): string {
  const polled =
    isLive && latest.zxid !== null
      ? t('status.bar.polledZxid', { zxid: formatHexId(latest.zxid), time: time(latest.atMs) })
      : null;
  return [address, reason, polled].filter((line) => line !== null).join('\n');
}

function getKind({ variant, outliers, latest }: DisplayedServer): 'essential' | 'leader' | 'plain' {
  if (variant !== 'success' || outliers.has('lag') || servers.value.length === 1) return 'essential';
  return latest.role === 'leader' ? 'leader' : 'plain';
}

const entries = computed(() =>
  servers.value.map((server) => ({
    server,
    kind: getKind(server),
    state: server.isLive && server.latest.role ? t(`cluster.role.${server.latest.role}`) : server.stateLabel,
    isLagging: server.outliers.has('lag'),
  })),
);

// This is the one report of a failover's result. The last leader is remembered across the election.
const leader = computed<DisplayedServer | undefined>(
  (last) => servers.value.find(({ isLive, latest }) => isLive && latest.role === 'leader') ?? last,
);
watch(leader, (now, before) => {
  if (now?.latest.epoch == null || before?.latest.epoch == null) return;
  if (now.address === before.address || now.latest.epoch <= before.latest.epoch) return;
  const action = { label: t('jobs.job.show'), run: () => commands.run('showCluster') };
  useToastsStore().show(t('workbench.newLeader', { name: now.name }), 'info', action, connectionId);
});

function fitIntoRoom(): void {
  const element = room.value;
  if (element === null) return;
  for (let count = 0; count <= OMISSIONS.length; count++) {
    element.dataset['omits'] = OMISSIONS.slice(0, count).join(' ');
    if (element.scrollWidth <= element.clientWidth) return;
  }
}

/** It changes with the width of the content, but not with each poll or write, which would force a layout. */
const widthKey = computed(() =>
  [
    zxid.value.length,
    isInSync.value,
    ...entries.value.map(({ server, state, isLagging }) => [server.name, state, isLagging]),
  ].join(),
);
watch(widthKey, fitIntoRoom, { flush: 'post' });
useResizeObserver(room, fitIntoRoom);
</script>

<template>
  <div ref="room" class="servers">
    <button v-if="servers.length > 0" type="button" @click="commands.run('showCluster')">
      <span
        v-for="{ server, kind, state, isLagging } in entries"
        :key="server.address"
        class="server"
        :class="kind"
        :title="describe(server)"
      >
        <ServerStateDot :server="server" />
        <span v-if="servers.length > 1" class="name">{{ server.name }}</span>
        <span class="role">{{ state }}</span>
        <span v-if="isLagging" class="text-warning">{{ t('status.bar.lagging') }}</span>
      </span>
      <span v-if="zxid" class="summary" :title="t('status.bar.zxidHelp')">
        {{ t('cluster.field.zxid') }}
        <span class="zxid mono">{{ zxid }}</span>
        <span v-if="isInSync">{{ t('status.bar.inSync') }}</span>
      </span>
    </button>
  </div>
</template>

<style scoped>
/* Its width does not depend on its content, which is fitted into it. */
.servers {
  flex: 1 1 0;
  min-width: 0;
  height: 100%;
  overflow: hidden;
}

button {
  display: flex;
  gap: var(--s-3);
  width: max-content;
  height: 100%;
}

button:hover {
  color: var(--text);
}

.server,
.summary {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: 100%;
  white-space: nowrap;
}

.leader .role {
  font-weight: var(--weight-strong);
}

.zxid {
  font-size: var(--text-xs);
}

[data-omits~='summary'] .summary,
[data-omits~='plain-names'] .plain .name,
[data-omits~='leader-name'] .leader .name,
[data-omits~='plain-servers'] .plain,
[data-omits~='leader'] .leader {
  display: none;
}
</style>
