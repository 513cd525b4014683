<script setup lang="ts">
/**
 * Lists the znodes of a job or a preview, filtered by action. Only the visible pages are loaded. The arrow keys move
 * the selection, and Enter opens the selected znode.
 */
import { CircleMinus, CirclePlus, CircleX, Equal, Pencil, SkipForward } from '@lucide/vue';
import { computed, reactive, ref, watch } from 'vue';
import { formatPathsInText } from '#core/values/readable-names.ts';
import { listNeighbours } from '../../shared/view/base/distinct-name-part.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { toUiFailure } from '../../shared/view/stores/backend.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import { useJobsStore, type TransferAction, type TransferZnodeResult } from './stores/jobs.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import VirtualTable from '../../shared/view/components/patterns/VirtualTable.vue';
import { useZnodeJobResultFormatter } from './use-znode-job-result-formatter.ts';

const {
  jobId,
  actions,
  words,
  refresh = 0,
  chooseFirst = false,
} = defineProps<{
  jobId: string;
  /** The actions to list, or null for all actions. */
  actions: readonly TransferAction[] | null;
  /**
   * Selects the set of labels for the znodes' actions:
   * - `actions`: what a job is going to do.
   * - `done`: what a job has done.
   * - `exported`: the results of an export.
   */
  words: 'actions' | 'done' | 'exported';
  /** The list reloads when this value changes. */
  refresh?: number | string | undefined;
  /** Whether to select the first znode automatically, so that the detail pane is not empty. */
  chooseFirst?: boolean | undefined;
}>();
const selectedPath = defineModel<string | null>('selectedPath', { required: true });
const emit = defineEmits<{ open: [item: TransferZnodeResult]; select: [item: TransferZnodeResult] }>();
const { t } = useText();
const { bytes, number } = useFormat();
const describeItem = useZnodeJobResultFormatter();
const jobs = useJobsStore();

const ICONS = {
  create: CirclePlus,
  change: Pencil,
  remove: CircleMinus,
  same: Equal,
  leave: SkipForward,
  fail: CircleX,
};
const COLOURS: Partial<Record<TransferAction, string>> = {
  create: 'text-success',
  change: 'text-warning',
  remove: 'text-danger',
  fail: 'text-danger',
};
const PAGE_SIZE = 200;

const pages = reactive(new Map<number, readonly TransferZnodeResult[]>());
const loadingPages = new Set<number>();
const total = ref<number | null>(null);
const cutAt = ref<number>();
const failure = ref<Failure | null>(null);
const active = ref<number>(0);
let generation = 0;
/** Whether the user has moved to a row whose page has not loaded yet. */
let isSelectionPending = false;

const itemAt = (at: number): TransferZnodeResult | undefined => pages.get(Math.floor(at / PAGE_SIZE))?.[at % PAGE_SIZE];
const rows = computed(() => ({ length: total.value ?? 0, at: itemAt }));
/** A row is undefined until its page has loaded. */
const columns = computed((): VirtualTableColumn<TransferZnodeResult | undefined>[] => [
  { key: 'action', kind: 'whole', label: t('jobs.items.columns.action') },
  { key: 'path', kind: 'name', label: t('jobs.items.columns.path') },
  { key: 'what', label: t('jobs.items.columns.what') },
  {
    key: 'size',
    spare: true,
    label: t('jobs.items.columns.size'),
    class: 'text-sm',
    numeric: true,
    text: (row) => (row?.dataLength ? bytes(row.dataLength) : ''),
  },
]);

async function load(page: number): Promise<void> {
  if (pages.has(page) || loadingPages.has(page)) return;
  loadingPages.add(page);
  const requestGeneration = generation;
  try {
    const { items, total: totalItems, cutAt: cut } = await jobs.items(jobId, actions, page * PAGE_SIZE, PAGE_SIZE);
    if (requestGeneration !== generation) return;
    pages.set(page, items);
    total.value = totalItems;
    cutAt.value = cut;
    failure.value = null;
    if (isSelectionPending) select(active.value);
    else if (chooseFirst && selectedPath.value === null && page === 0) select(0);
  } catch (thrown) {
    if (requestGeneration === generation) failure.value = toUiFailure(thrown);
  } finally {
    if (requestGeneration === generation) loadingPages.delete(page);
  }
}

function reload(): void {
  generation++;
  loadingPages.clear();
  const loadedPages = [...pages.keys()];
  pages.clear();
  void load(0);
  for (const page of loadedPages.slice(0, 3)) void load(page);
}

watch(
  () => [jobId, actions?.join()],
  () => {
    total.value = null;
    active.value = 0;
    isSelectionPending = false;
    pages.clear();
    reload();
  },
  { immediate: true },
);
watch(() => refresh, reload);
function loadVisiblePages(first: number, last: number): void {
  void load(Math.floor(first / PAGE_SIZE));
  if (last < (total.value ?? 0)) void load(Math.floor(last / PAGE_SIZE));
}

function select(at: number): void {
  active.value = at;
  const item = itemAt(at);
  isSelectionPending = item === undefined;
  if (item === undefined) return;
  selectedPath.value = item.path;
  emit('select', item);
}

function onEnter(): void {
  const item = itemAt(active.value);
  if (item !== undefined) emit('open', item);
}
</script>

<template>
  <div class="items">
    <VirtualTable
      table-id="jobItems"
      class="grow"
      dense
      :label="t('jobs.items.label')"
      :columns="columns"
      :rows="rows"
      :hides-rows="failure !== null || total === 0"
      :active="active"
      :attributes="(row) => ({ 'aria-selected': row?.path === selectedPath })"
      @update:active="select"
      @shown="loadVisiblePages"
      @dblclick="(row) => row && emit('open', row)"
      @keydown.enter.prevent="onEnter"
    >
      <template #notice>
        <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('jobs.items.loadFailed')" />
        <EmptyState
          v-else-if="total === 0"
          compact
          :title="t(words === 'done' || words === 'exported' ? 'jobs.items.noTrouble' : 'jobs.items.none')"
        />
      </template>
      <template #action="{ row }">
        <span v-if="row" class="hstack gap-1 text-sm" :class="COLOURS[row.action] ?? 'muted'">
          <component :is="ICONS[row.action]" :size="13" aria-hidden="true" />
          <span class="truncate">{{ t(`jobs.${words}.${row.action}`) }}</span>
        </span>
      </template>
      <template #path="{ row, at }">
        <NodeName
          v-if="row"
          :path="row.path || t('jobs.items.root')"
          :neighbours="listNeighbours(rows, at, ({ path }) => path)"
        />
        <span v-else class="faint">{{ number(at + 1) }}</span>
      </template>
      <template #what="{ row }">
        <span
          v-if="row"
          class="text-sm truncate"
          :class="row.warnings ? 'text-warning' : 'muted'"
          :title="row.message === null ? undefined : formatPathsInText(row.message)"
          >{{ formatPathsInText(describeItem(row)) }}</span
        >
      </template>
    </VirtualTable>
    <p v-if="cutAt !== undefined" class="cut">{{ t('reason.limit.items', { most: number(cutAt) }) }}</p>
  </div>
</template>

<style scoped>
.items {
  display: flex;
  flex-direction: column;
  min-height: 0;
}

.failure {
  margin: var(--s-2);
}

.cut {
  margin: var(--s-2) var(--s-3);
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.faint {
  color: var(--text-faint);
}
</style>
