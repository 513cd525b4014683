<script setup lang="ts">
/** The result of a comparison: its filters and differences, and the footer that copies the checked ones. */
import { CircleCheck, CircleHelp, PanelLeft, PanelRight } from '@lucide/vue';
import { useElementSize } from '@vueuse/core';
import { computed, useTemplateRef } from 'vue';
import { countUncompared } from '#core/model/job-warnings.ts';
import { getOtherSide, ONLY_ON_SIDE_ACTIONS } from './difference-selection.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import JobItemDiff from '../../jobs/view/JobItemDiff.vue';
import { useJobsStore, type TransferJob, type TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import SegmentedSwitch from '../../shared/view/components/base/SegmentedSwitch.vue';
import Select from '../../shared/view/components/base/Select.vue';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { describeComparedDiff, describeCopyDiff } from './compare-diff.ts';
import { isZnodeRow, type CompareRow } from './compare-rows.ts';
import { resolveSidePath, type CompareJobSpec, type ComparisonSide } from './compare-sides.ts';
import { describeRow, isMutedRow, type NoteColumn, type PastResult } from './difference-text.ts';
import DifferenceView from './DifferenceView.vue';
import ExpectedMenu from './ExpectedMenu.vue';
import FoldedAclsLine from './FoldedAclsLine.vue';
import NewAclNote from './review/NewAclNote.vue';
import { describeRowEffect, getReviewKind } from './review/review-text.ts';
import ReviewFooter from './review/ReviewFooter.vue';
import { useCompareCopy } from './use-compare-copy.ts';
import {
  DIFFERENCE_FILTERS,
  MAX_LOADED_DIFFERENCES,
  type DifferenceFilter,
  type useDifferences,
} from './use-differences.ts';

/** In a narrower view, the controls would wrap and take the height of the rows, so they are more compact. */
const MIN_WIDE_PX = 680;
const MIN_ROWS_FOR_PATH_FILTER = 8;

const {
  job,
  spec,
  sides,
  differences,
  isEdited,
  refresh,
  past = undefined,
} = defineProps<{
  job: TransferJob;
  spec: CompareJobSpec;
  /** The sides in display order. */
  sides: readonly [ComparisonSide, ComparisonSide];
  differences: ReturnType<typeof useDifferences>;
  /** Whether the fields above no longer describe this result, so that a copy could surprise the user. */
  isEdited: boolean;
  refresh: () => Promise<void>;
  /** Set if `a` is an earlier state of `b`. Its only direction is a restore, to which no marks apply. */
  past?: PastResult | undefined;
}>();
const { t, count } = useText();
const { number } = useFormat();
const app = useAppStore();
const connections = useConnectionsStore();
const jobs = useJobsStore();
const workbench = useWorkbenchStore();
const { loaded, failure, filter, isCut, counts, added, list, target } = differences;
const { rows, pathFilter, showsExpected } = list;
const { planning, applying, answer, newAcls } = useCompareCopy({
  differences,
  spec: () => spec,
  isCurrent: () => !isEdited && loaded.value?.jobId === job.jobId,
});
const idleKind = past === undefined ? 'copy' : 'putBack';
const checkedRows = computed(() => [...list.selected.value.values()].flat());

const { width } = useElementSize(useTemplateRef<HTMLElement>('filterBar'));
const isNarrow = computed(() => width.value > 0 && width.value < MIN_WIDE_PX);

/** The job whose rows are shown. During a refresh, that is still the previous one. */
const listedJob = computed<TransferJob>((previous) =>
  previous?.jobId !== job.jobId && previous !== undefined && previous.jobId === loaded.value?.jobId ? previous : job,
);
const uncompared = computed(() => countUncompared(listedJob.value.warnings));
/** The descendants of a skipped znode are counted, but have no rows. */
const listed = computed(() => ({
  ...listedJob.value.counts,
  create: listedJob.value.counts.create + added.value.create - counts.value.expectedZnodes.create,
  remove: listedJob.value.counts.remove + added.value.remove - counts.value.expectedZnodes.remove,
  change: listedJob.value.counts.change + added.value.change + counts.value.extra,
  same: uncompared.value,
  leave: listedJob.value.counts.leave + added.value.leave - (listedJob.value.leftOut['below'] ?? 0),
}));
const getCount = (value: DifferenceFilter): number =>
  DIFFERENCE_FILTERS[value].reduce((sum, action) => sum + listed.value[action], 0);
const filters = computed(() => {
  const option = (value: DifferenceFilter, label: string) => ({
    value,
    label: t('compare.withCount', { label, n: number(getCount(value)) }),
  });
  return [
    option('all', t('activity.categories.all')),
    option('change', t('compare.different')),
    ...sides.map(({ key, name, onlyLabel }) =>
      option(ONLY_ON_SIDE_ACTIONS[key], onlyLabel ?? t('compare.onlyIn', { name })),
    ),
    ...(getCount('skipped') > 0 || filter.value === 'skipped' ? [option('skipped', t('compare.skipped'))] : []),
  ];
});
const hasNoDifference = computed(
  () =>
    job.state === 'done' &&
    listedJob.value === job &&
    filter.value === 'all' &&
    getCount('all') + counts.value.acls === 0 &&
    rows.value.length === 0,
);
const allClearTitle = computed(() => {
  if (past !== undefined) return past.allClear;
  if (counts.value.expected > 0) return t('compare.expected.none');
  return t(
    job.counters?.possiblyUsed || job.counters?.unknown ? 'compare.identicalExceptCounters' : 'compare.identical',
  );
});
const emptyTitle = computed(() => {
  const isFiltered = filter.value !== 'all' || pathFilter.value.trim() !== '';
  if (!isFiltered && !isCut.value && counts.value.acls > 0) return t('compare.acls.only');
  return t('common.noMatch');
});
const cutText = computed(() =>
  isCut.value ? t('compare.truncated', { n: number(MAX_LOADED_DIFFERENCES) }) : undefined,
);
const listedJobId = computed(() => loaded.value?.jobId ?? '');
const readValues = computed(() => {
  const jobId = listedJobId.value;
  return ({ path }: CompareRow) => jobs.difference(jobId, path);
});

const isOpen = ({ source }: ComparisonSide): boolean =>
  source.kind === 'file' || connections.byId.has(source.connectionId);

/** A read-only connection is a target too, because the button offers to allow writes. A file is none. */
const directions = computed(() =>
  sides
    .filter(({ source }) => source.kind === 'live' && sides.every(isOpen))
    .map(({ key, name }) => ({ value: key as string, label: t('compare.copyTo', { name }) })),
);
const targetSide = computed(() => sides.find(({ key }) => key === target.value));
const direction = computed({
  get: () => target.value ?? '',
  set: (key) => applying.busy.value || differences.chooseTarget(key === 'a' ? 'a' : 'b'),
});
const hint = computed(() => {
  if (!sides.every(isOpen)) return t('compare.connectionClosed');
  if (directions.value.length === 0) return t('compare.fileIsReadOnly');
  if (target.value === null) return t('compare.directionHint');
  if (past !== undefined && checkedRows.value.length === 0) return past.hint;
  return t(checkedRows.value.length === 0 ? 'compare.selectHint' : 'compare.nothingToWrite');
});

const findPlanned = ({ path }: CompareRow) =>
  list.selected.value.has(path) ? planning.byPath.value.get(path) : undefined;

/** Once a row is planned, it says what the copy does to it. */
function describe(row: CompareRow): { text: string; tone: string } {
  const isPlanned = isZnodeRow(row) && list.selected.value.has(row.path);
  const planned = planning.byPath.value.get(row.path);
  if (target.value !== null && !isZnodeRow(row) && list.marked.value.has(row.id))
    return describeRowEffect(row, { list, source: getOtherSide(target.value), planned: row.item, hasChanged: false });
  if (target.value !== null && isPlanned && planned !== undefined)
    return describeRowEffect(row, { list, source: getOtherSide(target.value), planned, hasChanged: false });
  if (list.marked.value.has(row.id) && !isPlanned)
    return { text: t('jobReview.effects.keepMarked'), tone: 'text-warning' };
  const text = describeRow(row, sides, app.settings.hideSecrets);
  return { text: past?.describe(row, text) ?? text, tone: isMutedRow(row) ? 'muted' : '' };
}
const notes = computed((): NoteColumn[] => [
  {
    key: 'difference',
    label: t('compare.difference'),
    text: (row) => describe(row).text,
    getClass: (row) => describe(row).tone,
  },
  ...(past?.notes ?? []),
]);

/** The only direction of past changes is not the user's choice, so their diff stays in the order of time. */
function getDiffProps(row: CompareRow) {
  const to = past === undefined ? target.value : null;
  if (to === null) return describeComparedDiff(row, sides);
  return describeCopyDiff(row, sides, { to, leaves: list.selected.value.get(row.path), planned: findPlanned(row) });
}

const listLiveSides = ({ action }: TransferZnodeResult) =>
  sides.filter(({ key, source }) => source.kind === 'live' && action !== ONLY_ON_SIDE_ACTIONS[getOtherSide(key)]);

/** Opens the znode in the other editor group, so that the comparison stays visible. */
function openZnode(item: TransferZnodeResult, side = listLiveSides(item)[0]): void {
  if (side?.source.kind !== 'live' || !isOpen(side)) return;
  if (workbench.shownId === null) workbench.show(side.source.connectionId);
  workbench.openBeside(side.source.connectionId, resolveSidePath(side, item.path));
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
    <slot name="filters" />
  </div>
  <ErrorNote v-if="failure" :failure="failure" :title="t('jobs.items.loadFailed')" />
  <LoadingIndicator v-else-if="!loaded" class="placeholder" />
  <EmptyState
    v-else-if="hasNoDifference && uncompared + counts.uncompared > 0"
    class="placeholder"
    :icon="CircleHelp"
    :title="t(counts.expected > 0 ? 'compare.expected.inconclusive' : 'compare.inconclusive')"
    :text="past?.uncompared"
  />
  <EmptyState
    v-else-if="hasNoDifference"
    class="placeholder"
    :icon="past?.uncompared ? CircleHelp : CircleCheck"
    :title="allClearTitle"
    :text="past?.uncompared"
  />
  <template v-else>
    <p v-if="cutText" class="muted note">{{ cutText }}</p>
    <NoticeBar v-if="past?.warning" class="note" severity="warning" :text="past.warning" />
    <FoldedAclsLine :list="list" />
    <DifferenceView
      class="fills"
      table-id="compare"
      :list="list"
      :sides="sides"
      :notes="notes"
      :read-values="readValues"
      :is-locked="applying.busy.value"
      @checked="applying.failure.value = null"
      @open="openZnode($event.item)"
    >
      <template #diff="{ row }">
        <NewAclNote v-if="!past" v-model="newAcls" :planned="findPlanned(row)" :disabled="applying.busy.value" />
        <slot name="row-note" :row="row" />
        <JobItemDiff v-if="past?.hasDiff(row) ?? true" :job-id="loaded.jobId" v-bind="getDiffProps(row)">
          <IconButton
            v-for="side in listLiveSides(row.item)"
            :key="side.key"
            size="small"
            :icon="side.key === sides[0].key ? PanelLeft : PanelRight"
            :label="t('compare.openBeside', { name: side.name })"
            @click="openZnode(row.item, side)"
          />
        </JobItemDiff>
      </template>
      <template #empty>
        <EmptyState v-if="job.state === 'done'" compact :title="emptyTitle" />
      </template>
      <template #footer>
        <ReviewFooter
          :kind="planning.plan.value ? getReviewKind(planning.plan.value.work) : idleKind"
          :preview="planning.plan.value"
          :root="resolveSidePath(targetSide ?? sides[0], '')"
          :list="list"
          :planning="planning"
          :applying="applying"
          @change="answer"
          @refresh="refresh"
        >
          <template #start>
            <SegmentedSwitch
              v-if="directions.length > 0 && !past"
              v-model="direction"
              :label="t('compare.direction')"
              :options="directions"
            />
          </template>
          <template #hint>{{ hint }}</template>
          <template #buttons>
            <ExpectedMenu v-if="!past" :rows="checkedRows" :expected="differences.expected" @changed="list.clear" />
          </template>
        </ReviewFooter>
      </template>
    </DifferenceView>
  </template>
</template>

<style scoped>
.filters {
  margin-bottom: 6px;
}

.filters > .kinds {
  max-width: 100%;
}

.filters > .path-filter {
  width: 180px;
}

.filters ~ .placeholder {
  height: 200px;
}

.note {
  margin-bottom: var(--s-2);
}
</style>
