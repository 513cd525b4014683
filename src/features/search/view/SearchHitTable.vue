<script setup lang="ts">
/**
 * Shows the search results in a sortable table, optionally grouped by parent. A click opens a znode. A click on the
 * checkbox, or with a modifier key, selects it.
 */
import { ChevronDown, ChevronRight, Zap } from '@lucide/vue';
import { computed, ref, shallowRef } from 'vue';
import { isEphemeralStat } from '#core/model/stat.ts';
import { listNeighbours } from '#app/shared/view/base/distinct-name-part.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { SearchHit } from '../contract.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { EMPTY_ROW_SELECTION, toggleRowSelection, type RowSelection } from '#app/shared/view/base/row-selection.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import type { MenuAction } from '#app/shared/view/components/base/menu-item.ts';
import VirtualList from '#app/shared/view/components/base/VirtualList.vue';
import RowCheckbox from '#app/shared/view/components/patterns/RowCheckbox.vue';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import { formatSnippetForDisplay } from '#app/shared/view/components/patterns/highlighted-snippet.ts';
import HighlightedText from '#app/shared/view/components/patterns/HighlightedText.vue';
import SortButton from '#app/shared/view/components/patterns/SortButton.vue';
import {
  getColumnSortDirection,
  getNextSortOrder,
  type TableSortOrder,
} from '#app/shared/view/components/patterns/table-rows.ts';
import { runBulkActionForShortcut, useRowSelection } from '#app/shared/view/components/patterns/use-row-selection.ts';
import { groupSearchHitsByParent, SEARCH_HIT_COLUMNS, sortSearchHits, type SearchHitRow } from './hit-rows.ts';

const ROW_HEIGHT_PX = 30;

const { hits, grouped, actions } = defineProps<{
  connectionId: string;
  hits: readonly SearchHit[];
  grouped: boolean;
  excerpts: boolean;
  actions: readonly MenuAction[];
}>();
const selection = defineModel<RowSelection>('selection', { required: true });
const emit = defineEmits<{ open: [path: string] }>();
const { t } = useText();
const { bytes, number, shortTime } = useFormat();
const app = useAppStore();
const order = ref<TableSortOrder>({ key: 'path', reversed: false });
const collapsedGroups = shallowRef<RowSelection>(EMPTY_ROW_SELECTION);
const activeIndex = ref<number>(-1);
const rows = computed(() =>
  grouped
    ? groupSearchHitsByParent(sortSearchHits(hits, order.value), collapsedGroups.value.names)
    : sortSearchHits(hits, order.value),
);

const pathsOf = (row: SearchHitRow | undefined): readonly string[] =>
  (row === undefined ? [] : 'rows' in row ? row.rows : [row]).map(({ path }) => path);
const { getState, toggle, ...choice } = useRowSelection(
  {
    names: computed(() => hits.map(({ path }) => path)),
    active: activeIndex,
    groups: {
      namesAt: (at) => pathsOf(rows.value[at]),
      getVisibleNames: () => rows.value.flatMap((row) => ('rows' in row ? [] : row.path)),
    },
  },
  selection,
);

function open(row: SearchHitRow): void {
  if ('rows' in row) collapsedGroups.value = toggleRowSelection(collapsedGroups.value, row.name);
  else emit('open', row.path);
}

function onKey(event: KeyboardEvent): void {
  const row = rows.value[activeIndex.value];
  if (event.key === 'Enter' && row !== undefined) open(row);
  else if (!choice.handleKey(event) && !(selection.value.names.size > 0 && runBulkActionForShortcut(event, actions)))
    return;
  event.preventDefault();
  event.stopPropagation();
}

const getShownPath = (row: SearchHitRow): string =>
  'rows' in row ? row.name : (grouped && getZnodeName(row.path)) || row.path;
const groupNeighbours = computed(() => {
  const names = rows.value.flatMap((row) => ('rows' in row ? row.name : []));
  return new Map(names.map((name, at) => [name, listNeighbours(names, at, String)]));
});
</script>

