<script setup lang="ts">
/**
 * Shows the differences that a comparison found as a tree, with both sides of the highlighted one. The checked
 * differences can be applied to either side after a preview.
 */
import { ArrowLeft, ArrowRight, ChevronDown, ChevronRight, RefreshCw, X } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { hasTickAbove, isTicked } from '../../base/difference-choice.ts';
import { differenceRows, type DifferenceRow } from '../../base/difference-tree.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useTransfersStore, type TransferItem, type TransferJob } from '../../stores/jobs.ts';
import Button from '../base/Button.vue';
import Checkbox from '../base/Checkbox.vue';
import EmptyState from '../base/EmptyState.vue';
import ErrorNote from '../base/ErrorNote.vue';
import IconButton from '../base/IconButton.vue';
import RowList from '../base/RowList.vue';
import JobCounts from './JobCounts.vue';
import JobDifference from './JobDifference.vue';
import { useItemWhat } from './item-what.ts';
import { placeOf } from './job-words.ts';
import { useApplyDifferences } from './use-apply-differences.ts';
import { useDifferences } from './use-differences.ts';

const { job } = defineProps<{ job: TransferJob }>();
const emit = defineEmits<{ open: [item: TransferItem] }>();
const { t } = useText();
const { number } = useFormat();
const transfers = useTransfersStore();
const activity = useActivityStore();
const toasts = useToastsStore();
const what = useItemWhat();

const differences = useDifferences(() => job.jobId);
const { items, total, failure, filter, ticked, chosen, chosenItem } = differences;
const closed = shallowRef<ReadonlySet<string>>(new Set());
const active = ref<number>(0);

const work = computed(() => (job.work.kind === 'compare' ? job.work : null));
const { writable, whyNot, applyLabel, applyTicked, applyOne } = useApplyDifferences(work, differences);
const rows = computed(() => differenceRows(items.value, closed.value, t('jobs.items.root')));
const labels = computed(() => ({
  a: `${t('jobs.compare.a')} ${work.value === null ? '' : placeOf(work.value.a)}`,
  b: `${t('jobs.compare.b')} ${work.value === null ? '' : placeOf(work.value.b)}`,
}));

watch(
  () => job.jobId,
  () => (closed.value = new Set()),
);

/**
 * Describes a row's difference. For a branch that does not differ itself, returns the number of descendants that
 * differ.
 */
function whatOf({ item, below }: DifferenceRow<TransferItem>): string {
  if (item === null) return number(below);
  return item.action === 'change' ? what(item) : t(`jobs.sides.${item.action}`);
}

function toggle({ path }: DifferenceRow<TransferItem>): void {
  const next = new Set(closed.value);
  if (!next.delete(path)) next.add(path);
  closed.value = next;
}

function tick(path: string, on: boolean): void {
  const next = new Set(ticked.value);
  if (on) next.add(path);
  else next.delete(path);
  ticked.value = next;
}

const rowAt = (at: number): DifferenceRow<TransferItem> => rows.value[at] as DifferenceRow<TransferItem>;
const attributesOf = (row: DifferenceRow<TransferItem>): Record<string, unknown> => ({
  'aria-label': `${row.name}, ${whatOf(row)}`,
  'aria-level': row.depth + 1,
  'aria-selected': row.path === chosen.value,
  'aria-expanded': row.below > 0 ? row.open : undefined,
});

function activate(at: number): void {
  active.value = at;
  if (rowAt(at).item !== null) chosen.value = rowAt(at).path;
}

function open({ item }: DifferenceRow<TransferItem>): void {
  if (item !== null) emit('open', item);
}

function tickRow({ path }: DifferenceRow<TransferItem>): void {
  if (!hasTickAbove(ticked.value, path)) tick(path, !ticked.value.has(path));
}

/** Handles keys: Left and Right collapse and expand a row, Space checks it, and Enter opens it. */
function onKey(event: KeyboardEvent): void {
  const row = rows.value[active.value];
  if (row === undefined || event.defaultPrevented) return;
  if (event.key === 'Enter') open(row);
  else if (event.key === ' ' && event.target === event.currentTarget) tickRow(row);
  else if ((event.key === 'ArrowLeft' && row.open) || (event.key === 'ArrowRight' && !row.open)) toggle(row);
  else return;
  event.preventDefault();
}

async function again(): Promise<void> {
  if (work.value === null) return;
  try {
    activity.showJob((await transfers.read(work.value, false)).jobId);
  } catch (thrown) {
    toasts.fail(t('jobs.form.failed'), thrown);
  }
}
</script>

<template>
  <div class="compare">
    <div class="bar">
      <JobCounts v-model:filter="filter" :job="job" words="sides" />
      <span class="fill" />
      <template v-if="ticked.size > 0">
        <Button size="small" :disabled="!writable(work?.a)" :title="whyNot(work?.a)" @click="applyTicked('a')">{{
          applyLabel('a')
        }}</Button>
        <Button size="small" :disabled="!writable(work?.b)" :title="whyNot(work?.b)" @click="applyTicked('b')">{{
          applyLabel('b')
        }}</Button>
        <IconButton size="small" :icon="X" :label="t('common.chooseNone')" @click="ticked = new Set()" />
      </template>
      <Button v-else size="small" variant="ghost" :icon="RefreshCw" @click="again">{{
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
        <RowList
          v-slot="{ item: row }"
          class="rows"
          role="tree"
          :count="rows.length"
          :row-px="22"
          :item-of="rowAt"
          :active="active"
          :label="t('jobs.compare.label')"
          :attributes="attributesOf"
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
            @click.stop="toggle(row)"
          >
            <component :is="row.open ? ChevronDown : ChevronRight" :size="13" aria-hidden="true" />
          </button>
          <span v-else class="twist" />
          <Checkbox
            hide-label
            :label="t('jobs.compare.select', { path: row.path || t('jobs.items.root') })"
            :disabled="hasTickAbove(ticked, row.path)"
            :model-value="isTicked(ticked, row.path)"
            @click.stop
            @update:model-value="(on) => tick(row.path, on)"
          />
          <span class="name mono truncate" :class="row.item?.action" :title="visible(row.path) || undefined">{{
            visible(row.name)
          }}</span>
          <span class="what truncate" :class="{ numeric: row.item === null }">{{ whatOf(row) }}</span>
        </RowList>
      </div>
      <div class="sides">
        <div v-if="chosenItem" class="one">
          <span class="mono truncate selectable path">{{ visible(chosenItem.path) || t('jobs.items.root') }}</span>
          <Button
            v-if="ticked.size === 0"
            size="small"
            :icon="ArrowLeft"
            :disabled="!writable(work?.a)"
            :title="whyNot(work?.a)"
            @click="applyOne('a')"
            >{{ t('jobs.compare.oneToA') }}</Button
          >
          <Button
            v-if="ticked.size === 0"
            size="small"
            :icon="ArrowRight"
            :disabled="!writable(work?.b)"
            :title="whyNot(work?.b)"
            @click="applyOne('b')"
            >{{ t('jobs.compare.oneToB') }}</Button
          >
        </div>
        <JobDifference class="both" :job-id="job.jobId" :path="chosen" :label-a="labels.a" :label-b="labels.b" />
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
