<script setup lang="ts">
/** While no server that replies has a leader: what is known, since when, and the safest next step. */
import { computed } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { editProfile, useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { listStandaloneViews } from '#app/shared/view/base/views.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import LostQuorumLink from './LostQuorumLink.vue';
import { useHealthTextFormatter } from './status/use-health-text-formatter.ts';
import { useClusterStore } from './stores/cluster.ts';
import { useEnsembleStatusStore } from './stores/status-store.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { time, date, dateTime } = useFormat();
const { formatNotes } = useHealthTextFormatter();
const app = useAppStore();
const cluster = useClusterStore();
const ensembleStatus = useEnsembleStatusStore();
const workbench = useWorkbenchStore();
const formatTime = (atMs: number): string => (date(atMs) === date(app.nowMs) ? time(atMs) : dateTime(atMs));

const content = computed(() => {
  const summary = ensembleStatus.of(connectionId);
  if (summary === null) return null;
  const { health, states, quorum } = summary;
  const waiting = [...states].flatMap(([server, state]) => (state === 'noQuorum' ? server : []));
  const notes = waiting.length === 0 ? health.notes : [{ kind: 'outside', servers: waiting } as const, ...health.notes];
  const { sinceMs, lastServingAtMs = null } = cluster.of(connectionId).status?.outage ?? {};
  const cause = quorum !== 'lost' ? 'unknown' : health.verdict === 'electing' ? 'electing' : 'stopped';
  const facts = [...formatNotes({ ...summary, health: { ...health, notes } }), t(`status.outage.effect.${cause}`)];
  return {
    known: t('status.sentence', { text: facts.join(t('common.sentences')) }),
    since:
      sinceMs === undefined
        ? null
        : lastServingAtMs === null
          ? t('status.outage.firstSeen', { time: formatTime(sinceMs) })
          : t('status.outage.between', { from: formatTime(lastServingAtMs), time: formatTime(sinceMs) }),
    mayNeedRestore: cause !== 'electing' && cluster.of(connectionId).status?.isKeeper !== true,
    next: t(`status.outage.advice.${cause}`),
  };
});

function editConnection(): void {
  const profile = useProfilesStore().ofConnection(useConnectionsStore().byId.get(connectionId));
  if (profile !== undefined) editProfile(profile);
}
</script>

<template>
  <dl v-if="content" class="outage selectable">
    <dt>{{ t('status.outage.known') }}</dt>
    <dd>{{ content.known }}</dd>
    <template v-if="content.since">
      <dt>{{ t('status.outage.since') }}</dt>
      <dd>{{ content.since }}</dd>
    </template>
    <dt>{{ t('status.outage.next') }}</dt>
    <dd>
      {{ content.next }}
      <div class="links hstack wrap">
        <button v-if="!isViewer()" type="button" class="link" @click="editConnection">
          {{ t('command.editConnection') }}
        </button>
        <button
          v-for="{ name, label } in listStandaloneViews()"
          :key="name"
          type="button"
          class="link"
          @click="workbench.openView(connectionId, name)"
        >
          {{ t(label) }}
        </button>
        <LostQuorumLink v-if="content.mayNeedRestore" />
      </div>
    </dd>
  </dl>
</template>

<style scoped>
.outage {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: var(--s-2) var(--s-4);
  padding: var(--s-3) var(--s-4);
  border: 1px solid var(--danger);
  border-radius: var(--radius-l);
  overflow-wrap: anywhere;
}

dt {
  font-weight: var(--weight-strong);
}

.links {
  column-gap: var(--s-4);
}
</style>
