<script setup lang="ts">
/** Each server's role and zxid. If they do not fit, it shows the leader and the servers that have a problem. */
import { computed, watch } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { listCurrentZxids } from '../../ensemble/core/server-rows.ts';
import ServerStateDot from '../../ensemble/view/ServerStateDot.vue';
import { useDisplayedServers, type DisplayedServer } from '../../ensemble/view/use-displayed-servers.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const commands = useCommandsStore();
const servers = useDisplayedServers(() => connectionId);
const connections = useConnectionsStore();
const zxids = computed(() => {
  const connection = connections.byId.get(connectionId);
  const current = listCurrentZxids(servers.value, connection?.state === 'connected' ? connection : null);
  return new Map(
    [...current].map(([address, { zxid, isLowerBound }]) => [
      address,
      {
        text: `${isLowerBound ? '≥' : ''}${formatHexId(zxid)}`,
        title: isLowerBound ? t('status.polledZxid') : undefined,
      },
    ]),
  );
});
/** An address takes too much room, so a server without a host name is shown by its ID. */
const getName = ({ name, myid }: DisplayedServer): string => (myid !== null && /[.:]/.test(name) ? `#${myid}` : name);
// This is the one report of a failover's result. The last leader is remembered across the election.
const leader = computed<DisplayedServer | undefined>(
  (last) => servers.value.find(({ isLive, latest }) => isLive && latest.role === 'leader') ?? last,
);
watch(leader, (now, before) => {
  if (now?.latest.epoch == null || before?.latest.epoch == null) return;
  if (now.address === before.address || now.latest.epoch <= before.latest.epoch) return;
  const action = { label: t('jobs.job.show'), run: () => commands.run('showCluster') };
  useToastsStore().show(t('workbench.newLeader', { name: getName(now) }), 'info', action, connectionId);
});

/** The narrowest of the style's breakpoints at which all servers fit, from an estimate of their width in pixels. */
const size = computed(() => {
  const width = servers.value.reduce((sum, server) => sum + 150 + 7 * getName(server).length, 0);
  return width <= 540 ? 'small' : width <= 900 ? 'medium' : 'large';
});
</script>

<template>
  <div class="servers" :class="size">
    <button v-if="servers.length > 0" type="button" @click="commands.run('showCluster')">
      <span
        v-for="server in servers"
        :key="server.address"
        class="server"
        :class="{
          down: !server.isLive,
          optional: server.variant === 'success' && server.latest.role !== 'leader' && servers.length > 1,
        }"
        :title="server.reason ?? server.address"
      >
        <ServerStateDot :server="server" />
        {{ servers.length > 1 ? getName(server) : '' }}
        <template v-if="server.isLive && server.latest.role">
          <span :class="server.latest.role">{{ t(`cluster.role.${server.latest.role}`) }}</span>
          {{ ' ' }}
          <span class="zxid mono" :title="zxids.get(server.address)?.title">{{ zxids.get(server.address)?.text }}</span>
        </template>
        <template v-else>{{ server.stateLabel }}</template>
      </span>
    </button>
  </div>
</template>

<style scoped>
.servers {
  min-width: 0;
  height: 100%;
}

/* A server that does not fit wraps out of sight, because a zxid that is cut off would read as another number. */
button {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-3);
  max-width: 100%;
  height: 100%;
  overflow: hidden;
}

button:hover {
  color: var(--text);
}

.server {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: 100%;
  white-space: nowrap;
}

/* A server that is down comes first, so that it is the last to wrap out of sight. */
.down {
  order: -1;
}

.leader {
  font-weight: var(--weight-strong);
}

.zxid {
  font-size: var(--text-xs);
}

.large .optional {
  display: none;
}

@container servers (width < 900px) {
  .medium .optional {
    display: none;
  }
}

@container servers (width < 540px) {
  .optional {
    display: none;
  }
}

/* The followers give up their zxids before their roles. */
@container servers (380px <= width < 540px) {
  .small .optional {
    display: flex;
  }

  .small .optional .zxid {
    display: none;
  }
}

/* Beside a notification, the leader gives up its zxid too. */
@container servers (255px <= width < 380px) {
  .window-footer:has(.toast) .small .optional {
    display: flex;
  }

  .window-footer:has(.toast) .small:has(.optional) .zxid {
    display: none;
  }
}

@container servers (width < 240px) {
  .zxid {
    display: none;
  }
}
</style>