<template>
  <div class="hits" :class="{ excerpts }">
    <div class="line head table-head">
      <button
        type="button"
        class="choose"
        role="checkbox"
        :aria-checked="getState() === 'some' ? 'mixed' : getState() === 'all'"
        :aria-label="t('common.chooseAll')"
        @click="toggle()"
      >
        <RowCheckbox :state="getState()" />
      </button>
      <template v-for="key in SEARCH_HIT_COLUMNS" :key="key">
        <SortButton
          :direction="getColumnSortDirection(order, key, key !== 'path')"
          :class="{ numeric: key !== 'path' }"
          :aria-pressed="order.key === key"
          @click="order = getNextSortOrder(order, key)"
        >
          {{ t(`search.columns.${key}`) }}
        </SortButton>
        <span v-if="key === 'path' && excerpts">{{ t('search.columns.found') }}</span>
      </template>
    </div>
    <VirtualList
      v-slot="{ item, at }"
      class="list"
      role="listbox"
      aria-multiselectable="true"
      :label="t('search.results')"
      :count="rows.length"
      :row-px="ROW_HEIGHT_PX"
      :item-of="(at: number) => rows[at] as SearchHitRow"
      :active="activeIndex"
      :attributes="(row: SearchHitRow) => ({ 'aria-selected': getState(pathsOf(row)) === 'all' })"
      @activate="activeIndex = $event"
      @click="(row: SearchHitRow, at: number, event: MouseEvent) => choice.handleClick(at, event) || open(row)"
      @keydown="onKey"
    >
      <span class="line">
        <span class="choose" @click.stop="$event.shiftKey ? choice.handleClick(at, $event) : toggle(pathsOf(item))"
          ><RowCheckbox :state="getState(pathsOf(item))"
        /></span>
        <span v-if="'rows' in item" class="group">
          <component
            :is="collapsedGroups.names.has(item.name) ? ChevronRight : ChevronDown"
            :size="14"
            aria-hidden="true"
          />
          <NodeName :path="item.name" :neighbours="groupNeighbours.get(item.name)" /><span class="numeric">{{
            number(item.rows.length)
          }}</span>
        </span>
        <template v-else>
          <span class="name" :class="{ within: grouped }">
            <NodeName
              :path="getShownPath(item)"
              :neighbours="listNeighbours(rows, at, getShownPath)"
              :title="formatZnodePath(item.path)"
            />
            <Zap v-if="isEphemeralStat(item.stat)" :size="12" role="img" :aria-label="t('tree.marks.ephemeral')" />
          </span>
          <HighlightedText
            v-if="item.excerpt"
            variant="found"
            :text="formatSnippetForDisplay(isSecretZnode(connectionId, item.path), item.excerpt, false)"
          />
          <span v-else-if="excerpts" />
          <template v-if="item.stat">
            <span class="numeric">{{ item.stat.dataLength ? bytes(item.stat.dataLength) : '' }}</span>
            <span class="numeric">{{ item.stat.numChildren ? number(item.stat.numChildren) : '' }}</span>
            <span class="numeric">{{ item.stat.mtime ? shortTime(Number(item.stat.mtime), app.nowMs) : '' }}</span>
            <span class="numeric">{{ number(item.stat.version) }}</span>
          </template>
        </template>
      </span>
    </VirtualList>
  </div>
</template>

<style scoped>
.hits {
  --texts: minmax(110px, 1fr);

  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
  padding: 0 var(--s-4);
}

.excerpts {
  --texts: minmax(110px, 2fr) minmax(0, 3fr);
}

.list {
  flex: 1;
  scrollbar-gutter: stable;
}

.list:focus-visible {
  outline: none;
}

.list:focus :deep(.active) {
  outline: 1px solid var(--focus);
  outline-offset: -1px;
}

.line {
  display: grid;
  grid-template-columns: 24px var(--texts) 60px 68px 100px 60px;
  gap: var(--s-2);
  align-items: center;
  height: 100%;
  margin: 0 var(--s-2);
  border-bottom: 1px solid var(--line);
  white-space: nowrap;
}

.head {
  flex: none;
  height: var(--row-roomy);
  overflow: hidden;
  scrollbar-gutter: stable;
}

.choose,
.name,
.group {
  display: flex;
  align-items: center;
  gap: var(--s-1);
  height: 100%;
  outline-offset: -2px;
}

.group {
  grid-column: 2 / -1;
  font-weight: var(--weight-medium);
}

.group .numeric {
  margin-inline-start: var(--s-2);
  font-weight: normal;
}

.within {
  padding-inline-start: 18px;
}

.numeric {
  justify-content: end;
  color: var(--text-muted);
  text-align: end;
}
</style>
