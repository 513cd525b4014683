<script setup lang="ts">
/**
 * Lists the children of a znode with a value preview, the size and the modification time. A click opens a child. A
 * click with a modifier key, or on the checkbox, selects rows for a bulk action.
 */
import { computed, useTemplateRef, watch } from 'vue';
import { joinPath } from '#core/model/znode-path.ts';
import { canRunCommand, listZnodeCommandIds, type NodeCommandId } from '../../shared/view/base/commands.ts';
import { listNeighbours } from '../../shared/view/base/distinct-name-part.ts';
import { findCommandForKeyPress } from '../../shared/view/base/key-bindings.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import {
  MAX_CHILDREN_FOR_SORT_BY_STAT,
  type NodeRowSummary,
  type StatColumnKey,
  getNamesInRange,
  useChildrenTable,
} from './stores/children-table.ts';
import { isMac } from '../../shared/view/stores/commands.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { keepEditorFocus } from '../../workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import SelectionActionBar from '../../shared/view/components/patterns/SelectionActionBar.vue';
import type { CellTexts } from '../../shared/view/components/columns/column.ts';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import VirtualTable from '../../shared/view/components/patterns/VirtualTable.vue';
import { runBulkActionForShortcut, useRowSelection } from '../../shared/view/components/patterns/use-row-selection.ts';
import ChildNameCell from './ChildNameCell.vue';
import ChildValueCell from './ChildValueCell.vue';
import { useBulkNodeCommands } from './use-bulk-node-commands.ts';
import { useChildValueText } from './use-child-value-text.ts';
import { useZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useNodeCommands } from './use-node-commands.ts';
import StaleBadge from '../../shared/view/components/patterns/StaleBadge.vue';
import { isListOffered } from '../../shared/view/base/viewer.ts';

/**
 * The commands whose keyboard shortcuts act on the active row of this table. The shortcuts of all other commands act on
 * the tree or on the parent znode.
 */
const ROW_COMMANDS: readonly NodeCommandId[] = ['renameNode', 'deleteNode'];

const {
  connectionId,
  path,
  refreshed = 0,
} = defineProps<{
  connectionId: string;
  path: string;
  /** A counter that increases whenever the user requests a refresh. */
  refreshed?: number | undefined;
}>();
const { t, count } = useText();
const { bytes, shortTime, dateTime, number } = useFormat();
const app = useAppStore();
const tree = useTreeStore();
const workbench = useWorkbenchStore();
const onScreen = useIsOnScreen();
const table = useChildrenTable(connectionId, path, () => onScreen.value);
const { order, filter, failure, isWide, isStale, isDelayed, isOutdated, active, visibleRange } = table;
const list = useTemplateRef<{ scrollToTop: () => void; shift: (rows: number) => void }>('list');
watch(table.shift, ({ rows }) => list.value?.shift(rows), { flush: 'sync' });

const names = computed(() => table.names.value ?? []);
const allNames = computed(() => [...names.value]);
const selection = useRowSelection({
  names: allNames,
  active,
  groups: { namesAt: (at) => getNamesInRange(names.value, at, at), getVisibleNames: () => allNames.value },
});
const activeName = computed(() => getNamesInRange(names.value, active.value, active.value)[0]);
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);
const nodeCommands = useNodeCommands();
const getBulkCommands = useBulkNodeCommands();
const selectionCommands = computed(() =>
  getBulkCommands(
    connectionId,
    selection.names.value.map((name) => joinPath(path, name)),
  ),
);
const listLabel = computed(() => t('node.children.listAll', { size: bytes(table.listBytes.value) }));

const getValueText = useChildValueText();
const formatValue = (summary: NodeRowSummary, name: string): string =>
  `${summary.layers ?? ''} ${getValueText(connectionId, joinPath(path, name), summary).text}`;
const formatSize = (summary?: NodeRowSummary): string =>
  summary?.stat?.dataLength ? bytes(summary.stat.dataLength) : '';
const formatMtime = (summary?: NodeRowSummary): string =>
  summary?.stat?.mtime ? shortTime(Number(summary.stat.mtime), app.nowMs) : '';
const getMtime = (name: string): number => Number(table.summaryOf(name)?.stat?.mtime ?? 0);
const columns = computed((): VirtualTableColumn<string>[] => {
  const isSortable = table.count.value <= MAX_CHILDREN_FOR_SORT_BY_STAT;
  const hint = isSortable ? undefined : t('node.children.notSortable', { most: number(MAX_CHILDREN_FOR_SORT_BY_STAT) });
  const statColumn = (key: StatColumnKey) =>
    ({ key, class: 'muted', numeric: true, spare: true, sorting: isSortable ? 'enabled' : 'disabled', hint }) as const;

  return [
    {
      key: 'name',
      path: String,
      label: t('node.children.name'),
      sorting: 'enabled',
      hint: t('node.children.byNumber'),
    },
    { key: 'value', label: t('node.children.value') },
    {
      ...statColumn('size'),
      label: t('node.children.size'),
      text: (name) => formatSize(table.summaryOf(name)),
    },
    {
      ...statColumn('changed'),
      label: t('node.children.changed'),
      text: (name) => formatMtime(table.summaryOf(name)),
      title: (name) => (getMtime(name) ? dateTime(getMtime(name)) : undefined),
    },
  ];
});

