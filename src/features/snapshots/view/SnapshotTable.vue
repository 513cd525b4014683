<script setup lang="ts">
/** A list of snapshots with their actions. An unfinished one shows the progress of its job. */
import { Ellipsis } from '@lucide/vue';
import { computed } from 'vue';
import { useActivityStore } from '#app/jobs/view/stores/activity.ts';
import { formatTarget } from '#app/connections/contract/target.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { describeConsistency } from '#app/jobs/view/consistency-text.ts';
import { isJobActive, useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import { joinMenuGroups, type MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { translateDefaultLocalName } from '#app/shared/view/i18n/default-local-names.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { SubtreeSnapshot } from '../contract.ts';
import { useSnapshotActions } from './use-snapshot-actions.ts';

const { connectionId } = defineProps<{ connectionId: string; snapshots: readonly SubtreeSnapshot[] }>();
const { t, count } = useText();
const { bytes, number, dateTime } = useFormat();
const actions = useSnapshotActions();
const activity = useActivityStore();
const connections = useConnectionsStore();
const jobs = useJobsStore();

const isLive = computed(() => connections.byId.get(connectionId)?.source === undefined);
const columns = computed(() => {
  const column = (
    key: 'name' | 'time' | 'size' | 'state' | 'actions',
    rest: Partial<TableColumn<SubtreeSnapshot>> = {},
  ): TableColumn<SubtreeSnapshot> => ({ key, label: t(`snapshots.columns.${key}`), ...rest });
  return [
    // The name and the state wrap, because any part of them may be what tells two snapshots apart.
    column('name', { wraps: true }),
    column('time', {
      wraps: true,
      text: ({ atMs }) => dateTime(atMs),
      compare: (a, b) => b.atMs - a.atMs,
      largestFirst: true,
    }),
    column('size', {
      kind: 'whole',
      spare: true,
      text: ({ content }) => (content ? count('snapshots.size', content.nodes, { size: bytes(content.bytes) }) : '–'),
      compare: (a, b) => (b.content?.bytes ?? 0) - (a.content?.bytes ?? 0),
      largestFirst: true,
    }),
    column('state', { wraps: true, spare: true, importance: 1 }),
    column('actions', { kind: 'buttons' }),
  ];
});

function isRunning({ id }: SubtreeSnapshot): boolean {
  const job = jobs.byId.get(id);
  return job !== undefined && isJobActive(job);
}

function describeState(snapshot: SubtreeSnapshot): string {
  const { content } = snapshot;
  const job = jobs.byId.get(snapshot.id);
  if (content === null) {
    if (job === undefined || !isJobActive(job)) return t('snapshots.unfinished');
    if (job.nodesTotal === null) return count('jobs.job.progressUnknown', job.nodes);
    return t('jobs.job.progress', { done: number(job.nodes), total: number(job.nodesTotal) });
  }
  const gaps = [
    ...(content.mayBeOutdated ? [t('snapshots.mayBeOutdated')] : []),
    ...(content.unreadable > 0 ? [count('snapshots.unreadable', content.unreadable)] : []),
  ];
  if (gaps.length > 0) return gaps.join(t('common.sentences'));
  if (content.zxid !== null) return t('jobs.consistency.at', { zxid: content.zxid });
  const reason = content.inconsistency;
  return reason ? describeConsistency({ consistent: false, reason }) : t('jobs.consistency.unproven');
}

function buildMenu(snapshot: SubtreeSnapshot): MenuItem[] {
  const item = (id: 'browse' | 'compare' | 'rehearse' | 'save' | 'rename' | 'delete', run: () => void) => ({
    id,
    label: t(`snapshots.actions.${id}`),
    run,
  });
  const reading = [
    item('browse', () => actions.browse(snapshot)),
    { ...item('compare', () => actions.compare(snapshot, connectionId)), disabled: !isLive.value },
    item('rehearse', () => actions.offerLocalEnsemble(snapshot)),
    item('save', () => actions.save(snapshot)),
  ];
  return joinMenuGroups([
    snapshot.content === null ? [] : reading,
    [
      item('rename', () => actions.rename(snapshot)),
      { ...item('delete', () => actions.offerRemoval(snapshot)), danger: true },
    ],
  ]);
}
</script>

<template>
  <DataTable
    table-id="snapshots"
    :label="t('snapshots.title')"
    :columns="columns"
    :rows="snapshots"
    :key-of="({ id }) => id"
  >
    <template #name="{ row }">
      <span class="name">
        <span v-if="row.name" class="text-strong">{{ row.name }}</span>
        <span class="mono">{{ formatZnodePath(row.path) }}</span>
        <span class="text-note" :title="formatTarget(row.target)">{{
          translateDefaultLocalName(row.connectionName)
        }}</span>
      </span>
    </template>
    <template #state="{ row }"
      ><span :class="{ 'text-warning': !row.content?.zxid && !isRunning(row) }" :title="describeState(row)">{{
        describeState(row)
      }}</span></template
    >
    <template #actions="{ row }">
      <span class="hstack gap-1" @click.stop>
        <Button v-if="row.content" size="small" :disabled="!isLive" @click="actions.restore(row, connectionId)">{{
          t('snapshots.actions.restore')
        }}</Button>
        <Button v-else-if="isRunning(row)" size="small" @click="actions.remove(row)">{{ t('common.cancel') }}</Button>
        <Button v-else size="small" @click="activity.showJob(row.id)">{{ t('jobs.job.show') }}</Button>
        <DropdownMenu :items="buildMenu(row)" align="end">
          <IconButton size="small" :icon="Ellipsis" :label="t('snapshots.actions.more')" />
        </DropdownMenu>
      </span>
    </template>
  </DataTable>
</template>

<style scoped>
.name {
  display: flex;
  flex-direction: column;
}
</style>
