<script setup lang="ts">
/**
 * The Sessions view. It lists the connected clients with their addresses and ephemeral znodes, and polls while it is
 * visible.
 */
import { computed, ref } from 'vue';
import { visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useSessionsStore, type ClientSession } from './store.ts';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import Select from '../../../app/view/components/base/Select.vue';
import { whileOnScreen } from '../../../app/view/components/base/use-on-screen.ts';
import { useSeconds } from '../../../app/view/components/base/use-seconds.ts';
import ConfidenceBadge from '../../../app/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '../../../app/view/components/patterns/DataTable.vue';
import FilterField from '../../../app/view/components/patterns/FilterField.vue';
import ShareBar from '../../../app/view/components/patterns/ShareBar.vue';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import { isFound, loadOf, machineOf, machinesOf, sharesOf } from './session-text.ts';
import SessionDetail from './SessionDetail.vue';
import SessionsNotes from './SessionsNotes.vue';
import { useSessionColumns } from './use-session-columns.ts';

type Grouping = 'load' | 'machine' | 'server';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { number, percent, span, time } = useFormat();
const sessions = useSessionsStore();

const typed = ref('');
const by = ref<Grouping>('load');
const nowMs = useSeconds();
const facts = computed(() => sessions.of(connectionId));
const report = computed(() => facts.value.report);
const all = computed(() => report.value?.sessions ?? []);
const rows = computed(() =>
  typed.value.trim() === '' ? all.value : all.value.filter((one) => isFound(one, typed.value)),
);
const columns = useSessionColumns(() => report.value);
const tellers = computed(() => report.value?.servers.filter(({ toldBy }) => toldBy !== null).length ?? 0);
const busiest = computed(() => Math.max(1, ...all.value.map(loadOf)));
const shares = computed(() => sharesOf(all.value));
const groupings = computed(
  () =>
    [
      { value: 'load', label: t('sessions.byLoad') },
      { value: 'machine', label: t('sessions.byMachine') },
      { value: 'server', label: t('sessions.byServer') },
    ] as const,
);

const title = computed(() => {
  if (report.value === null) return t('sessions.asking');
  const { servers, more } = report.value;
  const known = all.value.length + more;
  if (tellers.value > 0)
    return count('sessions.title', known, { machines: count('sessions.machines', machinesOf(all.value)) });
  return count(
    'sessions.partly',
    servers.reduce((sum, { connections }) => sum + (connections ?? 0), 0),
    { known: count('sessions.known', known) },
  );
});

const answers = computed(() => {
  const servers = report.value?.servers.length ?? 0;
  if (tellers.value === servers) return count('sessions.answered', servers);
  return tellers.value === 0
    ? count('sessions.noneTells', servers)
    : count('sessions.tell', servers, { told: tellers.value });
});

const groupOf = computed(() => {
  if (by.value === 'load') return undefined;
  if (by.value === 'server')
    return ({ server, beganOn }: ClientSession): string => server ?? beganOn ?? t('sessions.elsewhere');
  return (one: ClientSession): string => {
    const machine = machineOf(one);
    const share = percent(shares.value.get(machine ?? '') ?? 0);
    const name = machine === null ? t('sessions.noneSaid') : visible(machine);
    return tellers.value === 0 ? name : t('sessions.share', { machine: name, share });
  };
});

const selected = computed({
  get: () => (facts.value.selected === null ? null : formatId(facts.value.selected)),
  set: (id) =>
    void sessions.select(
      connectionId,
      id === null ? null : (all.value.find(({ session }) => formatId(session) === id)?.session ?? null),
    ),
});
const client = computed(() => all.value.find(({ session }) => session === facts.value.selected) ?? null);

const endOf = ({ expiresAtMs }: ClientSession): string =>
  expiresAtMs === null ? t('sessions.endsSoon') : t('sessions.endsIn', { span: span(expiresAtMs - nowMs.value) });

const refresh = (): void => void sessions.refresh(connectionId, { anew: true });