async function readTexts(copied: readonly string[]): Promise<CellTexts<string>> {
  const summaries = await table.readSummaries(copied);
  const ifRead = (format: (summary: NodeRowSummary, name: string) => string) => (name: string) => {
    const summary = summaries.get(name) ?? table.summaryOf(name);
    return summary === undefined ? t('common.unknown') : format(summary, name);
  };
  return {
    value: ifRead(formatValue),
    size: ifRead(formatSize),
    changed: ifRead(formatMtime),
  };
}

function open(name: string | undefined, keepOpen: boolean): void {
  if (name === undefined) return;
  workbench.openNode(connectionId, joinPath(path, name), keepOpen);
  void tree.of(connectionId).reveal(joinPath(path, name));
}

function onClick(name: string, at: number, event: MouseEvent): void {
  // The second click of a double click lands in the list that the first one has opened.
  if (!selection.handleClick(at, event) && event.detail < 2) open(name, false);
}

/** Runs a znode command on the selected rows, or on the active row if none is selected. */
function onCommand(event: KeyboardEvent): boolean {
  if (selection.names.value.length > 0 && runBulkActionForShortcut(event, selectionCommands.value)) return true;
  const command = findCommandForKeyPress(event, isMac, ['tree', 'global']);
  const [only, second] = selection.names.value;
  if (second !== undefined) return false;
  const name = only ?? activeName.value;
  const id = listZnodeCommandIds().find((each) => each === command);
  if (name === undefined || id === undefined || !ROW_COMMANDS.includes(id)) return false;
  const node = { connectionId, path: joinPath(path, name) };
  if (canRunCommand(id, { path: node.path }) && access.value.capabilities.write) nodeCommands.run(id, node);
  return true;
}

function onKey(event: KeyboardEvent): void {
  if (event.key === 'Enter') {
    open(activeName.value, true);
    keepEditorFocus();
  } else if (!selection.handleKey(event) && !onCommand(event)) return;
  event.preventDefault();
  event.stopPropagation();
}

watch(
  () => refreshed,
  () => void table.list(),
);
</script>

<template>
  <div class="children">
    <div class="bar">
      <FilterField v-model="filter" :label="t('node.children.filter')" />
      <span v-if="filter" class="text-note numeric">{{ count('node.children.found', names.length) }}</span>
      <template v-if="isStale">
        <StaleBadge :read-at-ms="table.staleResultAtMs.value" />
        <Button size="small" @click="table.list(isOutdated)">{{ isOutdated ? listLabel : t('common.refresh') }}</Button>
      </template>
      <StaleBadge v-else-if="isDelayed" delayed />
    </div>
    <ErrorNote v-if="failure" compact :failure="failure" :title="t('node.children.failed')"
      ><Button size="small" @click="table.list()">{{ t('common.retry') }}</Button></ErrorNote
    >
    <EmptyState
      v-if="isWide"
      :title="count('node.children.wide', table.count.value)"
      :text="t(isListOffered(table.count.value) ? 'tree.listedOnRequest' : 'error.ViewOnly')"
    >
      <Button v-if="isListOffered(table.count.value)" @click="table.list(true)">{{ listLabel }}</Button>
    </EmptyState>
    <template v-else-if="table.names.value">
      <VirtualTable
        ref="list"
        v-model:active="active"
        v-model:order="order"
        table-id="children"
        class="grow"
        :label="t('node.children.label', { path })"
        :columns="columns"
        :rows="names"
        :check-state-of="(name) => selection.getState(name === undefined ? undefined : [name])"
        :attributes="(name) => ({ 'data-changed': table.hasJustChanged(joinPath(path, name)) || undefined })"
        :read-texts="readTexts"
        @update:order="list?.scrollToTop()"
        @check="selection.handleCheck"
        @check-all="selection.toggle()"
        @click="onClick"
        @shown="(first, last) => (visibleRange = [first, last])"
        @keydown="onKey"
      >
        <template #notice
          ><EmptyState v-if="filter && names.length === 0" compact :title="t('common.noMatch')"
        /></template>
        <template #name="{ row, at }">
          <ChildNameCell
            class="name"
            :name="row"
            :neighbours="listNeighbours(names, at, String)"
            :brief="table.summaryOf(row)"
          />
        </template>
        <template #value="{ row }">
          <ChildValueCell
            class="muted"
            :connection-id="connectionId"
            :path="joinPath(path, row)"
            :brief="table.summaryOf(row)"
          />
        </template>
      </VirtualTable>
      <SelectionActionBar
        v-if="selection.names.value.length > 0"
        :count="selection.names.value.length"
        :items="selectionCommands"
        @clear="selection.clear()"
      />
    </template>
    <LoadingIndicator v-else-if="!failure" />
  </div>
</template>

<style scoped>
.children {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
  max-width: var(--content-max);
}

.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-3);
  padding: var(--s-2) var(--s-6);
}
</style>
