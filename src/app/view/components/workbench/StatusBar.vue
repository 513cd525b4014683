<script setup lang="ts">
/**
 * The status bar of a connection. It shows the session, its server or the time of disconnection, whether the ensemble
 * accepts writes, and the request and traffic totals.
 */
import { Lock, LockOpen, PanelBottom } from '@lucide/vue';
import { computed } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { formatHexId } from '../../../../core/model/zxid.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { getConnectionHealth, useConnectionsStore } from '../../stores/connections.ts';
import { useEnsembleStatusStore } from '../../stores/status-store.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import Spinner from '../base/Spinner.vue';
import Tooltip from '../base/Tooltip.vue';
import { useCopyToClipboard } from '../base/use-copy-to-clipboard.ts';
import AllowWritesButton from '../connection/AllowWritesButton.vue';
import HealthSummaryLine from '../status/HealthSummaryLine.vue';
import { statusBarWarningProviders } from './extensions.ts';
import RunningJobsIndicator from './RunningJobsIndicator.vue';

const { connection } = defineProps<{ connection: ConnectionState; panelOpen: boolean }>();
const { t, cause, count } = useText();
const copyText = useCopyToClipboard();
const { time, duration, bytes, number } = useFormat();
const app = useAppStore();
const commands = useCommandsStore();
const healthStore = useEnsembleStatusStore();

/** The health of the connection. It is unknown while the UI has no link to the backend. */
const health = computed(() => (app.link.kind === 'open' ? getConnectionHealth(connection) : 'unknown'));
const stateLabel = computed(() => {
  if (health.value === 'unknown') return t('connection.state.unknown');
  return t(`connection.state.${health.value === 'lost' ? 'reconnecting' : connection.state}`);
});
const stateSinceText = computed(() => {
  const params = { time: time(connection.sinceMs) };
  if (health.value === 'lost') return t('workbench.disconnectedSince', params);
  if (health.value === 'unknown') return stateLabel.value;
  if (health.value === 'waiting') return t('workbench.connectingSince', params);
  return `${stateLabel.value} ${t('workbench.since', params)}`;
});
// Show no ensemble health while the connection waits for user input, because it is unknown then. A banner elsewhere
// explains what input is needed.
const ensemble = computed(() => (connection.needsPerson ? null : healthStore.of(connection.connectionId)));
const warnings = computed(() =>
  statusBarWarningProviders.items.flatMap((findWarning) => findWarning(connection) ?? []),
);
const traffic = computed(() => {
  const { bytesIn, bytesOut } = connection.totals;
  return [
    t('workbench.traffic', { out: bytes(bytesOut), in: bytes(bytesIn) }),
    count('workbench.watches', connection.load.watches),
  ].join(t('common.list'));
});

async function copySessionId(): Promise<void> {
  await copyText(formatHexId(connection.sessionId));
}

async function revokeWrites(): Promise<void> {
  await useConnectionsStore()
    .allowWrites(connection.connectionId, false)
    .catch((thrown: unknown) => useToastsStore().showError(t('connection.permit.failed'), thrown));
}
</script>

<template>
  <section class="status status-bar" :class="health" :aria-label="t('workbench.status')">
    <span class="state" role="status">
      <Spinner v-if="health === 'waiting' || health === 'lost'" :size="10" />
      <span v-else class="lamp" :class="health" aria-hidden="true" />
      <Tooltip :text="connection.reason ? `${stateSinceText}: ${cause(connection.reason)}` : stateSinceText" side="top">
        <span>{{ health === 'fine' ? stateLabel : stateSinceText }}</span>
      </Tooltip>
      <span v-if="connection.server" class="mono">{{ connection.server }}</span>
    </span>
    <button v-if="ensemble" type="button" class="ensemble" @click="commands.run('showCluster')">
      <HealthSummaryLine :view="ensemble" />
    </button>
    <AllowWritesButton v-slot="{ ask }" :connection-id="connection.connectionId">
      <button type="button" class="read-only" :title="t('connection.permit.offer')" @click="ask">
        <Lock :size="11" aria-hidden="true" />{{ t('common.readOnly') }}
      </button>
    </AllowWritesButton>
    <button
      v-if="connection.writableUntilMs"
      type="button"
      class="read-only lifted"
      :title="t('connection.permit.end')"
      @click="revokeWrites"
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
    <RunningJobsIndicator />
    <span v-if="connection.load.queued > 0">{{ t('workbench.queued', { n: number(connection.load.queued) }) }}</span>
    <span v-if="connection.load.inFlight > 0">{{
      t('workbench.inFlight', { n: number(connection.load.inFlight) })
    }}</span>
    <span v-if="connection.sessionId !== 0n" class="own">
      {{ t('workbench.ownSession') }}
      <Tooltip :text="t('workbench.copySession', { time: duration(connection.sessionTimeoutMs) })" side="top">
        <button type="button" class="session mono" @click="copySessionId">
          {{ formatHexId(connection.sessionId) }}
        </button>
      </Tooltip>
    </span>
    <Tooltip :text="traffic" side="top">
      <button type="button" class="numeric" @click="commands.run('showRequests')">
        {{ count('workbench.requests', connection.totals.requests) }}
      </button>
    </Tooltip>
    <Tooltip
      :text="panelOpen ? t('workbench.hidePanel') : t('workbench.showPanel')"
      :keys="commands.getShortcutLabel('togglePanel')"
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
