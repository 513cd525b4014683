<script setup lang="ts">
/** Shows what one failover did to each client. A row opens the client's timeline at that moment. */
import { computed, useTemplateRef, watch } from 'vue';
import { formatHexId, parseHexId } from '#core/model/zxid.ts';
import { formatZnodeLabel, formatZnodePath } from '#core/values/readable-names.ts';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { Failover, FailoverClient } from '#core/model/failover.ts';
import { useSessionsStore } from '../store.ts';
import { describeFailoverCause } from './failover-text.ts';
import { useRecording } from './store.ts';

const MAX_NAMED_ITEMS = 5;

const { connectionId, failover } = defineProps<{ connectionId: string; failover: Failover }>();
const { t, count } = useText();
const { duration, time } = useFormat();
const sessions = useSessionsStore();
const { recording } = useRecording(connectionId);
void sessions.refresh(connectionId);

// The report opens below the list of failovers, which is often outside the view.
const section = useTemplateRef<{ $el: HTMLElement }>('section');
watch([section, () => failover.id], () => section.value?.$el.scrollIntoView({ block: 'nearest' }), { flush: 'post' });

const title = computed(() =>
  t('sessions.failover.title', { time: time(failover.atMs), cause: describeFailoverCause(failover) }),
);
const note = computed(() => {
  if (!failover.isComplete) return t('sessions.failover.incomplete');
  return failover.isEstimate ? t('sessions.failover.estimate') : undefined;
});

function findName({ session }: FailoverClient): string {
  const listed = sessions.of(connectionId).report?.sessions.find((each) => each.session === session);
  const who = listed?.who ?? recording.value?.sessions.find((each) => each.session === session)?.who;
  return who == null ? formatHexId(session) : formatZnodeLabel(who);
}

function formatDowntime({ disconnectedMs, outcome }: FailoverClient): string {
  if (outcome === 'waiting') return '';
  return disconnectedMs === null ? t('sessions.failover.unknown') : duration(disconnectedMs);
}

function formatList(items: readonly string[], omitted = 0): string {
  const more = Math.max(0, items.length - MAX_NAMED_ITEMS) + omitted;
  return [...items.slice(0, MAX_NAMED_ITEMS), ...(more > 0 ? [count('common.andMore', more)] : [])].join(
    t('common.list'),
  );
}

function formatWatches({ droppedWatches, outcome }: FailoverClient): string {
  if (outcome === 'waiting') return '';
  if (droppedWatches === null) return t('sessions.failover.unknown');
  if (droppedWatches.length === 0) return t('sessions.detail.noNodes');
  return formatList(
    droppedWatches.map(({ kind, path }) => `${formatZnodePath(path)} (${t(`sessions.recording.watchSet.${kind}`)})`),
  );
}

const columns = computed((): TableColumn<FailoverClient>[] => [
  { key: 'who', label: t('sessions.column.who'), kind: 'whole', text: findName, title: ({ address }) => address },
  { key: 'outcome', label: t('sessions.column.session'), kind: 'whole' },
  { key: 'downtime', label: t('sessions.failover.columns.downtime'), numeric: true, text: formatDowntime },
  {
    key: 'server',
    label: t('sessions.column.server'),
    kind: 'whole',
    text: ({ fromServer, toServer }) => (toServer === null ? String(fromServer) : `${fromServer} → ${toServer}`),
  },
  { key: 'watches', label: t('sessions.failover.columns.watches'), wraps: true },
]);

const hasNote = ({ lostEphemerals, omittedEphemerals, lostReplies, successor }: FailoverClient): boolean =>
  lostEphemerals.length + omittedEphemerals + lostReplies.length > 0 || successor !== null;

const formatEphemerals = ({ lostEphemerals, omittedEphemerals }: FailoverClient): string =>
  formatList(
    lostEphemerals.map((path) => formatZnodePath(path)),
    omittedEphemerals,
  );

const formatWrites = ({ lostReplies }: FailoverClient): string =>
  formatList(lostReplies.map(({ op, path }) => `${op} ${formatZnodePath(path)}`));

function openTimeline(key: string | null): void {
  const client = failover.clients.find(({ session }) => session === parseHexId(key ?? ''));
  if (client !== undefined) sessions.show(connectionId, client.session, client.lostAtMs);
}
</script>

<template>
  <ViewSection
    ref="section"
    class="report"
    :title="title"
    :note="note"
    :empty-text="
      failover.clients.length === 0
        ? t(failover.isComplete ? 'sessions.failover.noClients' : 'sessions.failover.unknown')
        : undefined
    "
  >
    <DataTable
      table-id="failoverClients"
      class="text-sm"
      boxed
      :label="t('sessions.failover.clients')"
      :columns="columns"
      :rows="failover.clients"
      :key-of="({ session }) => formatHexId(session)"
      :has-note="hasNote"
      :selected="null"
      @update:selected="openTimeline"
    >
      <template #outcome="{ row }">
        <span :class="{ 'text-danger': row.outcome === 'expired' }">{{
          t(`sessions.failover.outcomes.${row.outcome}`)
        }}</span>
      </template>
      <template #watches="{ row }">
        <span :class="row.droppedWatches?.length ? 'text-warning' : 'muted'">{{ formatWatches(row) }}</span>
      </template>
      <template #note="{ row }">
        <p v-if="formatEphemerals(row)">{{ t('sessions.failover.lostEphemerals', { list: formatEphemerals(row) }) }}</p>
        <p v-if="formatWrites(row)">{{ t('sessions.failover.lostReplies', { list: formatWrites(row) }) }}</p>
        <p v-if="row.successor">
          <button type="button" class="link" @click.stop="sessions.show(connectionId, row.successor.session)">
            {{ t('sessions.failover.successor', { session: formatHexId(row.successor.session) }) }}
          </button>
          <ConfidenceBadge confidence="inferred" />
        </p>
      </template>
    </DataTable>
  </ViewSection>
</template>

<style scoped>
.report {
  scroll-margin-block: var(--s-4);
}
</style>
