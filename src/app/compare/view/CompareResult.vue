<script setup lang="ts">
/** The result of a comparison: filters, the table of differences, the copy buttons and the diff. */
import { CircleCheck, CircleHelp, Copy } from '@lucide/vue';
import { useElementSize } from '@vueuse/core';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { countUncompared } from '#core/model/job-warnings.ts';
import { ONLY_ON_SIDE_ACTIONS, type ZnodeSelectedForWrite } from './difference-selection.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useReviewsStore } from '../../jobs/view/stores/reviews.ts';
import { buildJobToResolveDifferences } from './stores/difference-job.ts';
import type { TransferJob, TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import SegmentedSwitch from '../../shared/view/components/base/SegmentedSwitch.vue';
import Select from '../../shared/view/components/base/Select.vue';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import { resolveSidePath, type CompareJobSpec, type ComparisonSide } from './compare-sides.ts';
import DifferencePane from './DifferencePane.vue';
import DifferenceTable from './DifferenceTable.vue';
import ExpectedMenu from './ExpectedMenu.vue';
import ListWithDiff from '#app/shared/view/components/patterns/ListWithDiff.vue';
import { getVirtualTablePx } from '#app/shared/view/components/patterns/table-rows.ts';
import { planRowCopy } from './row-selection.ts';
import { DIFFERENCE_FILTERS, type DifferenceFilter, type useDifferences } from './use-differences.ts';

const SELECTION_BAR_PX = 45;
/** In a narrower view, the controls would wrap and take the height of the rows, so they are more compact. */
const MIN_WIDE_PX = 680;
const MIN_ROWS_FOR_PATH_FILTER = 8;
/** Reading one znode from a file scans the whole file, so the table shows no values for larger files. */
const MAX_FILE_NODES_FOR_VALUES = 2_000;

const { job, spec, sides, differences, isEdited } = defineProps<{
  job: TransferJob;
  spec: CompareJobSpec;
  /** The sides in display order. */
  sides: readonly [ComparisonSide, ComparisonSide];
  differences: ReturnType<typeof useDifferences>;
  /** Whether the fields above no longer describe this result, so that a copy could surprise the user. */
  isEdited: boolean;
}>();
const { t, count } = useText();
const { number } = useFormat();
const connections = useConnectionsStore();
const reviews = useReviewsStore();
const workbench = useWorkbenchStore();
const { loaded, failure, filter, pathFilter, showsExpected, counts, rows, checkedIds, checkedRows } = differences;
const active = ref<number>(0);
watch(rows, () => (active.value = Math.max(0, Math.min(active.value, rows.value.length - 1))));

const { width } = useElementSize(useTemplateRef<HTMLElement>('filterBar'));
const isNarrow = computed(() => width.value > 0 && width.value < MIN_WIDE_PX);
const showsSelectionBar = computed(() => !isNarrow.value || checkedRows.value.length > 0);

/** The job whose rows are shown. During a refresh, that is still the previous one. */
const listedJob = computed<TransferJob>((previous) =>
  previous?.jobId !== job.jobId && previous !== undefined && previous.jobId === loaded.value?.jobId ? previous : job,
);
const uncompared = computed(() => countUncompared(listedJob.value.warnings));
/** The descendants of a skipped znode are counted, but have no rows. */
const listed = computed(() => ({
  ...listedJob.value.counts,
  change: listedJob.value.counts.change + counts.value.extra,
  same: uncompared.value,
  leave: listedJob.value.counts.leave - (listedJob.value.leftOut['below'] ?? 0),
}));
const getCount = (value: DifferenceFilter): number =>
  DIFFERENCE_FILTERS[value].reduce((sum, action) => sum + listed.value[action], 0);
const filters = computed(() => {
  const option = (value: DifferenceFilter, label: string) => ({ value, label: `${label} ${number(getCount(value))}` });
  return [
    option('all', t('activity.categories.all')),
    option('change', t('compare.different')),
    ...sides.map(({ key, name }) => option(ONLY_ON_SIDE_ACTIONS[key], t('compare.onlyIn', { name }))),
    ...(getCount('skipped') > 0 || filter.value === 'skipped' ? [option('skipped', t('compare.skipped'))] : []),
  ];
});
const activeRow = computed(() => rows.value[active.value]);
const hasNoDifference = computed(
  () =>
    job.state === 'done' &&
    listedJob.value === job &&
    filter.value === 'all' &&
    getCount('all') === 0 &&
    rows.value.length === 0,
);
const allClearTitle = computed(() => {
  if (counts.value.expected > 0) return t('compare.expected.none');
  return t(
    job.counters?.possiblyUsed || job.counters?.unknown ? 'compare.identicalExceptCounters' : 'compare.identical',
  );
});
const isCut = computed(() => {
  const extraRows = filter.value === 'all' || filter.value === 'change' ? counts.value.extra : 0;
  return loaded.value?.jobId === job.jobId && loaded.value.items.length < getCount(filter.value) - extraRows;
});
const readsValues = computed(
  () => job.nodes <= MAX_FILE_NODES_FOR_VALUES || sides.every(({ source }) => source.kind === 'live'),
);

const isOpen = ({ source }: ComparisonSide): boolean =>
  source.kind === 'file' || connections.byId.has(source.connectionId);

/** A read-only target is not an obstacle here, because the preview offers to unlock it. */
function getCopyObstacle({ source }: ComparisonSide): string | undefined {
  if (source.kind === 'file') return t('compare.fileIsReadOnly');
  return sides.every(isOpen) ? undefined : t('compare.connectionClosed');
}

/** A znode with rows below it is otherwise copied by its parts. */
const wholeCopyTargets = computed(() => {
  const hasParts = activeRow.value?.kind !== 'znode' || activeRow.value.parts.length > 0;
  return sides.filter((side) => hasParts && !isEdited && getCopyObstacle(side) === undefined);
});

function previewCopy({ key }: ComparisonSide, only?: ZnodeSelectedForWrite[]): void {
  const selected = only ?? planRowCopy(loaded.value?.items ?? [], checkedRows.value, key);
  const work = buildJobToResolveDifferences(spec, key, selected);
  if (work !== null) reviews.open({ work });
}

/** Opens the znode in the other editor group, so that the comparison stays visible. */
function openZnode({ path, action }: TransferZnodeResult, requested?: ComparisonSide): void {
  const live = sides.filter(({ source }) => source.kind === 'live');
  const side = requested ?? live.find(({ key }) => ONLY_ON_SIDE_ACTIONS[key] === action) ?? live[0];
  if (side?.source.kind !== 'live' || !isOpen(side)) return;
  if (workbench.shownId === null) workbench.show(side.source.connectionId);
  workbench.openBeside(side.source.connectionId, resolveSidePath(side, path));
}
</script>

<template>
  <div ref="filterBar" class="filters hstack wrap">
    <Select v-if="isNarrow" v-model="filter" class="kinds" hide-label :label="t('compare.filter')" :options="filters" />
    <SegmentedSwitch v-else v-model="filter" :label="t('compare.filter')" :options="filters" />
    <FilterField
      v-if="pathFilter || rows.length >= MIN_ROWS_FOR_PATH_FILTER"
      v-model="pathFilter"
      class="path-filter"
      :label="t('compare.pathFilter')"
    />
    <Checkbox
      v-if="counts.expected > 0"
      v-model="showsExpected"
      :label="count('compare.expected.show', counts.expected)"
    />
  </div>
  <ErrorNote v-if="failure" :failure="failure" :title="t('jobs.items.loadFailed')" />
  <LoadingIndicator v-else-if="!loaded" class="placeholder" />
  <EmptyState
    v-else-if="hasNoDifference && uncompared + counts.uncompared > 0"
    class="placeholder"
    :icon="CircleHelp"
    :title="t(counts.expected > 0 ? 'compare.expected.inconclusive' : 'compare.inconclusive')"
  />
  <EmptyState v-else-if="hasNoDifference" class="placeholder" :icon="CircleCheck" :title="allClearTitle" />
  <EmptyState
    v-else-if="rows.length === 0 && job.state === 'done'"
    compact
    class="placeholder"
    :title="t('common.noMatch')"
    :text="isCut ? t('compare.truncated', { n: number(loaded.items.length) }) : undefined"
  />
  <template v-else-if="activeRow">
    <p v-if="isCut" class="muted note">
      {{ t('compare.truncated', { n: number(loaded.items.length) }) }}
    </p>
    <ListWithDiff
      class="fills differences"
      :class="{ 'has-bar': showsSelectionBar }"
      :list-px="getVirtualTablePx(rows.length) + (showsSelectionBar ? SELECTION_BAR_PX : 0)"
      :diff-share="showsSelectionBar ? 40 : 48"
    >
      <template #list>
        <div class="list-pane">
          <DifferenceTable
            v-model:active="active"
            :job-id="loaded.jobId"
            :rows="rows"
            :sides="sides"
            :checked="checkedIds"
            :reads-values="readsValues"
            @check="differences.setChecked"
            @open="openZnode($event.item)"
          />
          <div v-if="showsSelectionBar" class="selection hstack wrap">
            <template v-if="checkedRows.length > 0">
              <strong role="status">{{ count('compare.selected', checkedRows.length) }}</strong>
              <button type="button" class="link" @click="checkedIds = new Set()">
                {{ t('compare.clearSelection') }}
              </button>
            </template>
            <span v-else class="muted">{{ t('compare.selectHint') }}</span>
            <div class="hstack wrap push-end">
              <ExpectedMenu :rows="checkedRows" :expected="differences.expected" @changed="checkedIds = new Set()" />
              <Button
                v-for="side in sides"
                :key="side.key"
                :icon="Copy"
                :disabled="isEdited || checkedRows.length === 0 || getCopyObstacle(side) !== undefined"
                :title="getCopyObstacle(side)"
                @click="previewCopy(side)"
                >{{ t('compare.copyTo', { name: side.name }) }}</Button
              >
            </div>
          </div>
        </div>
      </template>
      <template #diff>
        <DifferencePane
          :job-id="loaded.jobId"
          :item="activeRow.item"
          :sides="sides"
          :copy-targets="wholeCopyTargets"
          @open="openZnode(activeRow.item, $event)"
          @copy="previewCopy($event, [{ path: activeRow.path, below: false }])"
        />
      </template>
    </ListWithDiff>
  </template>
</template>

<style scoped>
.filters {
  margin-bottom: var(--s-2);
}

.filters > .kinds {
  max-width: 100%;
}

.filters > .path-filter {
  width: 180px;
}

.list-pane {
  display: grid;
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  height: 100%;
}

.filters ~ .placeholder {
  height: 200px;
}

.selection {
  padding: 6px var(--s-6);
  border-top: 1px solid var(--line);
  background: var(--bg-sunken);
}

strong {
  font-weight: var(--weight-strong);
}

.muted {
  color: var(--text-muted);
  font-weight: normal;
}

.note {
  margin: var(--s-2) 0;
}

.differences {
  min-height: 240px;
  margin-inline: calc(-1 * var(--s-6));
}

.differences.has-bar {
  min-height: 340px;
}
</style>
