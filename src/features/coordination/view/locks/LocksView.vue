<script setup lang="ts">
/**
 * The Locks view. It shows the problems found, then a table of locks, elections, queues and groups with their holders
 * and waiters. A side panel shows the wait queue of the selected row.
 */
import { computed, ref } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useCoordinationStore, getEmptyRecipeListReason, type DetectedRecipe, type Finding } from '../store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useReferenceTimeForAgesMs } from '#app/connections/view/use-reference-time-for-ages-ms.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import { locksAndServicesToolbarSlot } from '../extensions.ts';
import SessionListGapNote from '#features/sessions/view/SessionListGapNote.vue';
import MissingServerSettingNote from '#features/sessions/view/MissingServerSettingNote.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import RecipeScanNotes from './RecipeScanNotes.vue';
import RecipeScanStatus from './RecipeScanStatus.vue';
import DeadlockDetail from './DeadlockDetail.vue';
import RecipeFindingList from './RecipeFindingList.vue';
import {
  isFindingAboutRecipe,
  selectRecipeFindings,
  getLockTableGroup,
  sortRecipesByUrgency,
  getLongestWaitMs,
  getParticipantHost,
  filterRecipes,
  getParticipantName,
} from './lock-rows.ts';
import LockDetail from './LockDetail.vue';
import RecipeScanDialog from './RecipeScanDialog.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { span, number } = useFormat();
const store = useCoordinationStore();
const workbench = useWorkbenchStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
const nowMs = useReferenceTimeForAgesMs(connectionId);

const filterText = ref<string>('');
const selected = ref<string | null>(null);
/** The lock paths of the selected deadlock. */
const deadlockPaths = ref<readonly string[]>([]);
const searching = ref<boolean>(false);

const onScreen = useIsOnScreen();
const { status, isDelayed } = store.use(connectionId, () => onScreen.value);
const state = computed(() => store.of(connectionId));
const scannedPaths = computed(() => state.value.report?.scannedPaths ?? []);
const findings = computed(() => (state.value.report === null ? [] : selectRecipeFindings(state.value.report, false)));
const recipes = computed(() =>
  (state.value.report?.found ?? []).filter((recipe) => getLockTableGroup(recipe) !== null),
);
const rows = computed(() =>
  sortRecipesByUrgency(filterRecipes(recipes.value, filterText.value), findings.value, state.value.report?.atMs ?? 0),
);
/** The selected deadlock. It becomes undefined when the deadlock ends, which closes the side panel. */
const selectedDeadlock = computed(() =>
  findings.value.find(
    ({ code, paths }) => code === 'deadlock' && paths.some((path) => deadlockPaths.value.includes(path)),
  ),
);
/** A free lock has no row, but its side panel stays open for the next holder. */
const selectedRecipe = computed<DetectedRecipe | undefined>((previous) =>
  [...recipes.value, previous].find((recipe) => recipe?.path === selected.value),
);

const title = computed(() => {
  if (state.value.report === null) return t('coordination.locks.title.reading');
  if (recipes.value.length === 0) return t(`coordination.locks.title.${getEmptyRecipeListReason(state.value)}`);
  const locks = recipes.value.filter((recipe) => getLockTableGroup(recipe) === 'locks');
  if (locks.length === 0) return t('coordination.locks.title.others');
  const held = count('coordination.locks.title.held', locks.filter(({ holdersTotal }) => holdersTotal > 0).length);
  const waiting = locks.reduce((sum, { waitingTotal }) => sum + waitingTotal, 0);
  return waiting === 0 ? held : count('coordination.locks.title.waits', waiting, { held });
});

const isHolderDisconnected = ({ holders }: DetectedRecipe): boolean => holders[0]?.connected === false;
const isDeadlocked = (recipe: DetectedRecipe): boolean =>
  findings.value.some(
    (each) => each.code === 'deadlock' && each.severity === 'error' && isFindingAboutRecipe(each, recipe),
  );
function formatHolder(recipe: DetectedRecipe): string {
  const {
    kind,
    holders: [holder],
    holdersTotal,
    limit,
  } = recipe;
  if (kind === 'queue' && holdersTotal === 0) return '';
  if (holder === undefined) return t('coordination.locks.free');
  const who = escapeForDisplay(getParticipantName(holder));
  if (isHolderDisconnected(recipe)) return t('coordination.locks.gone', { who });
  if (isDeadlocked(recipe)) return t('coordination.locks.deadlock', { who });
  if (kind === 'semaphore' && limit !== null && limit > 1)
    return t('coordination.locks.taken', { n: number(holdersTotal), limit: number(limit) });
  if (holdersTotal === 1) return who;
  return count(holder.mode === 'read' ? 'coordination.locks.readers' : 'coordination.locks.members', holdersTotal);
}
function formatHosts({ holders }: DetectedRecipe): string {
  const machines = new Set(holders.map(getParticipantHost).filter((machine) => machine !== ''));
  return machines.size > 1 ? count('coordination.locks.machines', machines.size) : ([...machines][0] ?? '');
}
const getHoldTimeMs = ({ holders, kind }: DetectedRecipe): number =>
  holders[0]?.sinceMs == null || kind === 'queue' ? -1 : nowMs.value - holders[0].sinceMs;
const formatDuration = (ms: number): string => (ms < 0 ? '' : span(ms));

