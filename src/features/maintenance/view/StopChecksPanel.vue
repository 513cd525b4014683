<script setup lang="ts">
/** The checks for stopping one server, which its cell in the Cluster view opens. */
import { computed } from 'vue';
import { getServerName } from '#app/ensemble/view/server-name.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import CheckList from './CheckList.vue';
import { useStopChecksStore } from './stop-checks-store.ts';

/** Matches an address such as `127.0.0.1:2181`. */
const HOST_AND_PORT = /[\w.-]+:\d+/g;

const { connectionId, address } = defineProps<{ connectionId: string; address: string }>();
const { t } = useText();
const { time } = useFormat();
const connections = useConnectionsStore();
const store = useStopChecksStore();
const copyText = useCopyToClipboard();

const state = computed(() => store.of(connectionId));
const verdict = computed(() => store.findVerdict(connectionId, address));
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
  if (store.isOutdated(connectionId)) return t('maintenance.stop.outdatedHint');
  return t(verdict.value === null ? 'maintenance.stop.notMatched' : 'maintenance.stop.checking');
});

/** The backend names servers that share a host by their addresses. */
function nameServers(detail: string): string {
  const members = state.value.checks?.members ?? [];
  const isMember = (text: string): boolean => members.some(({ addresses }) => addresses.includes(text));
  return detail.replaceAll(HOST_AND_PORT, (text) => (isMember(text) ? getServerName(connectionId, text) : text));
}

function copyCommand(serverId: bigint): void {
  const connection = connections.byId.get(connectionId)?.name ?? '';
  // A name can come from an imported file, and no quoting of special characters is safe in every shell.
  const quoted = /^[\p{L}\p{N} _.,:()-]+$/u.test(connection) ? `"${connection}"` : 'NAME';
  void copyText(`zooscope cluster can-stop --connection ${quoted} --server ${serverId}`);
}
</script>

<template>
  <ViewSection plain :title="t('maintenance.stop.title', { name: getServerName(connectionId, address) })" :note="note">
    <ErrorNote v-if="state.failure" :failure="state.failure" :title="t('maintenance.stop.failed')" />
    <CheckList
      v-else-if="verdict"
      :checks="verdict.checks"
      :note="verdict.isLeader ? t('maintenance.stop.election') : undefined"
      :format-detail="nameServers"
    />
    <p v-else class="text-note">{{ emptyText }}</p>
    <template #footer>
      <div class="actions hstack gap-4 text-sm">
        <button type="button" class="link" @click="store.checkAgain(connectionId)">
          {{ t('maintenance.stop.checkAgain') }}
        </button>
        <button
          v-if="verdict && state.checks?.fallback === null"
          type="button"
          class="link"
          @click="copyCommand(verdict.serverId)"
        >
          {{ t('common.copyAsCommand') }}
        </button>
      </div>
    </template>
  </ViewSection>
</template>

<style scoped>
.actions {
  margin-top: var(--s-2);
}
</style>
