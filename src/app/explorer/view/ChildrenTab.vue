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
  CHILDREN_SORT_KEYS,
  getNamesInRange,
  useChildrenTable,
  type ChildrenSortKey,
} from './stores/children-table.ts';
import { isMac } from '../../shared/view/stores/commands.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import EmptyState from '../../shared/view/components/base/EmptyState.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import VirtualList from '../../shared/view/components/base/VirtualList.vue';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import RowCheckbox from '../../shared/view/components/patterns/RowCheckbox.vue';
import SelectionActionBar from '../../shared/view/components/patterns/SelectionActionBar.vue';
import FilterField from '../../shared/view/components/patterns/FilterField.vue';
import SortButton from '../../shared/view/components/patterns/SortButton.vue';
import { runBulkActionForShortcut, useRowSelection } from '../../shared/view/components/patterns/use-row-selection.ts';
import ChildNameCell from './ChildNameCell.vue';
import ChildValueCell from './ChildValueCell.vue';
import { useBulkNodeCommands } from './use-bulk-node-commands.ts';
import { useZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useNodeCommands } from './use-node-commands.ts';
import StaleBadge from '../../shared/view/components/patterns/StaleBadge.vue';
import { isListOffered } from '../../shared/view/base/viewer.ts';

const ROW_PX = 30;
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
const list = useTemplateRef<{ scrollTo: (offset: number) => void; shift: (by: number) => void }>('list');
watch(table.shift, ({ rows }) => list.value?.shift(rows * ROW_PX), { flush: 'sync' });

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
const sortable = computed(() => table.count.value <= MAX_CHILDREN_FOR_SORT_BY_STAT);

function sort(by: ChildrenSortKey): void {
  // Size and time sort in descending order first, because users usually look for the largest or newest child.
  const descending = order.value.by === by ? !order.value.descending : by !== 'name';
  order.value = { by, descending };
  list.value?.scrollTo(0);
}

const getSortDirection = (by: ChildrenSortKey): 'ascending' | 'descending' | undefined =>
  order.value.by === by ? (order.value.descending ? 'descending' : 'ascending') : undefined;

function open(name: string | undefined, keepOpen: boolean): void {
  if (name === undefined) return;
  workbench.openNode(connectionId, joinPath(path, name), keepOpen);
  void tree.of(connectionId).reveal(joinPath(path, name));
}

const getRowAttributes = (name: string) => ({
  'aria-selected': selection.getState([name]) === 'all',
  'data-changed': table.hasJustChanged(joinPath(path, name)) || undefined,
});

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
  if (event.key === 'Enter') open(activeName.value, true);
  else if (!selection.handleKey(event) && !onCommand(event)) return;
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
      <div class="head table-head row">
        <button
          type="button"
          class="choose"
          role="checkbox"
          :aria-checked="selection.getState() === 'some' ? 'mixed' : selection.getState() === 'all'"
          :aria-label="t('common.chooseAll')"
          :disabled="names.length === 0"
          @click="selection.toggle()"
        >
          <RowCheckbox :state="selection.getState()" />
        </button>
        <SortButton
          v-for="by in CHILDREN_SORT_KEYS"
          :key="by"
          :direction="getSortDirection(by)"
          :class="by"
          :aria-pressed="order.by === by"
          :disabled="by !== 'name' && !sortable"
          :title="
            by === 'name'
              ? t('node.children.byNumber')
              : !sortable
                ? t('node.children.notSortable', { most: number(MAX_CHILDREN_FOR_SORT_BY_STAT) })
                : undefined
          "
          @click="sort(by)"
        >
          {{ t(`node.children.${by}`) }}
        </SortButton>
        <span class="value">{{ t('node.children.value') }}</span>
      </div>
      <EmptyState v-if="filter && names.length === 0" compact :title="t('common.noMatch')" />
      <VirtualList
        ref="list"
        v-slot="{ item, at }"
        class="list"
        role="listbox"
        aria-multiselectable="true"
        :label="t('node.children.label', { path })"
        :count="names.length"
        :row-px="ROW_PX"
        :item-of="(at: number) => names.at(at) ?? ''"
        :active="active"
        :attributes="getRowAttributes"
        @activate="active = $event"
        @click="onClick"
        @shown="(first: number, last: number) => (visibleRange = [first, last])"
        @keydown="onKey"
      >
        <span class="row">
          <span
            class="choose"
            @click.stop="$event.shiftKey ? selection.handleClick(at, $event) : selection.toggle([item])"
            @dblclick.stop
            ><RowCheckbox :state="selection.getState([item])"
          /></span>
          <ChildNameCell
            class="name"
            :name="item"
            :neighbours="listNeighbours(names, at, String)"
            :brief="table.summaryOf(item)"
          />
          <ChildValueCell
            class="value"
            :connection-id="connectionId"
            :path="joinPath(path, item)"
            :brief="table.summaryOf(item)"
          />
          <span class="size numeric">{{
            table.summaryOf(item)?.stat?.dataLength ? bytes(table.summaryOf(item)?.stat?.dataLength ?? 0) : ''
          }}</span>
          <span
            class="changed numeric"
            :title="
              table.summaryOf(item)?.stat?.mtime ? dateTime(Number(table.summaryOf(item)?.stat?.mtime)) : undefined
            "
          >
            {{
              table.summaryOf(item)?.stat?.mtime ? shortTime(Number(table.summaryOf(item)?.stat?.mtime), app.nowMs) : ''
            }}
          </span>
        </span>
      </VirtualList>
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
  container-type: inline-size;
}

.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-3);
  padding: var(--s-2) var(--s-6);
}

.row {
  display: grid;
  grid-template-columns: 14px minmax(110px, 1fr) minmax(0, 1fr) 64px 92px;
  gap: var(--s-3);
  align-items: center;
  width: 100%;
  height: 100%;
  padding: 0 var(--s-6);
  border-bottom: 1px solid var(--line);
}

.head {
  flex: none;
  /* Reserves the scroll bar's width, so that the header is as wide as the rows. */
  overflow: hidden;
  scrollbar-gutter: stable;
  height: 26px;
}

.head > * {
  display: flex;
  grid-row: 1;
  align-items: center;
  gap: 3px;
}

.choose {
  display: flex;
  grid-column: 1;
  align-items: center;
  height: 100%;
  /* Makes the click target larger than the checkbox. */
  margin-inline: calc(-1 * var(--s-3));
  padding-inline: var(--s-3);
}

.name {
  grid-column: 2;
}

.value {
  grid-column: 3;
}

.size {
  grid-column: 4;
}

.changed {
  grid-column: 5;
}

.size,
.changed {
  justify-content: end;
  text-align: end;
}

.list {
  flex: 1;
  min-height: 0;
  scrollbar-gutter: stable;
}

.list:focus-visible {
  outline: none;
}

.list:focus :deep(.active) {
  outline: 1px solid var(--focus);
  outline-offset: -1px;
}

.value,
.size,
.changed {
  color: var(--text-muted);
}

@container (max-width: 520px) {
  .row {
    grid-template-columns: 14px minmax(110px, 1fr) minmax(0, 1fr);
  }

  .size,
  .changed {
    display: none;
  }
}
</style>