whileOnScreen(
  () => sessions.look(connectionId),
  () => sessions.leave(connectionId),
);
</script>

<template>
  <ViewPage
    :label="t('sessions.view.sessions.name')"
    :title="title"
    :waiting="report === null"
    :failure="facts.failure"
    :failed="t('sessions.failed')"
    :refresh="refresh"
  >
    <template #tools>
      <FilterField v-if="all.length > 0" v-model="typed" :label="t('sessions.filter')" />
      <Select v-if="tellers > 0" v-model="by" size="small" :label="t('sessions.by')" hide-label :options="groupings" />
    </template>
    <template v-if="report" #about>
      <span>{{ answers }}</span>
      <span>{{ t('common.readAt', { time: time(report.atMs) }) }}</span>
      <button type="button" class="link" :disabled="facts.busy !== null" @click="refresh">
        {{ t('common.readAgain') }}
      </button>
    </template>

    <template v-if="report">
      <SessionsNotes :report="report" />
      <p v-if="report.nodesBy === 'reading'" class="looked">
        <span>{{
          report.looked.length === 0
            ? t('sessions.lookedNowhere')
            : t('sessions.looked', { paths: report.looked.map(visible).join(', ') })
        }}</span>
        <button
          type="button"
          class="link"
          :title="t('sessions.furtherCost')"
          :disabled="facts.busy !== null"
          @click="sessions.refresh(connectionId, { further: true })"
        >
          {{ t('sessions.further') }}
        </button>
      </p>
      <EmptyState v-if="all.length === 0" compact drawing="empty" :text="t('sessions.none')" />
      <DataTable
        v-else
        v-model:selected="selected"
        :label="t('sessions.view.sessions.name')"
        :columns="columns"
        :rows="rows"
        filtered
        :key-of="({ session }) => formatId(session)"
        :group-of="groupOf"
      >
        <template #who="{ row }">
          <span v-if="row.who" class="who">
            <strong class="truncate">{{ visible(row.who) }}</strong>
            <ConfidenceBadge v-if="row.whoFromPath" confidence="inferred" />
          </span>
          <span v-else-if="row.own" class="muted">{{ t('sessions.thisWindow') }}</span>
          <span v-else class="muted mono">{{ formatId(row.session) }}</span>
        </template>
        <template #machine="{ row }"
          ><span :class="{ muted: !row.address }">{{
            row.address ?? visible(machineOf(row) ?? t('sessions.noneSaid'))
          }}</span></template
        >
        <template #since="{ row }">
          <span v-if="row.connected === false" class="wrong">{{ t('sessions.gone') }}</span>
          <template v-else>{{ row.sinceMs === null ? '' : span(report.atMs - row.sinceMs) }}</template>
        </template>
        <template #load="{ row }">
          <span v-if="row.connected === false" class="wrong">{{ endOf(row) }}</span>
          <span v-else-if="row.requests !== null" class="load">
            <ShareBar :share="loadOf(row) / busiest" />
            <span class="figure">{{ number(Math.round(loadOf(row) * 10) / 10) }}</span>
          </span>
        </template>
      </DataTable>
      <p v-if="report.more > 0" class="looked">{{ count('sessions.more', report.more) }}</p>
    </template>
    <template #detail
      ><SessionDetail
        v-if="facts.selected !== null"
        :connection-id="connectionId"
        :session="facts.selected"
        :client="client"
    /></template>
  </ViewPage>
</template>

<style scoped>
strong {
  font-weight: var(--weight-medium);
}

/* A long name is truncated, so that its badge stays visible. */
.who {
  display: flex;
  align-items: center;
  min-width: 0;
}

.muted,
.looked {
  color: var(--text-muted);
}

.looked {
  display: flex;
  gap: var(--s-3);
  padding: var(--s-1) 0;
}

.wrong {
  color: var(--danger);
}

.load {
  display: inline-flex;
  gap: var(--s-2);
  align-items: center;
}

.figure {
  min-width: 40px;
}
</style>
