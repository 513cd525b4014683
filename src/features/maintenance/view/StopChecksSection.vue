<script setup lang="ts">
/** The Cluster view's checks for stopping the selected server. It also starts the checks of all servers. */
import { computed, onBeforeUnmount, watch } from 'vue';
import { getShortServerName } from '#app/ensemble/core/server-names.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import CheckList from './CheckList.vue';
import { useStopChecksStore } from './stop-checks-store.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { time } = useFormat();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const store = useStopChecksStore();
const copyText = useCopyToClipboard();
const isOnScreen = useIsOnScreen();

const polled = computed(() => cluster.of(connectionId));
const state = computed(() => store.of(connectionId));
const servers = computed(() => polled.value.status?.servers ?? []);
const address = computed(() => {
  const { selectedServer, status } = polled.value;
  // An address can be selected before it turns out to be a load balancer.
  if (selectedServer != null && status?.balancers?.includes(selectedServer) !== true) return selectedServer;
  return (servers.value.find(({ role }) => role === 'leader') ?? servers.value[0])?.server ?? '';
});
const name = computed(() =>
  getShortServerName(
    address.value,
    servers.value.map(({ server }) => server),
  ),
);
const verdict = computed(() => store.findVerdict(connectionId, address.value));
const note = computed(() => {
  if (verdict.value == null || state.value.checks === null) return undefined;
  const { checks } = verdict.value;
  const failed = checks.filter((check) => check.state === 'failed' || check.state === 'unknown').length;
  const checkedAt = t('maintenance.stop.checkedAt', { time: time(state.value.checks.atMs) });
  return failed > 0
    ? `${t('maintenance.stop.failedCount', { failed, total: checks.length })} · ${checkedAt}`
    : checkedAt;
});
const emptyText = computed(() => {
  if (verdict.value != null || state.value.failure !== null) return undefined;
  if (store.isOutdated(connectionId)) return t('maintenance.stop.outdatedHint');
  return t(verdict.value === null ? 'maintenance.stop.notMatched' : 'maintenance.stop.checking');
});

function copyCommand(serverId: bigint): void {
  const connection = connections.byId.get(connectionId)?.name ?? '';
  // A name can come from an imported file, and no quoting of special characters is safe in every shell.
  const quoted = /^[\p{L}\p{N} _.,:()-]+$/u.test(connection) ? `"${connection}"` : 'NAME';
  void copyText(`zooscope cluster can-stop --connection ${quoted} --server ${serverId}`);
}

watch(
  [() => polled.value.status, () => polled.value.busy, isOnScreen],
  ([status, isRefreshing, isShown]) => {
    if (!isShown) store.clear(connectionId);
    else if (status !== null) void store.update(status, isRefreshing);
  },
  { immediate: true },
);
onBeforeUnmount(() => store.clear(connectionId));
</script>

<template>
  <ViewSection
    v-if="address !== ''"
    :title="t('maintenance.stop.title', { name })"
    :note="note"
    :empty-text="emptyText"
  >
    <template #actions>
      <button
        v-if="verdict && state.checks?.fallback === null"
        type="button"
        class="link"
        @click="copyCommand(verdict.serverId)"
      >
        {{ t('common.copyAsCommand') }}
      </button>
      <button type="button" class="link" @click="store.checkAgain(connectionId)">
        {{ t('maintenance.stop.checkAgain') }}
      </button>
    </template>
    <ErrorNote v-if="state.failure" :failure="state.failure" :title="t('maintenance.stop.failed')" />
    <CheckList
      v-else-if="verdict"
      class="list"
      :checks="verdict.checks"
      :note="verdict.isLeader ? t('maintenance.stop.election') : undefined"
    />
  </ViewSection>
</template>

<style scoped>
.list {
  padding: var(--s-2) var(--s-3);
}
</style>
