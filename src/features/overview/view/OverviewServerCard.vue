<script setup lang="ts">
/** The card of one server. A click opens the server in Cluster. A server that this app runs also has its controls. */
import { Clock, Ellipsis } from '@lucide/vue';
import { computed } from 'vue';
import Badge from '#app/shared/view/components/base/Badge.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import ServerRole from '#app/ensemble/view/ServerRole.vue';
import ServerStateDot from '#app/ensemble/view/ServerStateDot.vue';
import { NO_VALUE, explainServerField, formatServerField, isOutlierField } from '#app/ensemble/view/server-fields.ts';
import type { DisplayedServer } from '#app/ensemble/view/use-displayed-servers.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import LatencySparkline from './LatencySparkline.vue';

const { server } = defineProps<{ server: DisplayedServer; showsMyid: boolean }>();
const emit = defineEmits<{ open: [] }>();
const { t, count } = useText();

const lagText = computed(() => {
  const lag = server.values?.lag ?? null;
  return lag === null || !server.isLive || server.newEpochSync !== null
    ? formatServerField(server, 'lag')
    : count('cluster.transactions', lag);
});
/** The menu action that has its own link: stopping the leader to watch an election, or starting a stopped server. */
const shortcut = computed(() => {
  const state = server.controls?.state;
  const isLeader = server.isLive && server.latest.role === 'leader';
  const id = isLeader ? 'stop' : state === 'stopped' || state === 'killed' ? 'start' : null;
  const action = server.controls?.menu.find((item) => item.id === id);
  if (action === undefined || !('run' in action)) return null;
  return { label: t(isLeader ? 'overview.stopLeader' : 'overview.startServer'), run: action.run };
});
</script>

<template>
  <li class="card" :class="[server.variant, { stale: !server.isLive }]" @click="emit('open')">
    <div class="heading">
      <ServerStateDot :server="server" />
      <button
        type="button"
        class="name truncate"
        :title="server.address"
        :aria-label="t('overview.openServer', { server: server.label })"
      >
        {{ server.name }}
      </button>
      <Badge v-if="!server.isLive" :variant="server.variant" :title="server.reason">{{ server.stateLabel }}</Badge>
      <span v-else-if="server.latest.current" class="current" :title="t('cluster.connectedHelp')">{{
        t('cluster.connected')
      }}</span>
    </div>
    <dl class="numeric">
      <template v-if="server.isNamedById && !server.unreached">
        <dt>{{ t('cluster.field.address') }}</dt>
        <dd class="mono">{{ server.address }}</dd>
      </template>
      <template v-else-if="showsMyid">
        <dt>{{ t('cluster.field.myid') }}</dt>
        <dd>{{ server.myid ?? NO_VALUE }}</dd>
      </template>
      <dt>{{ t('cluster.field.role') }}</dt>
      <dd><ServerRole :server="server" explained /></dd>
      <dt>{{ t('cluster.field.zxid') }}</dt>
      <dd class="zxid" :title="explainServerField(server, 'zxid')">
        <span v-if="server.values?.epoch != null" class="epoch">{{
          t('cluster.epochValue', { epoch: server.values.epoch })
        }}</span>
        <span class="mono">{{ formatServerField(server, 'zxid') }}</span>
      </dd>
      <dt>{{ t('cluster.field.lag') }}</dt>
      <dd :class="{ outlier: isOutlierField(server, 'lag') }" :title="explainServerField(server, 'lag')">
        {{ lagText }}
      </dd>
      <dt>{{ t('cluster.field.latency') }}</dt>
      <dd :class="{ outlier: isOutlierField(server, 'latency') }" :title="explainServerField(server, 'latency')">
        {{ formatServerField(server, 'latency') }}
      </dd>
    </dl>
    <p v-if="server.lastKnownText" class="note"><Clock :size="12" aria-hidden="true" />{{ server.lastKnownText }}</p>
    <p v-else-if="server.reason" class="note">{{ server.reason }}</p>
    <LatencySparkline v-else-if="server.latenciesMs.length > 0" :latencies-ms="server.latenciesMs" />
    <div v-if="server.controls" class="controls">
      <button v-if="shortcut" type="button" class="link" @click.stop="shortcut.run()">{{ shortcut.label }}</button>
      <span class="more" @click.stop>
        <DropdownMenu :items="server.controls.menu">
          <IconButton size="small" :icon="Ellipsis" :label="server.controls.menuLabel" />
        </DropdownMenu>
      </span>
    </div>
  </li>
</template>

<style scoped>
.card {
  --variant: var(--text-muted);

  display: flex;
  flex-direction: column;
  min-width: 0;
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  font-size: var(--text-sm);
}

.card.warning {
  --variant: var(--warning);
}

.card.danger {
  --variant: var(--danger);
}

.card:hover {
  border-color: var(--accent);
}

.stale {
  border: 1px dashed var(--variant);
  background: var(--bg-sunken);
  color: var(--text-faint);
}

.heading {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 6px;
}

/* A long state moves to the next line, so that it does not hide the name. */
.name {
  flex: 1 1 10ch;
  color: var(--text);
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
  line-height: var(--row-roomy);
}

.current {
  flex: none;
  color: var(--accent);
  font-size: var(--text-xs);
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  margin-bottom: 2px;
  line-height: var(--row);
  white-space: nowrap;
}

dt {
  color: var(--text-muted);
}

.stale dt {
  color: inherit;
}

dd {
  display: flex;
  align-items: center;
  justify-content: flex-end;
  gap: 6px;
  min-width: 0;
  height: var(--row);
}

.epoch {
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.outlier {
  color: var(--warning);
  font-weight: var(--weight-strong);
}

.note {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  min-height: 20px;
  color: var(--variant);
  font-size: var(--text-xs);
  overflow-wrap: anywhere;
}

.controls {
  display: flex;
  align-items: center;
  margin-top: auto;
  padding-top: var(--s-1);
}

.more {
  display: flex;
  margin-inline-start: auto;
}
</style>