const columns = computed((): TableColumn<DetectedRecipe>[] => [
  {
    key: 'path',
    path: ({ path }) => path,
    label: t('coordination.locks.column.path'),
    mono: true,
    compare: (a, b) => (a.path < b.path ? -1 : 1),
  },
  {
    key: 'kind',
    kind: 'whole',
    label: t('coordination.locks.column.kind'),
    spare: true,
    text: ({ kind }) => t(`coordination.locks.kind.${kind}`),
  },
  { key: 'holder', label: t('coordination.locks.column.holder') },
  {
    key: 'machine',
    kind: 'whole',
    label: t('coordination.locks.column.machine'),
    mono: true,
    spare: true,
    text: formatHosts,
  },
  {
    key: 'held',
    spare: true,
    importance: 2,
    label: t('coordination.locks.column.heldFor'),
    numeric: true,
    text: (recipe) => formatDuration(getHoldTimeMs(recipe)),
    compare: (a, b) => getHoldTimeMs(b) - getHoldTimeMs(a),
  },
  {
    key: 'waiting',
    label: t('coordination.locks.column.waiting'),
    numeric: true,
    text: ({ waitingTotal }) => (waitingTotal === 0 ? '' : number(waitingTotal)),
    compare: (a, b) => b.waitingTotal - a.waitingTotal,
  },
  {
    key: 'longest',
    spare: true,
    importance: 1,
    label: t('coordination.locks.column.longest'),
    numeric: true,
    text: (recipe) => formatDuration(getLongestWaitMs(recipe, nowMs.value)),
    compare: (a, b) => getLongestWaitMs(b, nowMs.value) - getLongestWaitMs(a, nowMs.value),
  },
]);
const visibleColumns = computed(() =>
  columns.value.filter(({ key }) => key !== 'machine' || recipes.value.some((recipe) => formatHosts(recipe) !== '')),
);
const groupName = (recipe: DetectedRecipe): string =>
  t(`coordination.locks.group.${getLockTableGroup(recipe) ?? 'others'}`);

function select(path: string | null): void {
  deadlockPaths.value = [];
  selected.value = path;
}
/** Selects the lock that a finding refers to. If the table has no such lock, opens the znode instead. */
function showFinding(finding: Finding): void {
  const affected = recipes.value.find((recipe) => isFindingAboutRecipe(finding, recipe));
  if (finding.code !== 'deadlock') select(affected?.path ?? null);
  else {
    selected.value = null;
    deadlockPaths.value = finding.paths;
  }
  if (affected === undefined && finding.subject.kind === 'node') workbench.openNode(connectionId, finding.subject.path);
}
</script>

<template>
  <ViewPage
    :label="t('coordination.view.locks.name')"
    :title="title"
    :waiting="state.report === null"
    :failure="state.failure"
    :failed="t('coordination.locks.failed')"
    :refresh="() => store.refresh(connectionId)"
  >
    <template #tools>
      <FilterField v-if="recipes.length > 0" v-model="filterText" :label="t('coordination.locks.filter')" />
      <SlotOutlet :of="locksAndServicesToolbarSlot" :props="{ connectionId, recipe: 'lock' }" />
      <RefreshControl
        :at-ms="state.report?.atMs"
        :requests="state.report?.requests"
        :disabled="state.searched !== null"
        @refresh="store.refresh(connectionId)"
      />
    </template>
    <template #about
      ><RecipeScanStatus
        :connection-id="connectionId"
        :is-delayed="isDelayed"
        :is-stale="status === 'stale'"
        @further="searching = true"
    /></template>

    <RecipeScanNotes :connection-id="connectionId" />
    <RecipeFindingList
      v-if="findings.length > 0"
      :connection-id="connectionId"
      :findings="findings"
      :scanned-paths="scannedPaths"
      :now-ms="nowMs"
      :can-write="access.canSubmit"
      @show="showFinding"
    />
    <MissingServerSettingNote
      v-if="state.report?.setting && recipes.length > 0"
      :connection-id="connectionId"
      :title="t('coordination.locks.untold.title')"
      :text="t('coordination.locks.untold.text')"
      :setting="state.report.setting"
    />
    <SessionListGapNote v-else-if="state.report?.gap && recipes.length > 0" :gap="state.report.gap" />
    <DataTable
      v-if="recipes.length > 0"
      table-id="locks"
      :selected="selected"
      :label="t('coordination.view.locks.name')"
      :columns="visibleColumns"
      :rows="rows"
      filtered
      :key-of="({ path }) => path"
      :group-of="groupName"
      @update:selected="select"
    >
      <template #holder="{ row }"
        ><ConfidenceBadge class="leading-badge" :confidence="row.confidence" /><span
          :class="{ 'text-danger': isHolderDisconnected(row) || isDeadlocked(row), free: row.holdersTotal === 0 }"
          >{{ formatHolder(row) }}</span
        ></template
      >
    </DataTable>
    <EmptyState
      v-else-if="state.report?.incomplete.length === 0 && !state.search"
      compact
      drawing="empty"
      :text="t('coordination.locks.where')"
    />

    <template #detail>
      <DeadlockDetail
        v-if="selectedDeadlock"
        :connection-id="connectionId"
        :finding="selectedDeadlock"
        :found="recipes"
        :scanned-paths="scannedPaths"
        @close="deadlockPaths = []"
        @show="select"
      />
      <LockDetail
        v-else-if="selectedRecipe"
        :key="selectedRecipe.path"
        :connection-id="connectionId"
        :listed="selectedRecipe"
        :scanned-paths="scannedPaths"
        :now-ms="nowMs"
        @close="selected = null"
      />
      <RecipeScanDialog v-if="searching" :connection-id="connectionId" @close="searching = false" />
    </template>
  </ViewPage>
</template>

<style scoped>
.free {
  color: var(--text-faint);
}

/* The badge comes first, so that a truncated cell still shows it. */
.leading-badge.confidence {
  margin: 0 var(--s-2) 0 0;
}
</style>
