<script setup lang="ts">
/** Shows one server with its role and round-trip time. A local server also gets its actions. */
import { Ellipsis } from '@lucide/vue';
import { computed } from 'vue';
import type { ServerStatus } from '../../../app/contract/cluster.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useHealthStore } from '../../../app/view/stores/status-store.ts';
import { useLocalEnsemblesStore } from '../../local-ensemble/view/store.ts';
import { sessionsAt } from './store.ts';
import IconButton from '../../../app/view/components/base/IconButton.vue';
import Menu from '../../../app/view/components/base/Menu.vue';
import Term from '../../../app/view/components/base/Term.vue';
import { useHealthText } from '../../../app/view/components/status/use-health-text.ts';
import { useServerMenu } from '../../local-ensemble/view/use-server-menu.ts';

const { server, profileId } = defineProps<{ server: ServerStatus; profileId: string }>();
const { t, count } = useText();
const { duration } = useFormat();
const { explainFailure } = useHealthText();
const ensembles = useHealthStore();
const labs = useLocalEnsemblesStore();
const menuOf = useServerMenu(false);

const local = computed(() => labs.serverAt(profileId, server.server));
const state = computed(() => local.value?.server.state ?? 'running');
const serverState = computed(() => ensembles.stateOf(profileId, server.server));
const answers = computed(() => serverState.value === 'up');
const rests = computed(() => state.value === 'stopped' || state.value === 'killed');
const leads = computed(() => answers.value && server.role === 'leader');

const role = computed(() => {
  if (!answers.value)
    return state.value === 'running'
      ? t(`status.state.${serverState.value}`)
      : t(`localEnsemble.endedHere.${state.value}`);
  return server.role === null ? '' : t(`panels.clusterPanel.roles.${server.role}`);
});
const here = computed(() =>
  answers.value && server.current ? `${role.value === '' ? '' : ' · '}${t('overview.here')}` : '',
);
const explained = computed(() =>
  answers.value && (server.role === 'leader' || server.role === 'follower' || server.role === 'observer')
    ? server.role
    : null,
);
const why = computed(() =>
  answers.value || rests.value || server.failure === null ? null : explainFailure(serverState.value, server),
);

/** Runs an item of the server's menu. The user can stop the leader to see an election, and then start it again. */
function act(what: 'start' | 'stop'): void {
  if (local.value === null) return;
  const action = menuOf(local.value.lab, local.value.server).find(({ id }) => id === what);
  if (action !== undefined && 'run' in action) action.run();
}
</script>

<template>
  <li class="card" :class="{ leads, gone: !answers && !rests }">
    <div class="row">
      <strong class="name truncate" :class="{ mono: !local }" :title="server.server">{{
        local ? t('overview.server', { id: local.server.id }) : server.server
      }}</strong>
      <span class="role"
        ><Term v-if="explained" :word="explained">{{ role }}</Term
        ><template v-else>{{ role }}</template
        >{{ here }}</span
      >
    </div>
    <span v-if="local" class="mono address">{{ server.server }}</span>
    <p v-if="why" class="why">{{ why }}</p>
    <div class="row foot numeric">
      <span>{{ server.roundTripMs === null || !answers ? '–' : duration(server.roundTripMs) }}</span>
      <span class="fill" />
      <span v-if="answers && server.connections !== null">{{
        count('overview.facts.sessions', sessionsAt(server))
      }}</span>
      <button v-if="local && leads" type="button" class="act" @click="act('stop')">
        {{ t('overview.stopLeader') }}
      </button>
      <button v-if="local && rests" type="button" class="act" @click="act('start')">
        {{ t('overview.startAgain') }}
      </button>
      <Menu v-if="local" :items="menuOf(local.lab, local.server)">
        <IconButton
          size="small"
          :icon="Ellipsis"
          :label="t('localEnsemble.actionsOfServer', { id: local.server.id, name: local.lab.name })"
        />
      </Menu>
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
   * CSS cannot animate a gradient. So a fixed gradient covers the background colour, which fades when the leader
   * changes.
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
