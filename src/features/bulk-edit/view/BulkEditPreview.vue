<script setup lang="ts">
/** Lists the diffs of a bulk edit. Each znode has a checkbox to exclude it, and each skipped znode shows the reason. */
import { computed, ref } from 'vue';
import { listNeighbours } from '#app/shared/view/base/distinct-name-part.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import VirtualList from '#app/shared/view/components/base/VirtualList.vue';
import RowCheckbox from '#app/shared/view/components/patterns/RowCheckbox.vue';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import { formatSnippetForDisplay } from '#app/shared/view/components/patterns/highlighted-snippet.ts';
import HighlightedText from '#app/shared/view/components/patterns/HighlightedText.vue';
import { isPreviewOfChangedZnode, type NodeChangePreview, type SkippedNodePreview } from './preview-rows.ts';

const ROW_HEIGHT_PX = 24;

const { nodes, leftOut } = defineProps<{
  connectionId: string;
  nodes: readonly (NodeChangePreview | SkippedNodePreview)[];
  leftOut: ReadonlySet<string>;
  late: readonly string[];
  revealed: boolean;
}>();
const emit = defineEmits<{ toggle: [path: string] }>();
const { t } = useText();
const activeIndex = ref<number>(-1);

/**
 * A row of the preview list. Each znode takes several rows, which `line` numbers from 0. Row 0 shows the path. Each
 * change in the data then takes two rows: the removed text and the added text.
 */
interface PreviewRow {
  readonly node: NodeChangePreview | SkippedNodePreview;
  readonly line: number;
}

/** For each znode, the index of the first list row that follows the znode's own rows. */
const rowEnds = computed(() => {
  let rows = 0;
  return nodes.map((node) => (rows += isPreviewOfChangedZnode(node) ? 1 + 2 * node.changeCount : 1));
});

function rowAt(at: number): PreviewRow {
  const index = rowEnds.value.findIndex((end) => end > at);
  return { node: nodes[index] as NodeChangePreview | SkippedNodePreview, line: at - (rowEnds.value[index - 1] ?? 0) };
}

const sideOf = ({ line }: PreviewRow): 'goes' | 'comes' => (line % 2 === 1 ? 'goes' : 'comes');
const isIncluded = ({ node }: PreviewRow): boolean => isPreviewOfChangedZnode(node) && !leftOut.has(node.path);

/** As in every review of an ACL, only wider access is coloured. */
function getVariant({ widensAccess }: NodeChangePreview, side: 'goes' | 'comes') {
  if (widensAccess === undefined) return side;
  return widensAccess && side === 'comes' ? 'widens' : 'neutral';
}

function toggle(at: number): void {
  const node = at >= 0 && at < (rowEnds.value.at(-1) ?? 0) ? rowAt(at).node : null;
  if (node !== null && isPreviewOfChangedZnode(node)) emit('toggle', node.path);
}
</script>

<template>
  <VirtualList
    v-slot="{ item }"
    class="preview"
    role="listbox"
    aria-multiselectable="true"
    :label="t('bulkEdit.differences')"
    :count="rowEnds.at(-1) ?? 0"
    :row-px="ROW_HEIGHT_PX"
    :item-of="rowAt"
    :active="activeIndex"
    :attributes="(row: PreviewRow) => ({ 'aria-checked': isIncluded(row) })"
    @activate="activeIndex = $event"
    @click="(row: PreviewRow, at: number) => row.line === 0 && toggle(at)"
    @keydown.space.prevent="toggle(activeIndex)"
  >
    <span v-if="item.line === 0" class="line node">
      <RowCheckbox
        :class="{ unseen: !isPreviewOfChangedZnode(item.node) }"
        :state="isIncluded(item) ? 'all' : 'none'"
      />
      <NodeName
        :path="item.node.path"
        :neighbours="listNeighbours(nodes, nodes.indexOf(item.node), ({ path }) => path)"
        class="path"
      />
      <span v-if="late.includes(item.node.path)" class="text-sm text-warning">{{ t('bulkEdit.readAgain') }}</span>
      <span v-if="isPreviewOfChangedZnode(item.node)" class="text-note">{{
        isIncluded(item) ? '' : t('bulkEdit.leftOut')
      }}</span>
      <span v-else-if="item.node.stays" class="text-note">{{ t(`bulkEdit.stays.${item.node.stays}`) }}</span>
    </span>
    <span v-else-if="isPreviewOfChangedZnode(item.node)" class="line change">
      <span class="mono text-note">{{ sideOf(item) === 'goes' ? '-' : '+' }}</span>
      <HighlightedText
        :variant="getVariant(item.node, sideOf(item))"
        :text="
          formatSnippetForDisplay(
            item.node.getDiff((item.line - 1) >> 1, !revealed)[sideOf(item)],
            !revealed && isSecretZnode(connectionId, item.node.path),
          )
        "
      />
    </span>
  </VirtualList>
</template>

<style scoped>
.preview {
  height: clamp(120px, 100vh - 520px, 480px);
  border-bottom: 1px solid var(--line);
}

.preview:focus-visible :deep(.active) {
  background: var(--bg-selected);
}

.line {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  height: 100%;
  padding-inline-end: var(--s-2);
  white-space: nowrap;
}

.node {
  border-top: 1px solid var(--line);
}

.change {
  padding-inline-start: 22px;
}

.path {
  flex: 1;
  font-weight: var(--weight-medium);
}

.unseen {
  visibility: hidden;
}
</style>
