<script setup lang="ts">
/**
 * The Locks view. It shows the problems found, then a table of locks, elections, queues and groups with their holders
 * and waiters. A side panel shows the wait queue of the selected row.
 */
import { computed, ref } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { parentPath } from '../../../../core/model/zpath.ts';
import { useFormat } from '../../../../app/view/i18n/use-format.ts';
import { useText } from '../../../../app/view/i18n/use-text.ts';
import { useCoordinationStore, whyNone, type Coordination, type Finding } from '../store.ts';
import { useWorkbenchStore } from '../../../../app/view/stores/workbench.ts';
import EmptyState from '../../../../app/view/components/base/EmptyState.vue';
import { whileOnScreen } from '../../../../app/view/components/base/use-on-screen.ts';
import { useSourceTime } from '../../../../app/view/components/base/use-source-time.ts';
import { useNodeAccess } from '../../../../app/view/components/node/use-node-access.ts';
import SlotOutlet from '../../../../app/view/components/base/SlotOutlet.vue';
import { recipeToolsSlot } from '../extensions.ts';
import GapNote from '../../../sessions/view/GapNote.vue';
import MissingSetting from '../../../sessions/view/MissingSetting.vue';
import ConfidenceBadge from '../../../../app/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '../../../../app/view/components/patterns/DataTable.vue';
import FilterField from '../../../../app/view/components/patterns/FilterField.vue';
import type { Column } from '../../../../app/view/components/patterns/table-rows.ts';
import ViewPage from '../../../../app/view/components/patterns/ViewPage.vue';
import CoordinationAbout from './CoordinationAbout.vue';
import DeadlockDetail from './DeadlockDetail.vue';
import FindingList from './FindingList.vue';
import { concerns, findingsOf, groupOf, inUrgency, longestWaitMs, machineOf, matching, nameOf } from './lock-rows.ts';
import LockDetail from './LockDetail.vue';
import SearchDialog from './SearchDialog.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { span, number } = useFormat();
const store = useCoordinationStore();
const workbench = useWorkbenchStore();
const access = useNodeAccess(
  () => connectionId,
  () => '/',
);
const nowMs = useSourceTime(connectionId);

const typed = ref<string>('');
const selected = ref<string | null>(null);
/** The lock paths of the selected deadlock. */
const ringPaths = ref<readonly string[]>([]);
const searching = ref<boolean>(false);

const facts = computed(() => store.of(connectionId));
const places = computed(() => facts.value.report?.places ?? []);
const findings = computed(() => (facts.value.report === null ? [] : findingsOf(facts.value.report, false)));
const all = computed(() => (facts.value.report?.found ?? []).filter((one) => groupOf(one) !== null));
const rows = computed(() => inUrgency(matching(all.value, typed.value), findings.value, facts.value.report?.atMs ?? 0));
/** The selected deadlock. It becomes undefined when the deadlock ends, which closes the side panel. */
const ring = computed(() =>
  findings.value.find(({ code, paths }) => code === 'deadlock' && paths.some((path) => ringPaths.value.includes(path))),
);
const shown = computed(() => all.value.find(({ path }) => path === selected.value));

const title = computed(() => {
  if (facts.value.report === null) return t('coordination.locks.title.reading');
  if (all.value.length === 0) return t(`coordination.locks.title.${whyNone(facts.value)}`);
  const locks = all.value.filter((one) => groupOf(one) === 'locks');
  if (locks.length === 0) return t('coordination.locks.title.others');
  const held = count('coordination.locks.title.held', locks.filter(({ holdersTotal }) => holdersTotal > 0).length);
  const waiting = locks.reduce((sum, { waitingTotal }) => sum + waitingTotal, 0);
  const found = waiting === 0 ? held : count('coordination.locks.title.waits', waiting, { held });
  return facts.value.report.more ? t('coordination.locks.title.atLeast', { found }) : found;
});

const isGone = ({ holders }: Coordination): boolean => holders[0]?.connected === false;
const isStuck = (one: Coordination): boolean =>
  findings.value.some((each) => each.code === 'deadlock' && each.tone === 'wrong' && concerns(each, one));
function holderText(one: Coordination): string {
  const {
    kind,
    holders: [holder],
    holdersTotal,
    limit,
  } = one;
  if (kind === 'queue' && holdersTotal === 0) return '';
  if (holder === undefined) return t('coordination.locks.free');
  const who = visible(nameOf(holder));
  if (isGone(one)) return t('coordination.locks.gone', { who });
  if (isStuck(one)) return t('coordination.locks.deadlock', { who });
  if (kind === 'semaphore' && limit !== null && limit > 1)
    return t('coordination.locks.taken', { n: number(holdersTotal), limit: number(limit) });
  if (holdersTotal === 1) return who;
  return count(holder.mode === 'read' ? 'coordination.locks.readers' : 'coordination.locks.members', holdersTotal);
}
function machineText({ holders }: Coordination): string {
  const machines = new Set(holders.map(machineOf).filter((machine) => machine !== ''));
  return machines.size > 1 ? count('coordination.locks.machines', machines.size) : ([...machines][0] ?? '');
}
const heldMs = ({ holders, kind }: Coordination): number =>
  holders[0]?.sinceMs == null || kind === 'queue' ? -1 : nowMs.value - holders[0].sinceMs;
const spanText = (ms: number): string => (ms < 0 ? '' : span(ms));

