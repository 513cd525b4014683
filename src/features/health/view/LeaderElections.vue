<script setup lang="ts">
/** The Cluster view's list of the leader elections that health monitoring has seen. */
import { computed, ref } from 'vue';
import { MS_PER_DAY } from '#core/base/units.ts';
import { getShortServerName } from '#app/ensemble/core/server-names.ts';
import { NO_VALUE } from '#app/ensemble/view/server-fields.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import type { ElectionRow } from '../core/elections.ts';
import { DOWNSAMPLED_RETENTION_MS } from '../core/history/timeline.ts';
import { useElectionRows } from './elections.ts';

const ROWS_AT_FIRST = 5;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { dateTime, shortTime, duration } = useFormat();
const app = useAppStore();
const cluster = useClusterStore();
const rows = useElectionRows(connectionId);
const showsAll = ref<boolean>(false);

const servers = computed(() => cluster.of(connectionId).status?.servers ?? []);
const addresses = computed(() => servers.value.map(({ server }) => server));
const isStandalone = computed(() => servers.value.some(({ role }) => role === 'standalone'));

function formatElectionTime({ atMs, isObserved }: ElectionRow): string {
  if (atMs === null) return t('cluster.elections.notObserved');
  return isObserved
    ? t('cluster.elections.noticed', { time: dateTime(atMs) })
    : t('cluster.elections.fromUptime', { time: shortTime(atMs, app.nowMs) });
}
</script>

<template>
  <ViewSection
    v-if="rows.length > 0 || !isStandalone"
    :title="t('cluster.elections.title')"
    :note="t('cluster.elections.source', { days: DOWNSAMPLED_RETENTION_MS / MS_PER_DAY })"
    :empty-text="rows.length === 0 ? t('cluster.elections.none') : undefined"
  >
    <template v-if="rows.length > ROWS_AT_FIRST" #actions>
      <button type="button" class="link" :aria-expanded="showsAll" @click="showsAll = !showsAll">
        {{ t(showsAll ? 'cluster.report.showLess' : 'cluster.report.showAll') }}
      </button>
    </template>
    <table class="plain-table numeric selectable" :aria-label="t('cluster.elections.title')">
      <thead class="table-head">
        <tr>
          <th scope="col">{{ t('cluster.field.epoch') }}</th>
          <th scope="col">{{ t('cluster.role.leader') }}</th>
          <th scope="col">{{ t('cluster.elections.elected') }}</th>
          <th scope="col">{{ t('cluster.elections.leaderless') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in showsAll ? rows : rows.slice(0, ROWS_AT_FIRST)" :key="index">
          <td>{{ row.epoch ?? NO_VALUE }}</td>
          <td :title="row.server">{{ getShortServerName(row.server, addresses) || NO_VALUE }}</td>
          <td :class="{ muted: !row.isObserved }">{{ formatElectionTime(row) }}</td>
          <td>{{ row.leaderlessMs === null ? NO_VALUE : duration(row.leaderlessMs) }}</td>
        </tr>
      </tbody>
    </table>
  </ViewSection>
</template>

<style scoped>
td {
  border-top: 1px solid var(--line);
}

tr > :first-child {
  width: 64px;
}

tr > :last-child {
  text-align: end;
}
</style>
