<script setup lang="ts">
/**
 * Lists the znodes of a job or a preview, filtered by action. Only the visible pages are loaded. The arrow keys move
 * the selection, and Enter opens the selected znode.
 */
import { reactive, ref, watch } from 'vue';
import { listNeighbours } from '../../shared/view/base/distinct-name-part.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { toUiFailure } from '../../shared/view/stores/backend.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import { useJobsStore, type TransferAction, type TransferZnodeResult } from './stores/jobs.ts';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import VirtualList from '../../shared/view/components/base/VirtualList.vue';
import JobItemRow from './JobItemRow.vue';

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
const { number } = useFormat();
const jobs = useJobsStore();

const ROW_PX = 22;
const PAGE_SIZE = 200;

const pages = reactive(new Map<number, readonly TransferZnodeResult[]>());
const loadingPages = new Set<number>();
const total = ref<number | null>(null);
const cutAt = ref<number>();
const failure = ref<Failure | null>(null);
const active = ref<number>(0);
let generation = 0;

const itemAt = (at: number): TransferZnodeResult | undefined => pages.get(Math.floor(at / PAGE_SIZE))?.[at % PAGE_SIZE];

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
    if (chooseFirst && selectedPath.value === null && page === 0) select(0);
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
    <div class="heads table-head item-grid" aria-hidden="true">
      <span v-for="column in ['action', 'path', 'what', 'size'] as const" :key="column" :class="column">{{
        t(`jobs.items.columns.${column}`)
      }}</span>
    </div>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('jobs.items.loadFailed')" />
    <EmptyState
      v-else-if="total === 0"
      compact
      :title="t(words === 'done' || words === 'exported' ? 'jobs.items.noTrouble' : 'jobs.items.none')"
    />
    <VirtualList
      v-else
      v-slot="{ item, at }"
      class="rows"
      role="listbox"
      :count="total ?? 0"
      :row-px="ROW_PX"
      :item-of="itemAt"
      :active="active"
      :label="t('jobs.items.label')"
      :attributes="
        (item) => ({ class: 'item-grid', 'aria-selected': item !== undefined && item.path === selectedPath })
      "
      @activate="select"
      @shown="loadVisiblePages"
      @dblclick="(item) => item && emit('open', item)"
      @keydown.enter.prevent="onEnter"
    >
      <JobItemRow
        v-if="item"
        :item="item"
        :neighbours="listNeighbours({ at: itemAt }, at, ({ path }) => path)"
        :words="words"
      />
      <span v-else class="path faint">{{ number(at + 1) }}</span>
    </VirtualList>
    <p v-if="cutAt !== undefined" class="cut">{{ t('reason.limit.items', { most: number(cutAt) }) }}</p>
  </div>
</template>

<style scoped>
.items {
  display: flex;
  flex-direction: column;
  min-height: 0;
}

.heads {
  flex: none;
  height: 22px;
  border-bottom: 1px solid var(--line);
  line-height: 22px;
}

.failure {
  margin: var(--s-2);
}

.cut {
  margin: var(--s-2) var(--s-3);
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.rows {
  flex: 1;
}

.rows :deep(.item-grid) {
  align-items: center;
}

.faint {
  grid-column: 2;
  color: var(--text-faint);
}
</style>

<style>
.item-grid {
  display: grid;
  grid-template-columns: 92px minmax(120px, 1fr) minmax(90px, 220px) 72px;
  gap: 0 var(--s-3);
  padding: 0 var(--s-3);
}

.item-grid .size {
  text-align: end;
}
</style>
