<script setup lang="ts">
/** What a connection has beside its nodes, in words above the tree; a click previews one, as it does a node. */
import { computed, watch, type Component } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import type { ViewName, ViewTab } from '../../i18n/command-name.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useClusterStore } from '../../stores/cluster.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useCoordinationStore } from '../../../../features/coordination/view/store.ts';
import { useMonitoringStore } from '../../../../features/health/view/store.ts';
import { countConnectedSessions, useOverviewStore } from '../../../../features/overview/view/store.ts';
import { useSessionsStore } from '../../../../features/sessions/view/store.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import { useProductRows } from '../../../../features/lenses/view/use-product-rows.ts';
import { viewCounts } from '../../../../features/overview/view/view-counts.ts';
import { HOME_VIEW, VIEWS, viewsOf } from '../../base/views.ts';

const { connection } = defineProps<{ connection: ConnectionState }>();
const { t, count } = useText();
const { number } = useFormat();
const cluster = useClusterStore();
const coordination = useCoordinationStore();
const monitoring = useMonitoringStore();
const overview = useOverviewStore();
const sessions = useSessionsStore();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const views = computed(() =>
  viewsOf(connection, 'tab').filter(({ found }) => found?.(connection.connectionId) ?? true),
);
const products = useProductRows(() => connection);
const active = computed(() => workbench.activeTab(connection.connectionId) ?? HOME_VIEW);

/** Beside a name: a figure, what it means, and whether it is one of trouble. */
interface Count {
  readonly figure?: number;
  readonly note?: string;
  readonly troubled?: boolean;
}

const counts = computed<Partial<Record<ViewName, Count>>>(() => {
  const { connectionId } = connection;
  const { held, waiting, services } = viewCounts(overview.of(connectionId), coordination.of(connectionId).report);
  // The Sessions view's own list is refreshed only while it is open, so the count comes from the servers' status.
  const connected = countConnectedSessions(cluster.of(connectionId).status?.servers ?? []);
  const clients = sessions.of(connectionId).report === null ? 0 : (connected ?? 0);
  const locks = [
    count('overview.count.held', held),
    ...(waiting > 0 ? [count('overview.count.waiting', waiting)] : []),
  ].join(t('health.list'));
  const alarms = monitoring.of(connectionId)?.alarms.length ?? 0;
  return {
    ...(alarms > 0 && { health: { figure: alarms, note: count('health.alarms.count', alarms), troubled: true } }),
    ...(clients > 0 && { sessions: { figure: clients, note: count('overview.facts.sessions', clients) } }),
    ...(held > 0 && { locks: { figure: held, note: locks } }),
    ...(services > 0 && { services: { figure: services, note: number(services) } }),
  };
});
const rows = computed((): (Count & { tab: ViewTab; name: string; icon: Component; keys?: string | undefined })[] => [
  ...views.value.map(({ name, icon, command }) => ({
    tab: name,
    name: t(`view.${name}.name`),
    icon,
    keys: commands.keysShown(command),
    ...counts.value[name],
  })),
  ...products.value.map((product) => ({ ...product, icon: VIEWS.products.icon })),
]);

// Rows and figures come from what the overview reads, also where the window opens on another tab.
watch(
  () => connection.state,
  () => {
    if (
      active.value !== HOME_VIEW &&
      connection.source === undefined &&
      overview.of(connection.connectionId).atMs === 0
    )
      void overview.refresh(connection.connectionId);
  },
  { immediate: true },
);
</script>

<template>
  <nav v-if="rows.length > 0" class="views" :aria-label="t('overview.views')">
    <button
      v-for="{ tab, name, icon, keys, figure, note, troubled } in rows"
      :key="tab"
      type="button"
      class="view"
      :class="{ active: tab === active }"
      :aria-current="tab === active ? 'page' : undefined"
      :aria-description="note"
      :title="[name, note, keys].filter(Boolean).join(' · ')"
      @click="workbench.openView(connection.connectionId, tab, false)"
      @dblclick="workbench.keepTab(connection.connectionId, tab)"
    >
      <component :is="icon" :size="15" :stroke-width="1.75" aria-hidden="true" />
      <span class="truncate name">{{ name }}</span>
      <span v-if="figure" class="count numeric" :class="{ troubled }" aria-hidden="true">{{ number(figure) }}</span>
    </button>
  </nav>
</template>

<style scoped>
/* Two side by side: the room below is the tree's. */
.views {
  display: grid;
  flex: none;
  grid-template-columns: repeat(auto-fill, minmax(min(124px, 50%), 1fr));
  padding: 5px;
  border-bottom: 1px solid var(--line);
}

.view {
  display: flex;
  align-items: center;
  gap: 6px;
  width: 100%;
  height: var(--row-roomy);
  padding: 0 var(--s-2);
  border-radius: var(--radius-m);
  color: var(--text-muted);
}

.view:hover {
  background: var(--bg-hover);
}

.active {
  background: var(--bg-selected);
  color: var(--text);
  font-weight: var(--weight-medium);
}

.count {
  color: var(--text-faint);
}

/* In a low window the tree needs the room: one row of icons. */
@media (height < 640px) {
  .views {
    display: flex;
  }

  .view {
    justify-content: center;
    padding: 0;
  }

  .view > :not(svg) {
    display: none;
  }
}

.troubled {
  font-weight: var(--weight-strong);
  color: var(--danger);
}
</style>
