<script setup lang="ts">
/**
 * Shows one server with its role and round-trip time. For a server that this app runs, the card also offers the actions
 * that control the server.
 */
import { Ellipsis } from '@lucide/vue';
import { computed } from 'vue';
import type { ServerStatus } from '../../../app/contract/cluster.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useEnsembleStatusStore } from '../../../app/view/stores/status-store.ts';
import { useLocalEnsemblesStore } from '../../local-ensemble/view/store.ts';
import { countServerSessions } from './store.ts';
import IconButton from '../../../app/view/components/base/IconButton.vue';
import DropdownMenu from '../../../app/view/components/base/DropdownMenu.vue';
import GlossaryTerm from '../../../app/view/components/base/GlossaryTerm.vue';
import { useHealthTextFormatter } from '../../../app/view/components/status/use-health-text.ts';
import { useLocalServerMenu } from '../../local-ensemble/view/use-server-menu.ts';

const { server, profileId } = defineProps<{ server: ServerStatus; profileId: string }>();
const { t, count } = useText();
const { duration } = useFormat();
const { explainFailure } = useHealthTextFormatter();
const ensembleStatus = useEnsembleStatusStore();
const localEnsembles = useLocalEnsemblesStore();
const buildServerMenu = useLocalServerMenu(false);

const local = computed(() => localEnsembles.findServerByAddress(profileId, server.server));
const state = computed(() => local.value?.server.state ?? 'running');
const serverState = computed(() => ensembleStatus.getServerState(profileId, server.server));
const isUp = computed(() => serverState.value === 'up');
const isStoppedByUser = computed(() => state.value === 'stopped' || state.value === 'killed');
const isLeader = computed(() => isUp.value && server.role === 'leader');

const role = computed(() => {
  if (!isUp.value)
    return state.value === 'running'
      ? t(`status.state.${serverState.value}`)
      : t(`localEnsemble.endedHere.${state.value}`);
  return server.role === null ? '' : t(`panels.clusterPanel.roles.${server.role}`);
});
const currentServerLabel = computed(() =>
  isUp.value && server.current ? `${role.value === '' ? '' : ' · '}${t('overview.here')}` : '',
);
const glossaryRole = computed(() =>
  isUp.value && (server.role === 'leader' || server.role === 'follower' || server.role === 'observer')
    ? server.role
    : null,
);
const failureText = computed(() =>
  isUp.value || isStoppedByUser.value || server.failure === null ? null : explainFailure(serverState.value, server),
);

/**
 * Starts or stops this local server through its menu action. For example, the user can stop the leader to watch an
 * election.
 */
function runMenuAction(actionId: 'start' | 'stop'): void {
  if (local.value === null) return;
  const action = buildServerMenu(local.value.ensemble, local.value.server).find(({ id }) => id === actionId);
  if (action !== undefined && 'run' in action) action.run();
}
</script>

<template>
  <li class="card" :class="{ leads: isLeader, gone: !isUp && !isStoppedByUser }">
    <div class="row">
      <strong class="name truncate" :class="{ mono: !local }" :title="server.server">{{
        local ? t('overview.server', { id: local.server.id }) : server.server
      }}</strong>
      <span class="role"
        ><GlossaryTerm v-if="glossaryRole" :word="glossaryRole">{{ role }}</GlossaryTerm
        ><template v-else>{{ role }}</template
        >{{ currentServerLabel }}</span
      >
    </div>
    <span v-if="local" class="mono address">{{ server.server }}</span>
    <p v-if="failureText" class="why">{{ failureText }}</p>
    <div class="row foot numeric">
      <span>{{ server.roundTripMs === null || !isUp ? '–' : duration(server.roundTripMs) }}</span>
      <span class="fill" />
      <span v-if="isUp && server.connections !== null">{{
        count('overview.facts.sessions', countServerSessions(server))
      }}</span>
      <button v-if="local && isLeader" type="button" class="act" @click="runMenuAction('stop')">
        {{ t('overview.stopLeader') }}
      </button>
      <button v-if="local && isStoppedByUser" type="button" class="act" @click="runMenuAction('start')">
        {{ t('overview.startAgain') }}
      </button>
      <DropdownMenu v-if="local" :items="buildServerMenu(local.ensemble, local.server)">
        <IconButton
          size="small"
          :icon="Ellipsis"
          :label="t('localEnsemble.actionsOfServer', { id: local.server.id, name: local.ensemble.name })"
        />
      </DropdownMenu>
    </div>
  </li>
</template>

<style scoped>
.card {
  display: flex;
  flex-direction: column;
  gap: 4px;
  min-width: 0;
  padding: 10px var(--s-3) 8px;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  /*
   * CSS cannot animate a gradient. The gradient therefore stays fixed, and the background colour below it fades when
   * the leader changes.
   */
  background-image: linear-gradient(transparent, var(--bg-sheet));
  transition:
    border-color 240ms,
    background-color 240ms;
}

.leads {
  border-color: var(--accent);
  background-color: var(--accent-soft);
}

.row {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-width: 0;
}

.name {
  flex: 1;
  font-weight: var(--weight-strong);
}

.role {
  flex: none;
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.leads .role {
  color: var(--accent);
  font-size: var(--text-sm);
  font-weight: var(--weight-medium);
}

.gone .role {
  color: var(--danger);
}

.address,
.foot,
.why {
  color: var(--text-muted);
}

.foot,
.why {
  font-size: var(--text-xs);
}

.why {
  overflow-wrap: anywhere;
}

.foot {
  margin-top: auto;
  height: 24px;
}

.fill {
  flex: 1;
}

.act {
  color: var(--accent);
  font-weight: var(--weight-medium);
}

.act:hover {
  text-decoration: underline;
}
</style>
