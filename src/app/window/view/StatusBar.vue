<script setup lang="ts">
/**
 * The status bar of the focused connection. It shows the session's state and server, the servers' roles, whether
 * writes are allowed, and the identity and ID of the session.
 */
import { Lock, LockOpen } from '@lucide/vue';
import { computed } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { usePacedValue } from '../../shared/view/base/update-pacer.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { getConnectionHealth } from '../../connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from '../../ensemble/view/stores/status-store.ts';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import Tooltip from '../../shared/view/components/base/Tooltip.vue';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import AllowWritesButton from '../../connections/view/AllowWritesButton.vue';
import EnsembleStatusLine from '../../ensemble/view/status/EnsembleStatusLine.vue';
import { statusBarWarningProviders } from '../../workbench/view/extensions.ts';
import RunningJobsIndicator from './RunningJobsIndicator.vue';
import StatusBarServers from './StatusBarServers.vue';
import UnsavedEditsIndicator from './UnsavedEditsIndicator.vue';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { connection } = defineProps<{ connection: ConnectionState }>();
const { t, translateBackend, count } = useText();
const copyText = useCopyToClipboard();
const { time, duration, bytes, number } = useFormat();
const app = useAppStore();
const commands = useCommandsStore();
const healthStore = useEnsembleStatusStore();

/** The health of the connection. It is unknown while the UI has no link to the backend. */
const health = computed(() => {
  if (app.link.kind !== 'open') return 'unknown';
  const state = getConnectionHealth(connection);
  return state !== 'fine' && healthStore.of(connection.connectionId)?.isStopped === true ? 'stopped' : state;
});
const stateLabel = computed(() => {
  if (health.value === 'unknown') return t('connection.state.unknown');
  if (health.value === 'stopped') return t('workbench.stopped');
  return t(`connection.state.${health.value === 'lost' ? 'reconnecting' : connection.state}`);
});
const stateSinceText = computed(() => {
  const params = { time: time(connection.sinceMs) };
  if (health.value === 'lost') return t('workbench.disconnectedSince', params);
  if (health.value === 'unknown' || health.value === 'stopped') return stateLabel.value;
  if (health.value === 'waiting') return t('workbench.connectingSince', params);
  return joinText(stateLabel.value, t('workbench.since', params));
});
// Show no ensemble health while the connection waits for user input, because it is unknown then. A banner elsewhere
// explains what input is needed.
const ensemble = computed(() =>
  connection.needsUserAction || health.value === 'stopped' ? null : healthStore.of(connection.connectionId),
);
const warnings = computed(() =>
  statusBarWarningProviders.items.flatMap((findWarning) => findWarning(connection) ?? []),
);
const counters = usePacedValue(() => ({ ...connection.totals, ...connection.load }), {
  getKey: () => connection.connectionId,
});
const sessionDetails = computed(() => {
  const { bytesIn, bytesOut, requests, watches } = counters.value;
  return [
    t('workbench.sessionTimeout', { time: duration(connection.sessionTimeoutMs) }),
    count('workbench.requests', requests),
    t('workbench.traffic', { out: bytes(bytesOut), in: bytes(bytesIn) }),
    count('workbench.watches', watches),
    t('workbench.copySession'),
  ].join(' · ');
});
const identities = computed(() => connection.identities?.join(t('common.list')) ?? '');

async function copySessionId(): Promise<void> {
  await copyText(formatHexId(connection.sessionId));
}

/** A fault behind a load balancer belongs to no member, so only the sentence can report it. */
const hasHiddenFault = computed(() => ensemble.value?.health.notes.some(({ via }) => via === 'balancer'));
</script>

