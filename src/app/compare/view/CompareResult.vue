<script setup lang="ts">
/** The result of a comparison: filters, the table of differences, the copy buttons and the selected diffs. */
import { CircleCheck, CircleHelp, Copy } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { countUncompared } from '#core/model/job-warnings.ts';
import { ONLY_ON_SIDE_ACTIONS, planDifferenceCopy } from './difference-selection.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useReviewsStore } from '../../jobs/view/stores/reviews.ts';
import { buildJobToResolveDifferences } from './stores/difference-job.ts';
import type { TransferJob, TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import SegmentedSwitch from '../../shared/view/components/base/SegmentedSwitch.vue';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import { resolveSidePath, type CompareJobSpec, type ComparisonSide } from './compare-sides.ts';
import DifferenceCard from './DifferenceCard.vue';
import DifferenceTable from './DifferenceTable.vue';
import { DIFFERENCE_FILTERS, type DifferenceFilter, type useDifferences } from './use-differences.ts';

const MAX_CARDS = 50;
const EXPANDED_CARDS = 3;
const MIN_ROWS_FOR_PATH_FILTER = 8;
/** Reading one znode from a file scans the whole file, so the table shows no values for larger files. */
const MAX_FILE_NODES_FOR_VALUES = 2_000;

const { job, spec, sides, differences } = defineProps<{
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
const { loaded, failure, filter, pathFilter, rows, checkedPaths, checkedRows, setChecked } = differences;
const active = ref<number>(0);
watch(rows, () => (active.value = Math.max(0, Math.min(active.value, rows.value.length - 1))));

/** The job whose rows are shown. During a refresh, that is still the previous one. */
const listedJob = computed<TransferJob>((previous) =>
  previous?.jobId !== job.jobId && previous !== undefined && previous.jobId === loaded.value?.jobId ? previous : job,
);
const uncompared = computed(() => countUncompared(listedJob.value.warnings));
/** The descendants of a skipped znode are counted, but have no rows. */
const listed = computed(() => ({
  ...listedJob.value.counts,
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
const cards = computed(() =>
  checkedRows.value.length > 0
    ? checkedRows.value.slice(0, MAX_CARDS)
    : rows.value.slice(active.value, active.value + 1),
);
const hasNoDifference = computed(
  () => job.state === 'done' && listedJob.value === job && filter.value === 'all' && getCount('all') === 0,
);
const isCut = computed(() => loaded.value?.jobId === job.jobId && loaded.value.items.length < getCount(filter.value));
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

function previewCopy({ key }: ComparisonSide): void {
  const only = planDifferenceCopy(loaded.value?.items ?? [], checkedRows.value, key);
  const work = buildJobToResolveDifferences(spec, key, only);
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
  <div class="filters hstack wrap">
    <SegmentedSwitch v-model="filter" class="chips" :label="t('compare.filter')" :options="filters" />
    <FilterField
      v-if="pathFilter || (loaded?.items.length ?? 0) >= MIN_ROWS_FOR_PATH_FILTER"
      v-model="pathFilter"
      class="path-filter"
      :label="t('compare.pathFilter')"
    />
  </div>
  <ErrorNote v-if="failure" :failure="failure" :title="t('jobs.items.loadFailed')" />
  <LoadingIndicator v-else-if="!loaded" class="placeholder" />
  <EmptyState
    v-else-if="hasNoDifference && uncompared > 0"
    class="placeholder"
    :icon="CircleHelp"
    :title="t('compare.inconclusive')"
  />
  <EmptyState
    v-else-if="hasNoDifference"
    class="placeholder"
    :icon="CircleCheck"
    :title="t(job.counters ? 'compare.identicalExceptCounters' : 'compare.identical')"
  />
  <EmptyState
    v-else-if="rows.length === 0 && job.state === 'done'"
    compact
    class="placeholder"
    :title="t('common.noMatch')"
    :text="isCut ? t('compare.truncated', { n: number(loaded.items.length) }) : undefined"
  />
  <template v-else-if="rows.length > 0">
    <p v-if="isCut" class="muted note">
      {{ t('compare.truncated', { n: number(loaded.items.length) }) }}
    </p>
    <DifferenceTable
      v-model:active="active"
      class="full-width"
      :job-id="loaded.jobId"
      :rows="rows"
      :sides="sides"
      :checked="checkedPaths"
      :reads-values="readsValues"
      @check="setChecked"
      @open="openZnode"
    />
    <div class="selection hstack wrap full-width">
      <template v-if="checkedRows.length > 0">
        <strong role="status">{{ count('compare.selected', checkedRows.length) }}</strong>
        <button type="button" class="link" @click="checkedPaths = new Set()">{{ t('compare.clearSelection') }}</button>
      </template>
      <span v-else class="muted">{{ t('compare.selectHint') }}</span>
      <div class="hstack wrap push-end">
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
    <section class="cards" :aria-label="t('compare.selectedDifferences')">
      <h3>
        {{ t(checkedRows.length > 0 ? 'compare.selectedDifferences' : 'compare.difference') }}
        <span v-if="checkedRows.length > 0" class="muted numeric">{{ number(checkedRows.length) }}</span>
      </h3>
      <DifferenceCard
        v-for="(item, at) in cards"
        :key="item.path"
        :job-id="loaded.jobId"
        :item="item"
        :sides="sides"
        :starts-expanded="at < EXPANDED_CARDS"
        @open="openZnode(item, $event)"
      />
      <p v-if="checkedRows.length > MAX_CARDS" class="muted note">
        {{ count('activity.more', checkedRows.length - MAX_CARDS) }}
      </p>
    </section>
  </template>
</template>

<style scoped>
.filters {
  margin-bottom: var(--s-2);
}

.filters > .chips {
  flex-wrap: wrap;
  max-width: 100%;
  height: auto;
}

.filters > .path-filter {
  width: 160px;
}

.filters ~ .full-width {
  max-width: calc(var(--content-max) + 2 * var(--s-6));
  margin-inline: calc(-1 * var(--s-6));
}

.filters ~ .placeholder {
  height: 200px;
}

.selection {
  padding: var(--s-2) var(--s-6);
  border-bottom: 1px solid var(--line);
  background: var(--bg-sunken);
}

strong,
h3 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

h3 {
  display: flex;
  gap: var(--s-2);
}

.cards {
  margin-top: var(--s-3);
}

.muted {
  color: var(--text-muted);
  font-weight: normal;
}

.note {
  margin: var(--s-2) 0;
}
</style>
