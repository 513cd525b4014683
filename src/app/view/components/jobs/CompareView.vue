<script setup lang="ts">
/**
 * Shows the differences that a comparison found as a tree. The highlighted znode is shown as a side-by-side diff. The
 * checked differences can be applied to either side after a preview.
 */
import { ArrowLeft, ArrowRight, ChevronDown, ChevronRight, RefreshCw, X } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { hasCheckedAncestor, isPathChecked } from '../../base/difference-selection.ts';
import { buildDifferenceRows, type DifferenceRow } from '../../base/difference-tree.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useJobsStore, type TransferZnodeResult, type TransferJob } from '../../stores/jobs.ts';
import Button from '../base/Button.vue';
import Checkbox from '../base/Checkbox.vue';
import EmptyState from '../base/EmptyState.vue';
import ErrorNote from '../base/ErrorNote.vue';
import IconButton from '../base/IconButton.vue';
import VirtualList from '../base/VirtualList.vue';
import JobCounts from './JobCounts.vue';
import JobItemDiff from './JobItemDiff.vue';
import { useZnodeJobResultFormatter } from './use-item-description.ts';
import { formatTransferSide } from './job-display.ts';
import { useApplyDifferences } from './use-apply-differences.ts';
import { useSubtreeDiffList } from './use-differences.ts';

const { job } = defineProps<{ job: TransferJob }>();
const emit = defineEmits<{ open: [item: TransferZnodeResult] }>();
const { t } = useText();
const { number } = useFormat();
const jobs = useJobsStore();
const activity = useActivityStore();
const toasts = useToastsStore();
const describeItem = useZnodeJobResultFormatter();

const differences = useSubtreeDiffList(() => job.jobId);
const { items, total, failure, filter, checkedPaths, highlightedPath, highlightedItem } = differences;
const collapsedPaths = shallowRef<ReadonlySet<string>>(new Set());
const active = ref<number>(0);

const work = computed(() => (job.work.kind === 'compare' ? job.work : null));
const { isWritable, getUnwritableReason, getApplyLabel, applyChecked, applyOne } = useApplyDifferences(
  work,
  differences,
);
const rows = computed(() => buildDifferenceRows(items.value, collapsedPaths.value, t('jobs.items.root')));
const labels = computed(() => ({
  a: `${t('jobs.compare.a')} ${work.value === null ? '' : formatTransferSide(work.value.a)}`,
  b: `${t('jobs.compare.b')} ${work.value === null ? '' : formatTransferSide(work.value.b)}`,
}));

watch(
  () => job.jobId,
  () => (collapsedPaths.value = new Set()),
);

/**
 * Describes a row's difference. For a branch that does not differ itself, returns the number of descendants that
 * differ.
 */
function describeRow({ item, below }: DifferenceRow<TransferZnodeResult>): string {
  if (item === null) return number(below);
  return item.action === 'change' ? describeItem(item) : t(`jobs.sides.${item.action}`);
}

function toggleExpanded({ path }: DifferenceRow<TransferZnodeResult>): void {
  const next = new Set(collapsedPaths.value);
  if (!next.delete(path)) next.add(path);
  collapsedPaths.value = next;
}

function setChecked(path: string, isOn: boolean): void {
  const next = new Set(checkedPaths.value);
  if (isOn) next.add(path);
  else next.delete(path);
  checkedPaths.value = next;
}

const rowAt = (at: number): DifferenceRow<TransferZnodeResult> => rows.value[at] as DifferenceRow<TransferZnodeResult>;
const getRowAttributes = (row: DifferenceRow<TransferZnodeResult>): Record<string, unknown> => ({
  'aria-label': `${row.name}, ${describeRow(row)}`,
  'aria-level': row.depth + 1,
  'aria-selected': row.path === highlightedPath.value,
  'aria-expanded': row.below > 0 ? row.open : undefined,
});

function activate(at: number): void {
  active.value = at;
  if (rowAt(at).item !== null) highlightedPath.value = rowAt(at).path;
}

function open({ item }: DifferenceRow<TransferZnodeResult>): void {
  if (item !== null) emit('open', item);
}

function toggleChecked({ path }: DifferenceRow<TransferZnodeResult>): void {
  if (!hasCheckedAncestor(checkedPaths.value, path)) setChecked(path, !checkedPaths.value.has(path));
}

/** Handles keys: Left and Right collapse and expand a row, Space checks it, and Enter opens it. */
function onKey(event: KeyboardEvent): void {
  const row = rows.value[active.value];
  if (row === undefined || event.defaultPrevented) return;
  if (event.key === 'Enter') open(row);
  else if (event.key === ' ' && event.target === event.currentTarget) toggleChecked(row);
  else if ((event.key === 'ArrowLeft' && row.open) || (event.key === 'ArrowRight' && !row.open)) toggleExpanded(row);
  else return;
  event.preventDefault();
}

async function compareAgain(): Promise<void> {
  if (work.value === null) return;
  try {
    activity.showJob((await jobs.startReadJob(work.value, false)).jobId);
  } catch (thrown) {
    toasts.showError(t('jobs.form.failed'), thrown);
  }
}
</script>

