<script setup lang="ts">
/**
 * The size analysis view. A small tree is scanned completely, and a large tree is sampled first. On a production
 * connection, no scan starts until the user requests it.
 */
import { RefreshCw } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { isInSubtree, getZnodeName, listPathsFromRoot } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useSearchStore } from '../store.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import QuotaTable from '#features/quotas/view/QuotaTable.vue';
import SkippedNodeNotes from '../SkippedNodeNotes.vue';
import { formatScanProgress } from '../scan-progress-text.ts';
import ScanControls from '../ScanControls.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import {
  getChildSubtreesBySize,
  findNodesNearSizeLimit,
  findLargestSubtrees,
  type SubtreeSizeMetric,
  type NodeNearSizeLimit,
} from './space-rows.ts';
import SpaceUsageTables from './SpaceUsageTables.vue';
import SpaceUsageTreemap from './SpaceUsageTreemap.vue';

/**
 * A tree with up to this many znodes is always scanned completely. Estimating its size from a sample would need about
 * as many requests.
 */
const MAX_NODES_FOR_FULL_SCAN = 20_000;
const MAX_FINDINGS_SHOWN = 4;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { bytes, span } = useFormat();
const store = useSearchStore();
const tree = useTreeStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
const { space } = store.of(connectionId);
const { walk } = space;
const metric = ref<SubtreeSizeMetric>('bytes');
const selected = ref<string | null>(null);
/** The number of znodes in the subtree according to the server, or null if it is unknown. */
const nodeCount = ref<number | null>(null);

const children = computed(() =>
  space.report === null ? [] : getChildSubtreesBySize(space.report, space.path, metric.value),
);
/**
 * The size of the subtree that is being shown. It is undefined if the report does not say how that size is divided
 * among the subtree's children.
 */
const rootSubtree = computed(() => {
  if (space.report?.total.path === space.path) return space.report.total;
  return space.report?.subtrees.find(
    ({ path, nodes }) => path === space.path && (nodes === 1 || children.value.length > 0),
  );
});
const report = computed(() => (rootSubtree.value === undefined ? null : space.report));
const largestSubtrees = computed(() =>
  report.value && rootSubtree.value ? findLargestSubtrees(report.value, rootSubtree.value, metric.value) : [],
);
const nearLimitNodes = computed(() =>
  report.value === null
    ? []
    : findNodesNearSizeLimit(report.value, access.value.juteMaxBuffer).filter(({ path }) =>
        isInSubtree(path, space.path),
      ),
);
const isLarge = computed(
  () => access.value.capabilities.servers && (nodeCount.value ?? Infinity) > MAX_NODES_FOR_FULL_SCAN,
);
const title = computed(() => {
  if (rootSubtree.value === undefined) return t(walk.isActive ? 'search.space.measuring' : 'search.space.notYet');
  const estimate = rootSubtree.value.isLowerBound ? 'search.space.atLeast' : 'search.space.about';
  return count(report.value?.estimated === true ? estimate : 'search.space.total', rootSubtree.value.nodes, {
    size: bytes(rootSubtree.value.bytes),
  });
});
const fullScanLabel = computed(() => {
  const nodes = rootSubtree.value?.nodes ?? nodeCount.value;
  return nodes === null || walk.state.pace === 'quick'
    ? t('search.space.countAll')
    : t('search.space.countAllIn', { time: span(walk.estimateThrottledMs(nodes)) });
});

const measure = (sample: boolean): void => void store.measure(connectionId, sample);
const open = (path: string): void => void tree.goTo(connectionId, path);
const formatFinding = ({ what, path, bytes: size, children }: NodeNearSizeLimit): string =>
  count(`search.space.near.${what}`, children, {
    path,
    size: bytes(size),
    percent: Math.round((100 * size) / access.value.juteMaxBuffer),
  });

watch(
  [() => space.path, report, () => access.value.connected],
  async ([path]) => {
    if (report.value !== null || walk.isActive || !access.value.connected) return;
    nodeCount.value = await walk.countNodes(path).catch(() => null);
    // A scan that failed may have cost a server, so a reconnect does not repeat it.
    if (path === space.path && !access.value.production && walk.state.phase !== 'failed') measure(isLarge.value);
  },
  { immediate: true },
);
</script>

