<script setup lang="ts">
/** Shows where a job reads and where it writes. An open connection appears as a badge in its environment's colour. */
import { ArrowRight } from '@lucide/vue';
import { computed } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import type { TransferJob } from './stores/jobs.ts';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import { listJobSourceAndTarget } from './job-display.ts';
import { isOtherTarget } from '../../connections/contract/target.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t } = useText();
const connections = useConnectionsStore();

/** Finds the connection of one side. One that was opened later counts only if it has the same address. */
function findConnectionId(recordedId: string): string | undefined {
  const connection = connections.list.find(({ profileId }) => profileId === job.profiles?.[recordedId]);
  return isOtherTarget(job.targets?.[recordedId], connection?.target) ? undefined : connection?.connectionId;
}

const ends = computed(() => {
  const { work } = job;
  const sides =
    work.kind === 'compare'
      ? [work.a, work.b]
      : work.kind === 'write' || work.kind === 'move'
        ? [work.from, work]
        : [work];
  return listJobSourceAndTarget(job).map(({ name, location }, at) => {
    const side = sides[at];
    const connectionId = side !== undefined && 'connectionId' in side ? findConnectionId(side.connectionId) : undefined;
    return {
      name,
      connectionId,
      location: work.kind === 'export' && at === 1 ? work.file : formatZnodePath(location),
    };
  });
});
</script>

<template>
  <p class="route selectable">
    <span v-for="({ name, connectionId, location }, at) in ends" :key="at" class="end">
      <ArrowRight v-if="at > 0" :size="14" role="img" :aria-label="t('jobs.form.to')" />
      <ConnectionBadge v-if="connectionId" :connection-id="connectionId" />
      <strong v-else-if="name">{{ translateDefaultLocalName(name) }}</strong>
      <span class="mono">{{ location }}</span>
    </span>
  </p>
</template>

<style scoped>
.route,
.end {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-2);
  overflow-wrap: anywhere;
}

strong {
  font-weight: var(--weight-medium);
}
</style>
