<script setup lang="ts">
/** Lists the diffs of a bulk edit. Each znode has a checkbox to exclude it, and each skipped znode shows the reason. */
import { computed, ref } from 'vue';
import { visible } from '../../../core/model/visible-text.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import RowList from '../../../app/view/components/base/RowList.vue';
import ChoiceBox from '../../../app/view/components/patterns/ChoiceBox.vue';
import { toShow } from '../../../app/view/components/patterns/marked-text.ts';
import MarkedText from '../../../app/view/components/patterns/MarkedText.vue';
import { isChanging, type Changing, type Staying } from './preview-rows.ts';

const ROW_PX = 24;

const { nodes, leftOut } = defineProps<{
  nodes: readonly (Changing | Staying)[];
  leftOut: ReadonlySet<string>;
  late: readonly string[];
  revealed: boolean;
}>();
const emit = defineEmits<{ toggle: [path: string] }>();
const { t } = useText();
const active = ref<number>(-1);

/**
 * A row of the list. Line 0 of a znode shows its path. Each diff then takes two lines: the removed text and the added
 * text.
 */
interface Row {
  readonly node: Changing | Staying;
  readonly line: number;
}

/** For each znode, the index just after its last row. */
const ends = computed(() => {
  let rows = 0;
  return nodes.map((node) => (rows += isChanging(node) ? 1 + 2 * node.places : 1));
});

function rowAt(at: number): Row {
  const index = ends.value.findIndex((end) => end > at);
  return { node: nodes[index] as Changing | Staying, line: at - (ends.value[index - 1] ?? 0) };
}

const sideOf = ({ line }: Row): 'goes' | 'comes' => (line % 2 === 1 ? 'goes' : 'comes');
const isTaken = ({ node }: Row): boolean => isChanging(node) && !leftOut.has(node.path);

function toggle(at: number): void {
  const node = at >= 0 && at < (ends.value.at(-1) ?? 0) ? rowAt(at).node : null;
  if (node !== null && isChanging(node)) emit('toggle', node.path);
}
</script>

<template>
  <RowList
    v-slot="{ item }"
    class="preview"
    role="listbox"
    aria-multiselectable="true"
    :label="t('bulkEdit.differences')"
    :count="ends.at(-1) ?? 0"
    :row-px="ROW_PX"
    :item-of="rowAt"
    :active="active"
    :attributes="(row: Row) => ({ 'aria-checked': isTaken(row) })"
    @activate="active = $event"
    @click="(row: Row, at: number) => row.line === 0 && toggle(at)"
    @keydown.space.prevent="toggle(active)"
  >
    <span v-if="item.line === 0" class="line node">
      <ChoiceBox :class="{ unseen: !isChanging(item.node) }" :state="isTaken(item) ? 'all' : 'none'" />
      <span class="path mono truncate" :title="visible(item.node.path)">{{ visible(item.node.path) }}</span>
      <span v-if="late.includes(item.node.path)" class="late">{{ t('bulkEdit.readAgain') }}</span>
      <span v-if="isChanging(item.node)" class="why">{{ isTaken(item) ? '' : t('bulkEdit.leftOut') }}</span>
      <span v-else-if="item.node.stays" class="why">{{ t(`bulkEdit.stays.${item.node.stays}`) }}</span>
    </span>
    <span v-else-if="isChanging(item.node)" class="line place">
      <span class="mono why">{{ sideOf(item) === 'goes' ? '-' : '+' }}</span>
      <MarkedText
        :tone="sideOf(item)"
        :text="toShow(item.node.path, item.node.placeAt((item.line - 1) >> 1)[sideOf(item)], revealed)"
      />
    </span>
  </RowList>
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

.place {
  padding-inline-start: 22px;
}

.path {
  flex: 1;
  font-weight: var(--weight-medium);
}

.unseen {
  visibility: hidden;
}

.why,
.late {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.late {
  color: var(--warning);
}
</style>
