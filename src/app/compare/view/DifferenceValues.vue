<script setup lang="ts">
/** Shows both versions of a znode side by side. Long and binary values, and those in a custom format, use the diff editor. */
import { Columns2, Copy } from '@lucide/vue';
import { computed, defineAsyncComponent } from 'vue';
import { formatAcl } from '#core/model/acl.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeDetails, TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import DiffLines from '../../values/view/DiffLines.vue';
import DiffNotes from '../../values/view/DiffNotes.vue';
import { useValueDiff } from '../../values/view/use-value-diff.ts';
import { choosePathForMasks, isSecretOnAnySide, listValueOrigins, type ComparisonSide } from './compare-sides.ts';
import CompareSideName from './CompareSideName.vue';
import type { ZnodePair } from './difference-summary.ts';

const NodeDiff = defineAsyncComponent(() => import('../../jobs/view/NodeDiff.vue'));

const MAX_PLAIN_LINES = 16;
const MAX_PLAIN_LENGTH = 600;

const {
  pair,
  item,
  sides,
  copyTargets = [],
} = defineProps<{
  pair: ZnodePair;
  item: TransferZnodeResult;
  sides: readonly [ComparisonSide, ComparisonSide];
  /** The sides to which the whole znode can be copied from here. */
  copyTargets?: readonly ComparisonSide[];
}>();
const emit = defineEmits<{ open: [side: ComparisonSide]; copy: [side: ComparisonSide] }>();
const { t } = useText();
const { bytes, milliseconds } = useFormat();

const nodes = computed(() => ({ a: pair[sides[0].key], b: pair[sides[1].key] }));
const path = computed(() => choosePathForMasks(sides, item.path));
const diff = useValueDiff(
  () => path.value,
  () => ({ values: [nodes.value.a?.data ?? null, nodes.value.b?.data ?? null] }),
  () => isSecretOnAnySide(sides, item.path),
);
const formats = useCustomFormatsStore();
const origins = computed(() => listValueOrigins(sides, item.path));
const hasFormat = computed(() => origins.value.some((each) => each && formats.find(each.connectionId, each.path)));
const isPlain = computed(
  () =>
    !hasFormat.value &&
    diff.difference.value.mode !== 'hex' &&
    diff.difference.value.texts.every(
      (text) => text.length <= MAX_PLAIN_LENGTH && text.split('\n').length <= MAX_PLAIN_LINES,
    ),
);

function describeNode({ kind, ttlMs, stat, data }: TransferZnodeDetails): string {
  const mode = `${t(`jobs.nodeKinds.${kind}`)}${ttlMs === null ? '' : ` ${milliseconds(ttlMs)}`}`;
  return [
    ...(kind !== 'persistent' || item.differences.includes('kind') ? [mode] : []),
    ...(stat === null ? [] : [t('jobs.compare.version', { version: stat.version })]),
    ...(stat !== null && item.differences.includes('counter')
      ? [t('jobs.compare.counter', { counter: getSequenceCounter(stat) })]
      : []),
    data === null ? t('jobs.compare.noData') : bytes(data.length),
  ].join(' · ');
}

const columns = computed(() => {
  const showsAcl = item.action !== 'change' || item.differences.includes('acl');
  return sides.map((side) => {
    const node = pair[side.key];
    const acl = node === null || !showsAcl ? [] : (node.acl?.map(formatAcl) ?? [t('jobs.compare.unknown')]);
    return { side, node, acl: acl.map(escapeControlCharacters) };
  });
});
</script>

<template>
  <div class="columns">
    <div v-for="{ side, node } in columns" :key="side.key" class="column">
      <div class="about">
        <CompareSideName :side="side" />
        <span class="grow muted truncate">{{ node ? describeNode(node) : '' }}</span>
        <IconButton
          v-if="copyTargets.includes(side)"
          size="small"
          :icon="Copy"
          :label="t('compare.copyWhole', { name: side.name })"
          @click="emit('copy', side)"
        />
        <IconButton
          v-if="node && side.source.kind === 'live'"
          size="small"
          :icon="Columns2"
          :label="t('compare.openBeside', { name: side.name })"
          @click="emit('open', side)"
        />
      </div>
    </div>
  </div>
  <template v-if="isPlain">
    <DiffLines :diff="diff" :empty-notes="columns.map(({ node }) => (node ? null : t('jobs.compare.absent')))" />
    <DiffNotes :diff="diff" />
    <div v-if="columns.some(({ acl }) => acl.length > 0)" class="columns">
      <p v-for="{ side, acl } in columns" :key="side.key" class="column note selectable">
        {{ acl.length > 0 ? t('jobs.compare.acl') : '' }}
        <span v-for="entry in acl" :key="entry" class="mono acl">{{ entry }}</span>
      </p>
    </div>
  </template>
  <!-- The diff fills its parent. A height on the diff itself would lose against its own style, which loads later. -->
  <div v-else class="editor">
    <NodeDiff
      :path="path"
      :a="nodes.a"
      :b="nodes.b"
      :origins="origins"
      :label-a="sides[0].name"
      :label-b="sides[1].name"
    />
  </div>
</template>

<style scoped>
.columns {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  border-top: 1px solid var(--line);
  font-size: var(--text-sm);
}

.column + .column {
  border-inline-start: 1px solid var(--line);
}

.about {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  height: var(--row-list);
  padding: 0 var(--s-1) 0 var(--s-3);
  border-bottom: 1px solid var(--line);
  background: var(--bg-sunken);
}

.note {
  padding: var(--s-1) var(--s-3);
  overflow-wrap: anywhere;
  color: var(--text-muted);
}

.acl {
  margin-inline-start: var(--s-2);
}

.editor {
  flex: 1 0 0;
  min-height: 150px;
  padding: var(--s-2);
}
</style>
