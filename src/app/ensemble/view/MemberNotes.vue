<script setup lang="ts">
/** Explains the gaps in the member table: an epoch without writes, load balancers, unmatched members and disabled commands. */
import { Info } from '@lucide/vue';
import { computed } from 'vue';
import type { ClusterStatus } from '../contract/cluster.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import EnableCommandHint from './EnableCommandHint.vue';
import { explainNewEpoch } from './server-fields.ts';
import { listDisabledCommands, type DisplayedServer } from './use-displayed-servers.ts';

const { status, servers } = defineProps<{ status: ClusterStatus; servers: readonly DisplayedServer[] }>();
const { t, count } = useText();

const unmatchedText = computed(() => {
  const ids = status.members?.filter(({ id }) => servers.every(({ myid }) => myid !== id)).map(({ id }) => id) ?? [];
  return ids.length === 0 ? '' : count('cluster.unmatched', ids.length, { ids: ids.join(t('common.list')) });
});
const hint = computed(() => {
  const affected = servers.filter((server) => listDisabledCommands(server).length > 0);
  if (affected.length === 0) return null;
  const commands = [...new Set(affected.flatMap(listDisabledCommands))];
  const isEverywhere = affected.length > 1 && affected.length === servers.length;
  return {
    title: count('cluster.disabled.title', commands.length, {
      command: commands.join(t('common.list')),
      servers: isEverywhere
        ? t('cluster.disabled.allServers')
        : affected.map(({ name }) => name).join(t('common.list')),
    }),
    text: joinText(...commands.map((command) => t(`cluster.disabled.${command}`))),
  };
});
const notes = computed(() => {
  const sync = (['unconfirmed', 'synced'] as const).find((kind) => servers.some((row) => row.newEpochSync === kind));
  return [
    ...(sync === undefined ? [] : [explainNewEpoch(sync)]),
    ...(unmatchedText.value === '' ? [] : [unmatchedText.value]),
    ...(status.balancers ?? []).map((address) => t('cluster.balancer', { address })),
  ];
});
</script>

<template>
  <ul v-if="notes.length > 0 || hint" class="notes">
    <li v-for="note in notes" :key="note">
      <Info :size="14" aria-hidden="true" />
      <p class="selectable">{{ note }}</p>
    </li>
    <li v-if="hint"><EnableCommandHint v-bind="hint" :is-keeper="status.isKeeper === true" /></li>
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
</style>