<template>
  <section class="status status-bar" :class="health" :aria-label="t('workbench.status')">
    <span class="state hstack gap-1" role="status">
      <Spinner v-if="health === 'waiting' || health === 'lost'" :size="10" />
      <span v-else class="lamp" :class="health" aria-hidden="true" />
      <Tooltip
        :text="
          connection.reason
            ? `${stateSinceText}${t('common.colon')}${translateBackend(connection.reasonKeyed ?? connection.reason)}`
            : stateSinceText
        "
        side="top"
      >
        <span>{{ health === 'fine' || health === 'lost' ? stateLabel : stateSinceText }}</span>
      </Tooltip>
      <span v-if="connection.server && health === 'fine'" class="to">{{ t('workbench.toServer') }}</span>
      <span v-if="connection.server && health !== 'lost'" class="mono">{{ connection.server }}</span>
    </span>
    <span v-if="identities" class="identity mono truncate" :title="t('workbench.identity', { identities })">{{
      identities
    }}</span>
    <!-- The sentence would repeat the servers' roles, but it gives their time once they are outdated. -->
    <button
      v-if="ensemble?.oldSinceMs || hasHiddenFault"
      type="button"
      class="ensemble"
      @click="commands.run('showCluster')"
    >
      <EnsembleStatusLine :connection-id="connection.connectionId" compact />
    </button>
    <span v-if="isViewer()" class="read-only"
      ><Lock :size="13" aria-hidden="true" />{{ t('start.sharing.viewOnly') }}</span
    >
    <AllowWritesButton v-slot="{ ask }" :connection-id="connection.connectionId" handles-command>
      <button type="button" class="read-only" :title="t('connection.permit.offer')" @click="ask">
        <Lock :size="13" aria-hidden="true" />{{ t('common.readOnly') }}
      </button>
    </AllowWritesButton>
    <button
      v-if="connection.writableUntilMs"
      type="button"
      class="read-only text-warning"
      :title="t('connection.permit.end')"
      @click="commands.run('lockConnection')"
    >
      <LockOpen :size="13" aria-hidden="true" />{{
        t('connection.permit.until', { time: time(connection.writableUntilMs) })
      }}
    </button>
    <!-- A label can contain progress, and a button that is replaced would lose its click and focus. -->
    <button
      v-for="({ icon, label, tooltip, run }, at) in warnings"
      :key="at"
      type="button"
      class="read-only text-warning"
      :title="tooltip"
      @click="run"
    >
      <component :is="icon" :size="13" aria-hidden="true" />{{ label }}
    </button>
    <UnsavedEditsIndicator :connection-id="connection.connectionId" />
    <span v-if="connection.sessionId !== 0n" class="own hstack gap-1">
      <span class="label truncate">{{ t('workbench.ownSession') }}</span>
      <Tooltip :text="sessionDetails" side="top">
        <button type="button" class="session mono truncate" @click="copySessionId">
          {{ formatHexId(connection.sessionId) }}
        </button>
      </Tooltip>
    </span>
    <div class="middle">
      <StatusBarServers v-if="ensemble && !hasHiddenFault" :connection-id="connection.connectionId" />
      <RunningJobsIndicator />
      <span v-if="counters.queued > 0">{{ t('workbench.queued', { n: number(counters.queued) }) }}</span>
      <span class="in-flight truncate">{{
        counters.inFlight > 0 ? t('workbench.inFlight', { n: number(counters.inFlight) }) : ''
      }}</span>
    </div>
  </section>
</template>

<style scoped>
.status {
  gap: var(--s-4);
}

.status .mono {
  font-size: var(--text-xs);
}

.lamp {
  margin-inline-end: 2px;
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--success);
}

.lamp.ended {
  background: var(--danger);
}

.lamp.stopped,
.lamp.unknown {
  border: 1.5px solid currentColor;
  background: none;
}

.status.unknown .state {
  color: var(--text-muted);
}

.status.waiting .state {
  color: var(--warning);
}

.status.ended .state {
  color: var(--danger);
}

/* The session gives way to a notification before the servers do. It follows the controls, so that they do not move. */
.own {
  flex-shrink: 1000;
  min-width: 0;
  overflow: hidden;
}

.own > .label {
  flex: none;
  max-width: 100%;
}

.own > .session {
  display: block;
}

.identity {
  flex: none;
  max-width: min(360px, 24vw);
}

.ensemble {
  min-width: 0;
}

.read-only {
  display: flex;
  align-items: center;
  gap: 5px;
}

/* Chinese has no space between the state and the preposition. */
.to:lang(zh) {
  margin-left: calc(-1 * var(--s-1));
}

.middle {
  display: flex;
  flex: 1;
  align-items: center;
  gap: inherit;
  min-width: 200px;
  height: 100%;
  overflow: hidden;
  container: servers / inline-size;
}

/* A notification leaves room for the roles of three servers. */
.window-footer:has(.toast) .middle:has(.plain) {
  flex-basis: auto;
  width: 280px;
}

/* The count comes and goes with each request, so its room is reserved, and the servers need not be fitted again. */
.in-flight {
  min-width: 80px;
}

@container servers (width < 600px) {
  .middle:has(.plain) .in-flight {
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

@media (max-width: 1020px) {
  .identity,
  .own {
    display: none;
  }
}
</style>
