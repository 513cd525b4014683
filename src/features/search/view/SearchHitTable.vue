<script setup lang="ts">
/**
 * Shows the search results in a sortable table, optionally grouped by parent. A click opens a znode. A click on the
 * checkbox, or with a modifier key, selects it.
 */
import { ChevronDown, ChevronRight, Zap } from '@lucide/vue';
import { computed, ref, shallowRef, useTemplateRef } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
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
import { focusEditor } from '#app/workbench/view/editor-focus.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import type { Excerpt } from '#core/values/excerpt.ts';
import { formatSnippetForDisplay } from '#app/shared/view/components/patterns/highlighted-snippet.ts';
import HighlightedText from '#app/shared/view/components/patterns/HighlightedText.vue';
import type { TableSortOrder, VirtualTableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import VirtualTable from '#app/shared/view/components/patterns/VirtualTable.vue';
import { runBulkActionForShortcut, useRowSelection } from '#app/shared/view/components/patterns/use-row-selection.ts';
import { groupSearchHitsByParent, sortSearchHits, type SearchHitRow } from './hit-rows.ts';

const { connectionId, hits, grouped, excerpts, actions } = defineProps<{
  connectionId: string;
  hits: readonly SearchHit[];
  grouped: boolean;
  excerpts: boolean;
  actions: readonly MenuAction[];
}>();
const selection = defineModel<RowSelection>('selection', { required: true });
const emit = defineEmits<{ open: [hit: SearchHit] }>();
const { t } = useText();
const { bytes, number, shortTime } = useFormat();
const app = useAppStore();
const order = ref<TableSortOrder>({ key: 'path', reversed: false });
const collapsedGroups = shallowRef<RowSelection>(EMPTY_ROW_SELECTION);
const activeIndex = ref<number>(-1);
const table = useTemplateRef<{ focus: () => void; reveal: (at: number) => void }>('table');
const rows = computed(() =>
  grouped
    ? groupSearchHitsByParent(sortSearchHits(hits, order.value), collapsedGroups.value.names)
    : sortSearchHits(hits, order.value),
);

const maskExcerpt = ({ path, maskedExcerpt }: SearchHit, excerpt: Excerpt): Excerpt =>
  formatSnippetForDisplay(maskedExcerpt ?? excerpt, isSecretZnode(connectionId, path));

function formatExcerpt(row: SearchHitRow): string {
  if (!('excerpt' in row) || !row.excerpt) return '';
  const { before, match, after } = maskExcerpt(row, row.excerpt);
  return before + match + after;
}

const hasAcls = computed(() => hits.some(({ acl }) => acl !== undefined));
const formatHitAcl = (row: SearchHitRow): string => ('acl' in row ? escapeForDisplay(row.acl?.join(', ') ?? '') : '');

const statColumn = (
  key: 'dataLength' | 'numChildren' | 'mtime' | 'version',
  format: (value: number) => string,
): VirtualTableColumn<SearchHitRow> => ({
  key,
  label: t(`search.columns.${key}`),
  class: 'muted',
  numeric: true,
  spare: true,
  importance: key === 'mtime' ? 1 : 0,
  sorting: 'enabled',
  text: (row) =>
    'stat' in row && row.stat && (row.stat[key] || key === 'version') ? format(Number(row.stat[key])) : '',
});
const columns = computed((): VirtualTableColumn<SearchHitRow>[] => [
  {
    key: 'path',
    path: (row) => ('rows' in row ? row.name : row.path),
    label: t('search.columns.path'),
    sorting: 'enabled',
    isLast: (row) => 'rows' in row,
  },
  ...(excerpts ? [{ key: 'found', label: t('search.columns.found'), text: formatExcerpt }] : []),
  ...(hasAcls.value ? [{ key: 'acl', label: t('search.columns.acl'), mono: true, text: formatHitAcl }] : []),
  statColumn('dataLength', bytes),
  statColumn('numChildren', number),
  statColumn('mtime', (atMs) => shortTime(atMs, app.nowMs)),
  statColumn('version', number),
]);

const pathsOf = (row: SearchHitRow | undefined): readonly string[] =>
  (row === undefined ? [] : 'rows' in row ? row.rows : [row]).map(({ path }) => path);
const choice = useRowSelection(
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
  else emit('open', row);
}

/** The znode's tab hides this table, which has the focus. */
function enter(row: SearchHitRow): void {
  open(row);
  if (!('rows' in row)) focusEditor();
}

function onKey(event: KeyboardEvent): void {
  const row = rows.value[activeIndex.value];
  if (event.key === 'Enter' && row !== undefined) enter(row);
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

/** Focuses the first result, and not the heading of its group. */
function focus(): void {
  activeIndex.value = Math.max(
    0,
    rows.value.findIndex((row) => !('rows' in row)),
  );
  table.value?.reveal(0);
  table.value?.focus();
}

defineExpose({ focus });
</script>

<template>
  <VirtualTable
    ref="table"
    v-model:active="activeIndex"
    v-model:order="order"
    table-id="searchHits"
    class="hits grow"
    :label="t('search.results')"
    :columns="columns"
    :rows="rows"
    :check-state-of="(row) => choice.getState(row && pathsOf(row))"
    @check="choice.handleCheck"
    @check-all="choice.toggle()"
    @click="(row, at, event) => choice.handleClick(at, event) || open(row)"
    @keydown="onKey"
  >
    <template #path="{ row, at }">
      <span v-if="'rows' in row" class="group hstack gap-1">
        <component
          :is="collapsedGroups.names.has(row.name) ? ChevronRight : ChevronDown"
          :size="14"
          aria-hidden="true"
        />
        <NodeName :path="row.name" :neighbours="groupNeighbours.get(row.name)" />
        <span class="numeric muted">{{ number(row.rows.length) }}</span>
      </span>
      <span v-else class="hstack gap-1" :class="{ within: grouped }">
        <NodeName
          :path="getShownPath(row)"
          :neighbours="listNeighbours(rows, at, getShownPath)"
          :title="formatZnodePath(row.path)"
        />
        <Zap v-if="isEphemeralStat(row.stat)" :size="12" role="img" :aria-label="t('tree.marks.ephemeral')" />
      </span>
    </template>
    <template #found="{ row }">
      <HighlightedText v-if="'excerpt' in row && row.excerpt" :text="maskExcerpt(row, row.excerpt)" />
    </template>
  </VirtualTable>
</template>

<style scoped>
.group {
  font-weight: var(--weight-medium);
}

.group .numeric {
  margin-inline-start: var(--s-2);
  font-weight: normal;
}

.within {
  padding-inline-start: 18px;
}
</style>
