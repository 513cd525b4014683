<script setup lang="ts">
/**
 * The size analysis view. A small tree is scanned completely, and a large tree is sampled first. On a production
 * connection, no scan starts until the user requests it.
 */
import { computed, ref, watch } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { isWithin, nodeName, pathLineage } from '../../../../core/model/zpath.ts';
import { useFormat } from '../../../../app/view/i18n/use-format.ts';
import { useText } from '../../../../app/view/i18n/use-text.ts';
import { useSearchStore } from '../store.ts';
import { useTreeStore } from '../../../../app/view/stores/tree.ts';
import { GENTLE_RATE } from '../walk.ts';
import Button from '../../../../app/view/components/base/Button.vue';
import EmptyState from '../../../../app/view/components/base/EmptyState.vue';
import ErrorNote from '../../../../app/view/components/base/ErrorNote.vue';
import Switch from '../../../../app/view/components/base/Switch.vue';
import { useNodeAccess } from '../../../../app/view/components/node/use-node-access.ts';
import QuotaTable from '../../../quotas/view/QuotaTable.vue';
import UnreadableNodes from '../UnreadableNodes.vue';
import { walkText } from '../walk-text.ts';
import WalkTools from '../WalkTools.vue';
import FindingRow from '../../../../app/view/components/patterns/FindingRow.vue';
import ViewPage from '../../../../app/view/components/patterns/ViewPage.vue';
import { childrenIn, nearLimit, partsOf, type Measure, type NearLimit } from './space-rows.ts';
import SpaceTables from './SpaceTables.vue';
import TreeMap from './TreeMap.vue';

/** Up to this size, a full scan costs about the same as sampling. */
const COUNTED_UP_TO = 20_000;
const FINDINGS_MAX = 4;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { bytes, span } = useFormat();
const store = useSearchStore();
const tree = useTreeStore();
const access = useNodeAccess(
  () => connectionId,
  () => '/',
);
const { space } = store.of(connectionId);
const { walk } = space;
const by = ref<Measure>('bytes');
const selected = ref<string | null>(null);
/** The number of znodes in the subtree according to the server, or null if it is unknown. */
const cost = ref<number | null>(null);

const children = computed(() => (space.report === null ? [] : childrenIn(space.report, space.path, by.value)));
/** The size of the current subtree. It is undefined if the report has no details about that subtree's contents. */
const whole = computed(() => {
  if (space.report?.total.path === space.path) return space.report.total;
  return space.report?.subtrees.find(
    ({ path, nodes }) => path === space.path && (nodes === 1 || children.value.length > 0),
  );
});
const report = computed(() => (whole.value === undefined ? null : space.report));
const parts = computed(() => (report.value && whole.value ? partsOf(report.value, whole.value, by.value) : []));
const near = computed(() =>
  report.value === null
    ? []
    : nearLimit(report.value, access.value.juteMaxBuffer).filter(({ path }) => isWithin(path, space.path)),
);
const isLarge = computed(() => access.value.can.servers && (cost.value ?? Infinity) > COUNTED_UP_TO);
const title = computed(() => {
  if (whole.value === undefined) return t(walk.isUnderWay ? 'search.space.measuring' : 'search.space.question');
  return count(report.value?.estimated === true ? 'search.space.about' : 'search.space.total', whole.value.nodes, {
    size: bytes(whole.value.bytes),
  });
});
const countAll = computed(() => {
  const nodes = whole.value?.nodes ?? cost.value;
  return nodes === null || walk.state.pace === 'quick'
    ? t('search.space.countAll')
    : t('search.space.countAllIn', { time: span((nodes * 1_000) / GENTLE_RATE) });
});

const measure = (sample: boolean): void => void store.measure(connectionId, sample);
const open = (path: string): void => void tree.goTo(connectionId, path);
const finding = ({ what, path, bytes: size, children }: NearLimit): string =>
  count(`search.space.near.${what}`, children, {
    path,
    size: bytes(size),
    percent: Math.round((100 * size) / access.value.juteMaxBuffer),
  });

watch(
  [() => space.path, report, () => access.value.connected],
  async ([path]) => {
    if (report.value !== null || walk.isUnderWay || !access.value.connected) return;
    cost.value = await walk.costOf(path).catch(() => null);
    if (path === space.path && !access.value.production) measure(isLarge.value);
  },
  { immediate: true },
);
</script>

<template>
  <ViewPage :label="t('search.view.space.name')" :title="title" :waiting="!whole && walk.isUnderWay">
    <template #tools>
      <WalkTools v-if="walk.isUnderWay || report?.estimated !== false" :walk="walk" />
      <Switch
        v-if="report"
        v-model="by"
        :label="t('search.space.by')"
        :options="(['bytes', 'nodes'] as const).map((value) => ({ value, label: t(`search.space.${value}`) }))"
      />
    </template>
    <template #about>
      <span v-if="space.path !== '/'">
        <template v-for="path in pathLineage(space.path).slice(0, -1)" :key="path">
          <button type="button" class="link" @click="space.path = path">
            {{ path === '/' ? t('search.space.wholeTree') : visible(nodeName(path)) }}</button>{{ ' / ' }}
        </template>
        {{ visible(nodeName(space.path)) }}
      </span>
      <span v-if="report?.estimated">{{ count('search.space.estimated', report.counts.nodes) }}</span>
      <span v-if="walk.state.phase === 'done' ? report?.estimated === false : walk.state.phase !== 'idle'">{{
        walkText(walk.state)
      }}</span>
      <button v-if="report && !walk.isUnderWay" type="button" class="link" @click="measure(false)">
        {{ report.estimated ? countAll : t('search.space.again') }}
      </button>
    </template>
    <div class="parts">
      <ErrorNote
        v-if="walk.state.phase === 'failed' && walk.state.failure"
        :failure="walk.state.failure"
        :title="t('search.space.failed')"
      />
      <template v-if="report && whole">
        <TreeMap
          v-if="whole[by] > 0 && parts.length > 0"
          v-model:selected="selected"
          :whole="whole"
          :parts="parts"
          :by="by"
          :near="near"
          @enter="space.path = $event"
        />
        <ul v-if="near.length > 0" :aria-label="t('search.space.nearLimit')">
          <FindingRow
            v-for="each in near.slice(0, FINDINGS_MAX)"
            :key="each.what + each.path"
            :tone="each.tone"
            :title="finding(each)"
            :text="t(`search.space.near.${each.what}Text`)"
            :repair="t('common.openNode')"
            @repair="open(each.path)"
          />
        </ul>
        <UnreadableNodes :connection-id="connectionId" :counts="report.counts" />
        <SpaceTables
          v-model:selected="selected"
          :report="report"
          :whole="whole"
          :parts="parts"
          :by="by"
          :limit="access.juteMaxBuffer"
          @enter="space.path = $event"
          @open="open"
        />
      </template>
      <EmptyState
        v-else-if="!walk.isUnderWay"
        compact
        drawing="whole"
        :title="cost === null ? t('search.space.notYet') : count('search.cost.nodes', cost, { path: space.path })"
        :text="t('search.space.costText')"
      >
        <Button v-if="isLarge" variant="primary" @click="measure(true)">{{ t('search.space.sample') }}</Button>
        <Button :variant="isLarge ? 'secondary' : 'primary'" @click="measure(false)">{{ countAll }}</Button>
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
