<script setup lang="ts">
/** Shows one server of a local ensemble with its state, client port and menu. */
import { Crown, Ellipsis } from '@lucide/vue';
import { computed } from 'vue';
import type { LocalEnsembleStatus, LocalServerStatus } from '../contract.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import LocalServerFailureNote from './LocalServerFailureNote.vue';
import { useLocalServerMenu } from './use-local-server-menu.ts';

const { ensemble, server } = defineProps<{ ensemble: LocalEnsembleStatus; server: LocalServerStatus }>();
const { t } = useText();
const buildServerMenu = useLocalServerMenu(true);
const menu = computed(() => buildServerMenu(ensemble, server));
/** The server's role, or the reason why it has none. */
const statusText = computed(() => {
  if (server.state !== 'running') return t(`localEnsemble.serverState.${server.state}`);
  return server.role === null
    ? t(ensemble.servers.length === 1 ? 'localEnsemble.notServing' : 'localEnsemble.electing')
    : t(`localEnsemble.roles.${server.role}`);
});
const tooltip = computed(() =>
  server.zxid === null || server.pid === null
    ? undefined
    : t('localEnsemble.zxidTitle', { zxid: formatHexId(server.zxid), pid: server.pid }),
);
</script>

<template>
  <li>
    <div class="line hstack text-note" :class="server.state" :title="tooltip">
      <span
        class="state"
        :class="[server.state, { leaderless: server.state === 'running' && server.role === null }]"
        aria-hidden="true"
      />
      <span class="id">{{ t('localEnsemble.server', { id: server.id }) }}</span>
      <span class="what" :class="{ leads: server.role === 'leader' }">
        <Crown v-if="server.role === 'leader'" class="crown" :size="12" aria-hidden="true" /><span
          class="truncate"
          :title="statusText"
          >{{ statusText }}</span
        >
      </span>
      <Badge v-if="server.observer && server.role !== 'observer'" class="observer">{{
        t('localEnsemble.roles.observer')
      }}</Badge>
      <span class="mono port">:{{ server.clientPort }}</span>
      <DropdownMenu :items="menu" align="end">
        <IconButton
          size="small"
          :icon="Ellipsis"
          :label="t('localEnsemble.actionsOfServer', { id: server.id, name: ensemble.name })"
        />
      </DropdownMenu>
    </div>
    <LocalServerFailureNote
      v-if="server.failure && ensemble.failure === null"
      :ensemble-id="ensemble.ensembleId"
      :server-id="server.id"
      :failure="server.failure"
    />
  </li>
</template>

<style scoped>
.line {
  min-height: 24px;
  padding-inline-start: 16px;
}

.state {
  flex: none;
  width: 6px;
  height: 6px;
  border: 1px solid var(--text-faint);
  border-radius: 50%;
}

.state.running {
  border-color: var(--success);
  background: var(--success);
}

.state.leaderless,
.state.paused {
  border-color: var(--warning);
  background: var(--warning);
}

.state.failed {
  border-color: var(--danger);
  background: var(--danger);
}

.id {
  flex: none;
}

.what {
  display: flex;
  flex: 1;
  align-items: center;
  gap: var(--s-1);
  min-width: 0;
}

.leads {
  color: var(--text);
  font-weight: var(--weight-medium);
}

.failed .what {
  color: var(--danger);
}

.crown {
  color: var(--accent);
}

.port {
  flex: none;
  font-size: var(--text-xs);
}
</style>
