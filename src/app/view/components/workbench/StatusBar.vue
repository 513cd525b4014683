<script setup lang="ts">
/**
 * The status bar of a connection. It shows the session, its server or the time of disconnection, whether the ensemble
 * accepts writes, and the request and traffic totals.
 */
import { Lock, LockOpen, PanelBottom } from '@lucide/vue';
import { computed } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { healthOf, useConnectionsStore } from '../../stores/connections.ts';
import { useHealthStore } from '../../stores/status-store.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import Spinner from '../base/Spinner.vue';
import Tooltip from '../base/Tooltip.vue';
import { useCopy } from '../base/use-copy.ts';
import AllowWrites from '../connection/AllowWrites.vue';
import HealthLine from '../status/HealthLine.vue';
import { statusWarnings } from './extensions.ts';
import RunningJobs from './RunningJobs.vue';

const { connection } = defineProps<{ connection: ConnectionState; panelOpen: boolean }>();
const { t, cause, count } = useText();
const copyText = useCopy();
const { time, duration, bytes, number } = useFormat();
const app = useAppStore();
const commands = useCommandsStore();
const ensembles = useHealthStore();

/** The session's state is unknown while the UI has no connection to the backend. */
const health = computed(() => (app.link.kind === 'open' ? healthOf(connection) : 'unknown'));
const word = computed(() => {
  if (health.value === 'unknown') return t('connection.state.unknown');
  return t(`connection.state.${health.value === 'lost' ? 'reconnecting' : connection.state}`);
});
const since = computed(() => {
  const at = { time: time(connection.sinceMs) };
  if (health.value === 'lost') return t('workbench.disconnectedSince', at);
  if (health.value === 'unknown') return word.value;
  if (health.value === 'waiting') return t('workbench.connectingSince', at);
  return `${word.value} ${t('workbench.since', at)}`;
});
// The ensemble's health is unknown while the connection waits for user input. The banner gives the reason.
const ensemble = computed(() => (connection.needsPerson ? null : ensembles.of(connection.connectionId)));
const warnings = computed(() => statusWarnings.items.flatMap((findWarning) => findWarning(connection) ?? []));
const traffic = computed(() => {
  const { bytesIn, bytesOut } = connection.totals;
  return [
    t('workbench.traffic', { out: bytes(bytesOut), in: bytes(bytesIn) }),
    count('workbench.watches', connection.load.watches),
  ].join(t('common.list'));
});

async function copySession(): Promise<void> {
  await copyText(formatId(connection.sessionId));
}

async function endWrites(): Promise<void> {
  await useConnectionsStore()
    .allowWrites(connection.connectionId, false)
    .catch((thrown: unknown) => useToastsStore().fail(t('connection.permit.failed'), thrown));
}
</script>

<template>
  <section class="status status-bar" :class="health" :aria-label="t('workbench.status')">
    <span class="state" role="status">
      <Spinner v-if="health === 'waiting' || health === 'lost'" :size="10" />
      <span v-else class="lamp" :class="health" aria-hidden="true" />
      <Tooltip :text="connection.reason ? `${since}: ${cause(connection.reason)}` : since" side="top">
        <span>{{ health === 'fine' ? word : since }}</span>
      </Tooltip>
      <span v-if="connection.server" class="mono">{{ connection.server }}</span>
    </span>
    <button v-if="ensemble" type="button" class="ensemble" @click="commands.run('showCluster')">
      <HealthLine :view="ensemble" />
    </button>
    <AllowWrites v-slot="{ ask }" :connection-id="connection.connectionId">
      <button type="button" class="read-only" :title="t('connection.permit.offer')" @click="ask">
        <Lock :size="11" aria-hidden="true" />{{ t('common.readOnly') }}
      </button>
    </AllowWrites>
    <button
      v-if="connection.writableUntilMs"
      type="button"
      class="read-only lifted"
      :title="t('connection.permit.end')"
      @click="endWrites"
    >
      <LockOpen :size="11" aria-hidden="true" />{{
        t('connection.permit.until', { time: time(connection.writableUntilMs) })
      }}
    </button>
    <button
      v-for="{ icon, label, tooltip, run } in warnings"
      :key="label"
      type="button"
      class="read-only lifted"
      :title="tooltip"
      @click="run"
    >
      <component :is="icon" :size="11" aria-hidden="true" />{{ label }}
    </button>
    <span class="gap" />
    <RunningJobs />
    <span v-if="connection.load.queued > 0">{{ t('workbench.queued', { n: number(connection.load.queued) }) }}</span>
    <span v-if="connection.load.inFlight > 0">{{
      t('workbench.inFlight', { n: number(connection.load.inFlight) })
    }}</span>
    <span v-if="connection.sessionId !== 0n" class="own">
      {{ t('workbench.ownSession') }}
      <Tooltip :text="t('workbench.copySession', { time: duration(connection.sessionTimeoutMs) })" side="top">
        <button type="button" class="session mono" @click="copySession">{{ formatId(connection.sessionId) }}</button>
      </Tooltip>
    </span>
    <Tooltip :text="traffic" side="top">
      <button type="button" class="numeric" @click="commands.run('showRequests')">
        {{ count('workbench.requests', connection.totals.requests) }}
      </button>
    </Tooltip>
    <Tooltip
      :text="panelOpen ? t('workbench.hidePanel') : t('workbench.showPanel')"
      :keys="commands.keysShown('togglePanel')"
      side="top"
    >
      <button
        type="button"
        class="panel"
        :aria-label="t('command.togglePanel')"
        :aria-pressed="panelOpen"
        @click="commands.run('togglePanel')"
      >
        <PanelBottom :size="13" aria-hidden="true" />
      </button>
    </Tooltip>
  </section>
</template>

<style scoped>
.status {
  padding: 0 var(--s-2) 0 var(--s-3);
}

.status .mono {
  font-size: var(--text-xs);
}

.state {
  display: flex;
  align-items: center;
  gap: 6px;
  color: var(--text);
}

.lamp {
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--success);
}

.lamp.ended {
  background: var(--danger);
}

.lamp.unknown {
  border: 1.5px solid currentColor;
  background: none;
}

.status.unknown .state {
  color: var(--text-muted);
}

.status.lost .state,
.status.waiting .state {
  color: var(--warning);
}

.status.ended .state {
  color: var(--danger);
}

.ensemble {
  min-width: 0;
}

.read-only {
  display: flex;
  align-items: center;
  gap: 3px;
  color: var(--text);
}

.lifted {
  color: var(--warning);
}

.gap {
  flex: 1;
}

@media (max-width: 1020px) {
  .session {
    display: none;
  }
}

button {
  display: flex;
  align-items: center;
  height: 100%;
}

button:hover {
  color: var(--text);
}

.panel {
  justify-content: center;
  width: 22px;
}

.own {
  display: flex;
  align-items: center;
  gap: var(--s-1);
}
</style>
