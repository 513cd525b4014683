<script setup lang="ts">
/** The pane beside a rolling restart: its progress, the ensemble, and the settings or the form for them (the slot). */
import { computed } from 'vue';
import { getServerName } from '#app/ensemble/view/server-name.ts';
import { NO_VALUE } from '#app/ensemble/view/server-fields.ts';
import { useRegionLabel } from '#app/shared/view/base/editor-group-context.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import type { RestartRun } from '../contract/restart-run.ts';

const { connectionId, run } = defineProps<{ connectionId: string; run: RestartRun | null }>();
const { t } = useText();
const { number, duration } = useFormat();
const toRegionLabel = useRegionLabel();
const cluster = useClusterStore();

const ensembleFacts = computed(() => {
  const { servers = [], members = null } = cluster.of(connectionId).status ?? {};
  const leader = servers.find(({ role }) => role === 'leader');
  const name = getServerName(connectionId, leader?.server ?? '');
  const online = servers.filter(({ reach }) => reach === 'up');
  const voters = members?.filter(({ votes }) => votes) ?? [];
  const isMajority = voters.length > 0 && voters.every(({ group }) => group === null);
  return [
    [t('maintenance.side.online'), t('maintenance.side.onlineCount', { online: online.length, total: servers.length })],
    [t('maintenance.side.quorum'), isMajority ? Math.floor(voters.length / 2) + 1 : NO_VALUE],
    [
      t('cluster.role.leader'),
      leader?.epoch == null ? name || NO_VALUE : t('maintenance.side.leader', { name, epoch: leader.epoch }),
    ],
    [t('maintenance.side.leaderZxid'), leader?.epoch == null ? NO_VALUE : `${leader.epoch}:${leader.counter}`],
    [t('maintenance.side.connections'), number(online.reduce((sum, { connections }) => sum + (connections ?? 0), 0))],
  ];
});
const settingsFacts = computed(() => {
  if (run === null) return [];
  const { method, stepTimeoutMs, settleMs, confirmLeader } = run.settings;
  return [
    [t('maintenance.settings.method'), t(`maintenance.settings.methods.${method}`)],
    [t('maintenance.settings.onFailure'), t('maintenance.settings.stop')],
    [t('maintenance.settings.timeoutFact'), duration(stepTimeoutMs)],
    [t('maintenance.settings.settleFact'), settleMs === 0 ? NO_VALUE : duration(settleMs)],
    [t('maintenance.settings.beforeLeader'), t(`maintenance.settings.${confirmLeader ? 'ask' : 'proceed'}`)],
  ];
});
const doneCount = computed(() => run?.steps.filter(({ phase }) => phase === 'done').length ?? 0);
</script>

<template>
  <aside tabindex="0" :aria-label="toRegionLabel(t('maintenance.side.label'))">
    <section v-if="run">
      <h3>
        {{ t('maintenance.side.progress') }}
        <span class="note numeric">{{
          t('maintenance.side.doneCount', { done: doneCount, total: run.steps.length })
        }}</span>
      </h3>
      <div class="segments" aria-hidden="true">
        <span
          v-for="(step, index) in run.steps"
          :key="step.serverId"
          :class="[step.phase, { failed: run.state === 'failed' && index === doneCount }]"
        />
      </div>
    </section>
    <section>
      <h3>{{ t('maintenance.side.ensemble') }}</h3>
      <dl>
        <div v-for="[label, text] in ensembleFacts" :key="String(label)">
          <dt>{{ label }}</dt>
          <dd class="selectable numeric">{{ text }}</dd>
        </div>
      </dl>
    </section>
    <section>
      <h3>{{ t('maintenance.settings.title') }}</h3>
      <slot>
        <dl>
          <div v-for="[label, text] in settingsFacts" :key="label">
            <dt>{{ label }}</dt>
            <dd>{{ text }}</dd>
          </div>
        </dl>
        <p v-if="run?.settings.method === 'command'" class="command mono selectable">{{ run.settings.command }}</p>
      </slot>
    </section>
  </aside>
</template>

<style scoped>
aside {
  flex: 0 0 304px;
  max-width: 45%;
  border-inline-start: 1px solid var(--line);
  overflow: auto;
  background: var(--bg-sunken);
  font-size: var(--text-sm);
  outline-offset: -2px;
}

section {
  padding: var(--s-3) var(--s-4) var(--s-4);
}

section + section {
  border-top: 1px solid var(--line);
}

h3,
dl > div {
  display: flex;
  justify-content: space-between;
  gap: var(--s-3);
  line-height: var(--row);
}

h3 {
  margin-bottom: var(--s-1);
  font-size: inherit;
  font-weight: var(--weight-strong);
}

.note,
dt {
  color: var(--text-muted);
  font-weight: normal;
}

dd {
  text-align: end;
  overflow-wrap: anywhere;
}

.segments {
  display: flex;
  gap: var(--s-1);
}

.segments > span {
  flex: 1;
  height: 6px;
  border-radius: 3px;
  background: var(--line);
}

.segments > .restarting,
.segments > .verifying {
  background: linear-gradient(to right, var(--accent) 50%, var(--line) 50%);
}

.segments > .done {
  background: var(--success);
}

.segments > .failed {
  background: var(--danger);
}

.command {
  margin-top: var(--s-2);
  padding: var(--s-2);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  background: var(--bg-field);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

@container group (max-width: 720px) {
  aside {
    flex-basis: 40%;
    max-width: none;
    border-top: 1px solid var(--line);
    border-inline-start: 0;
  }
}
</style>