<template>
  <ViewPage :label="t('search.view.space.name')" :title="title" :waiting="!rootSubtree && walk.isActive">
    <template #tools>
      <ScanControls v-if="walk.isActive || report?.estimated !== false" :walk="walk" />
      <SegmentedSwitch
        v-if="report"
        v-model="metric"
        :label="t('search.space.by')"
        :options="(['bytes', 'nodes'] as const).map((value) => ({ value, label: t(`search.space.${value}`) }))"
      />
      <Button
        v-if="report && !walk.isActive"
        :icon="report.estimated ? undefined : RefreshCw"
        @click="measure(false)"
        >{{ report.estimated ? fullScanLabel : t('common.refresh') }}</Button
      >
    </template>
    <template #about>
      <span v-if="space.path !== '/'">
        <template v-for="path in listPathsFromRoot(space.path).slice(0, -1)" :key="path">
          <button type="button" class="link" @click="space.path = path">
            {{ path === '/' ? t('search.space.wholeTree') : formatZnodeLabel(getZnodeName(path)) }}</button>{{ ' / ' }}
        </template>
        {{ formatZnodeLabel(getZnodeName(space.path)) }}
      </span>
      <span v-if="report?.estimated">{{ count('search.space.estimated', report.counts.nodes) }}</span>
      <span v-if="walk.state.phase === 'done' ? report?.estimated === false : walk.state.phase !== 'idle'">{{
        formatScanProgress(walk.state)
      }}</span>
    </template>
    <div class="parts">
      <ErrorNote
        v-if="walk.state.phase === 'failed' && walk.state.failure"
        :failure="walk.state.failure"
        :title="t('search.space.failed')"
      />
      <template v-if="report && rootSubtree">
        <IncompleteNote :reasons="report.incomplete ?? []" />
        <SpaceUsageTreemap
          v-if="rootSubtree[metric] > 0 && largestSubtrees.length > 0"
          v-model:selected="selected"
          :whole="rootSubtree"
          :parts="largestSubtrees"
          :by="metric"
          :near="nearLimitNodes"
          @enter="space.path = $event"
        />
        <ul v-if="nearLimitNodes.length > 0" :aria-label="t('search.space.nearLimit')">
          <FindingRow
            v-for="each in nearLimitNodes.slice(0, MAX_FINDINGS_SHOWN)"
            :key="each.what + each.path"
            :severity="each.severity"
            :title="formatFinding(each)"
            :text="t(`search.space.near.${each.what}Text`)"
            :repair="t('common.openNode')"
            @repair="open(each.path)"
          />
        </ul>
        <p v-if="nearLimitNodes.length > MAX_FINDINGS_SHOWN">
          {{ count('common.andMore', nearLimitNodes.length - MAX_FINDINGS_SHOWN) }}
        </p>
        <SkippedNodeNotes :connection-id="connectionId" :counts="report.counts" />
        <SpaceUsageTables
          v-model:selected="selected"
          :report="report"
          :whole="rootSubtree"
          :parts="largestSubtrees"
          :by="metric"
          :limit="access.juteMaxBuffer"
          @enter="space.path = $event"
          @open="open"
        />
      </template>
      <EmptyState
        v-else-if="!walk.isActive"
        compact
        drawing="whole"
        :title="nodeCount === null ? undefined : count('search.cost.nodes', nodeCount, { path: space.path })"
        :text="t('search.space.costText')"
      >
        <Button v-if="isLarge" variant="primary" @click="measure(true)">{{ t('search.space.sample') }}</Button>
        <Button :variant="isLarge ? 'secondary' : 'primary'" @click="measure(false)">{{ fullScanLabel }}</Button>
      </EmptyState>
      <QuotaTable
        v-if="access.connected"
        :key="walk.state.endedAtMs"
        :connection-id="connectionId"
        :path="space.path"
        :selected="selected"
      />
    </div>
  </ViewPage>
</template>

<style scoped>
.parts {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-4);
}
</style>