const columns = computed((): Column<Coordination>[] => [
  {
    key: 'path',
    label: t('coordination.locks.column.path'),
    width: 'minmax(110px, 2fr)',
    mono: true,
    compare: (a, b) => (a.path < b.path ? -1 : 1),
  },
  {
    key: 'kind',
    label: t('coordination.locks.column.kind'),
    width: '76px',
    spare: true,
    text: ({ kind }) => t(`coordination.locks.kind.${kind}`),
  },
  { key: 'holder', label: t('coordination.locks.column.holder'), width: 'minmax(132px, 1.4fr)' },
  {
    key: 'machine',
    label: t('coordination.locks.column.machine'),
    width: 'minmax(90px, 1fr)',
    mono: true,
    spare: true,
    text: machineText,
  },
  {
    key: 'held',
    label: t('coordination.locks.column.heldFor'),
    width: '80px',
    numeric: true,
    text: (one) => spanText(heldMs(one)),
    compare: (a, b) => heldMs(b) - heldMs(a),
  },
  {
    key: 'waiting',
    label: t('coordination.locks.column.waiting'),
    width: '64px',
    numeric: true,
    text: ({ waitingTotal }) => (waitingTotal === 0 ? '' : number(waitingTotal)),
    compare: (a, b) => b.waitingTotal - a.waitingTotal,
  },
  {
    key: 'longest',
    label: t('coordination.locks.column.longest'),
    width: '88px',
    numeric: true,
    text: (one) => spanText(longestWaitMs(one, nowMs.value)),
    compare: (a, b) => longestWaitMs(b, nowMs.value) - longestWaitMs(a, nowMs.value),
  },
]);
const toldColumns = computed(() =>
  columns.value.filter(({ key }) => key !== 'machine' || all.value.some((one) => machineText(one) !== '')),
);
const groupName = (one: Coordination): string => t(`coordination.locks.group.${groupOf(one) ?? 'others'}`);
const parentOf = (path: string): string => {
  const parent = parentPath(path) ?? '';
  return visible(parent === '/' ? '/' : `${parent}/`);
};

function choose(path: string | null): void {
  ringPaths.value = [];
  selected.value = path;
}
/** Selects the lock that a finding refers to. If the table has no such lock, opens the znode instead. */
function show(finding: Finding): void {
  const about = all.value.find((one) => concerns(finding, one));
  if (finding.code !== 'deadlock') choose(about?.path ?? null);
  else {
    selected.value = null;
    ringPaths.value = finding.paths;
  }
  if (about === undefined && finding.subject.kind === 'node') workbench.openNode(connectionId, finding.subject.path);
}

whileOnScreen(
  () => store.look(connectionId),
  () => store.leave(connectionId),
);
</script>

<template>
  <ViewPage
    :label="t('coordination.view.locks.name')"
    :title="title"
    :waiting="facts.report === null"
    :failure="facts.failure"
    :failed="t('coordination.locks.failed')"
    :refresh="() => store.refresh(connectionId)"
  >
    <template #tools>
      <FilterField v-if="all.length > 0" v-model="typed" :label="t('coordination.locks.filter')" />
      <SlotOutlet :of="recipeToolsSlot" :props="{ connectionId, recipe: 'lock' }" />
    </template>
    <template #about><CoordinationAbout :connection-id="connectionId" @further="searching = true" /></template>

    <FindingList
      v-if="findings.length > 0"
      :connection-id="connectionId"
      :findings="findings"
      :places="places"
      :now-ms="nowMs"
      :can-write="access.canWrite"
      @show="show"
    />
    <MissingSetting
      v-if="facts.report?.setting && all.length > 0"
      :connection-id="connectionId"
      :title="t('coordination.locks.untold.title')"
      :text="t('coordination.locks.untold.text')"
      :setting="facts.report.setting"
    />
    <GapNote v-else-if="facts.report?.gap && all.length > 0" :gap="facts.report.gap" />
    <DataTable
      v-if="all.length > 0"
      :selected="selected"
      :label="t('coordination.view.locks.name')"
      :columns="toldColumns"
      :rows="rows"
      filtered
      :key-of="({ path }) => path"
      :group-of="groupName"
      @update:selected="choose"
    >
      <template #path="{ row }"
        ><span class="parent">{{ parentOf(row.path) }}</span
        >{{ visible(row.path.slice(row.path.lastIndexOf('/') + 1)) }}</template
      >
      <template #holder="{ row }"
        ><ConfidenceBadge class="leading-badge" :confidence="row.confidence" /><span
          :class="{ wrong: isGone(row) || isStuck(row), free: row.holdersTotal === 0 }"
          >{{ holderText(row) }}</span
        ></template
      >
    </DataTable>
    <EmptyState
      v-else-if="facts.report && !facts.search"
      compact
      drawing="empty"
      :text="t('coordination.locks.where')"
    />

    <template #detail>
      <DeadlockDetail
        v-if="ring"
        :connection-id="connectionId"
        :finding="ring"
        :found="all"
        :places="places"
        @close="ringPaths = []"
        @show="choose"
      />
      <LockDetail
        v-else-if="shown"
        :key="shown.path"
        :connection-id="connectionId"
        :listed="shown"
        :places="places"
        :now-ms="nowMs"
        @close="selected = null"
      />
      <SearchDialog v-if="searching" :connection-id="connectionId" @close="searching = false" />
    </template>
  </ViewPage>
</template>

<style scoped>
.parent,
.free {
  color: var(--text-faint);
}

/* The badge comes first, so that a truncated cell still shows it. */
.leading-badge.confidence {
  margin: 0 var(--s-2) 0 0;
}

.wrong {
  color: var(--danger);
}
</style>
