<script setup lang="ts">
/** Explains the gaps in the member table: an epoch without writes, unmatched members and disabled commands. */
import { Info } from '@lucide/vue';
import { computed } from 'vue';
import type { ClusterStatus } from '../../../contract/cluster.ts';
import { joinText } from '../../i18n/join-text.ts';
import { useText } from '../../i18n/use-text.ts';
import EnableCommandHint from './EnableCommandHint.vue';
import { explainNewEpoch } from './server-fields.ts';
import type { DisplayedServer } from './use-servers.ts';

const { status, servers } = defineProps<{ status: ClusterStatus; servers: readonly DisplayedServer[] }>();
const { t, count } = useText();

const notes = computed(() => {
  const sync = (['unconfirmed', 'synced'] as const).find((kind) => servers.some((row) => row.newEpochSync === kind));
  const ids = status.members?.filter(({ id }) => servers.every(({ myid }) => myid !== id)).map(({ id }) => id) ?? [];
  const unmatched = [
    count('cluster.unmatched', ids.length, { ids: ids.join(t('common.list')) }),
    ...(!status.isKeeper && servers.some(({ isLive, myid }) => isLive && myid === null)
      ? [t('cluster.needsConf')]
      : []),
  ];
  return [
    ...(sync === undefined ? [] : [explainNewEpoch(sync)]),
    ...(ids.length === 0 ? [] : [joinText(...unmatched)]),
  ];
});
const disabledCommands = computed(() =>
  (['srvr', 'mntr'] as const).flatMap((command) => {
    const names = servers
      .filter(({ latest, values }) => [latest, values].some((each) => each?.refused.includes(command)))
      .map(({ name }) => name);
    if (names.length === 0) return [];
    const isEverywhere = names.length > 1 && names.length === servers.length;
    const where = isEverywhere ? t('cluster.disabled.allServers') : names.join(t('common.list'));
    return { command, title: t('cluster.disabled.title', { command, servers: where }) };
  }),
);
</script>

<template>
  <ul v-if="notes.length + disabledCommands.length > 0" class="notes">
    <li v-for="note in notes" :key="note">
      <Info :size="14" aria-hidden="true" />
      <p class="selectable">{{ note }}</p>
    </li>
    <li v-for="{ command, title } in disabledCommands" :key="command">
      <Info :size="14" aria-hidden="true" />
      <div>
        <p class="title selectable">{{ title }}</p>
        <EnableCommandHint :is-keeper="status.isKeeper === true" :lead="t(`cluster.disabled.${command}`)" />
      </div>
    </li>
  </ul>
</template>

<style scoped>
li {
  display: flex;
  gap: var(--s-2);
  margin-top: var(--s-2);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

li > svg {
  margin-top: 2px;
  color: var(--info);
}

.title {
  color: var(--text);
  font-weight: var(--weight-medium);
}
</style>