<template>
  <div class="compare">
    <div class="bar">
      <JobCounts v-model:filter="filter" :job="job" words="sides" />
      <span class="fill" />
      <template v-if="checkedPaths.size > 0">
        <Button
          size="small"
          :disabled="!isWritable(work?.a)"
          :title="getUnwritableReason(work?.a)"
          @click="applyChecked('a')"
          >{{ getApplyLabel('a') }}</Button
        >
        <Button
          size="small"
          :disabled="!isWritable(work?.b)"
          :title="getUnwritableReason(work?.b)"
          @click="applyChecked('b')"
          >{{ getApplyLabel('b') }}</Button
        >
        <IconButton size="small" :icon="X" :label="t('common.chooseNone')" @click="checkedPaths = new Set()" />
      </template>
      <Button v-else size="small" variant="ghost" :icon="RefreshCw" @click="compareAgain">{{
        t('jobs.compare.again')
      }}</Button>
    </div>
    <ErrorNote v-if="failure" class="note" :failure="failure" :title="t('jobs.items.loadFailed')" />
    <EmptyState v-else-if="total === 0" :title="t('jobs.compare.same')" />
    <div v-else class="panes">
      <div class="tree">
        <p v-if="total !== null && total > items.length" class="cut">
          {{ t('jobs.compare.cut', { n: number(items.length) }) }}
        </p>
        <VirtualList
          v-slot="{ item: row }"
          class="rows"
          role="tree"
          :count="rows.length"
          :row-px="22"
          :item-of="rowAt"
          :active="active"
          :label="t('jobs.compare.label')"
          :attributes="getRowAttributes"
          @activate="activate"
          @dblclick="open"
          @keydown="onKey"
        >
          <span class="indent" :style="{ width: `${row.depth * 14}px` }" />
          <button
            v-if="row.below > 0"
            type="button"
            class="twist"
            tabindex="-1"
            :aria-hidden="true"
            @click.stop="toggleExpanded(row)"
          >
            <component :is="row.open ? ChevronDown : ChevronRight" :size="13" aria-hidden="true" />
          </button>
          <span v-else class="twist" />
          <Checkbox
            hide-label
            :label="t('jobs.compare.select', { path: row.path || t('jobs.items.root') })"
            :disabled="hasCheckedAncestor(checkedPaths, row.path)"
            :model-value="isPathChecked(checkedPaths, row.path)"
            @click.stop
            @update:model-value="(isOn) => setChecked(row.path, isOn)"
          />
          <span class="name mono truncate" :class="row.item?.action" :title="escapeForDisplay(row.path) || undefined">{{
            escapeForDisplay(row.name)
          }}</span>
          <span class="what truncate" :class="{ numeric: row.item === null }">{{ describeRow(row) }}</span>
        </VirtualList>
      </div>
      <div class="sides">
        <div v-if="highlightedItem" class="one">
          <span class="mono truncate selectable path">{{
            escapeForDisplay(highlightedItem.path) || t('jobs.items.root')
          }}</span>
          <Button
            v-if="checkedPaths.size === 0"
            size="small"
            :icon="ArrowLeft"
            :disabled="!isWritable(work?.a)"
            :title="getUnwritableReason(work?.a)"
            @click="applyOne('a')"
            >{{ t('jobs.compare.oneToA') }}</Button
          >
          <Button
            v-if="checkedPaths.size === 0"
            size="small"
            :icon="ArrowRight"
            :disabled="!isWritable(work?.b)"
            :title="getUnwritableReason(work?.b)"
            @click="applyOne('b')"
            >{{ t('jobs.compare.oneToB') }}</Button
          >
        </div>
        <JobItemDiff class="both" :job-id="job.jobId" :path="highlightedPath" :label-a="labels.a" :label-b="labels.b" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.compare {
  display: flex;
  flex-direction: column;
}

.bar {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
  min-height: 38px;
  padding: 4px var(--s-4);
  border-bottom: 1px solid var(--line);
}

.fill {
  flex: 1;
}

.muted,
.what,
.cut {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.note {
  margin: var(--s-3);
}

.panes {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(240px, 36%) 1fr;
  min-height: 0;
}

.tree {
  display: flex;
  flex-direction: column;
  min-height: 0;
  border-inline-end: 1px solid var(--line);
}

.cut {
  padding: 2px var(--s-3);
}

.rows {
  flex: 1;
}

.rows :deep(.row) {
  display: flex;
  align-items: center;
  gap: 5px;
  padding: 0 var(--s-3) 0 var(--s-2);
}

.indent {
  flex: none;
}

.rows :deep(.box) {
  margin-top: 0;
}

.twist {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 16px;
  height: 20px;
  color: var(--text-muted);
}

.name.create {
  color: var(--success);
}

.name.remove {
  color: var(--danger);
}

.name.change {
  color: var(--warning);
}

.what {
  flex: none;
  max-width: 45%;
  margin-inline-start: auto;
}

.sides {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
}

.one {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-2);
  min-height: 34px;
  padding: 0 var(--s-3);
}

.path {
  flex: 1;
  min-width: 0;
}

.both {
  flex: 1;
}
</style>
