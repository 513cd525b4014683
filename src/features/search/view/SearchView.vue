<script setup lang="ts">
/**
 * The Search view. It shows the filter, the cost estimate, the results as they arrive, and the actions for the selected
 * results.
 */
import { Download, Ellipsis, Replace, Trash2 } from '@lucide/vue';
import { computed, onActivated, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { openHistory } from '#app/compare/view/changes/open-history.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import type { SearchHit } from '../contract.ts';
import { isNameOnlyFilter, filterNeedsZnodeData, listFieldConditions } from '#core/filter/filter.ts';
import { getFilterRootPath } from '#core/filter/matcher.ts';
import { suggestBroaderFilter, suggestGlobCondition } from '#core/filter/suggestions.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { EMPTY_ROW_SELECTION, type RowSelection } from '#app/shared/view/base/row-selection.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useHistoryStore } from '#app/history/view/stores/history.ts';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { describeMissingMatches, useActionAfterSearch } from './all-matches.ts';
import { runSearch } from './run-search.ts';
import { useSearchScope } from './search-scope.ts';
import { useSearchStore } from './store.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import { saveLocalFileOrShowError } from '#app/shared/view/base/local-files.ts';
import { nodeTabRequest } from '#app/explorer/view/node-tabs.ts';
import { useBulkNodeCommands } from '#app/explorer/view/use-bulk-node-commands.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import SelectionActionBar from '#app/shared/view/components/patterns/SelectionActionBar.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { isSecretName, maskSecretsInText } from '#core/values/secrets.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import { formatSnippetForDisplay } from '#app/shared/view/components/patterns/highlighted-snippet.ts';
import ProportionBar from '#app/shared/view/components/patterns/ProportionBar.vue';
import ViewHeader from '#app/shared/view/components/patterns/ViewHeader.vue';
import { useEditorGroup, useRegionLabel } from '#app/shared/view/base/editor-group-context.ts';
import FilterMessage from '#app/shared/view/components/patterns/FilterMessage.vue';
import { toBulkEditSelection, formatSearchHitsAsCsv } from './hit-rows.ts';
import SearchHitTable from './SearchHitTable.vue';
import SearchCostEstimate from './SearchCostEstimate.vue';
import { isTypingAhead } from '#app/workbench/view/editor-focus.ts';
import SearchFilterInput from './SearchFilterInput.vue';
import SearchStartPage from './SearchStartPage.vue';
import SkippedNodeNotes from './SkippedNodeNotes.vue';
import { formatScanProgress } from './scan-progress-text.ts';
import ScanControls from './ScanControls.vue';
import { onSearchResultsEdited } from './on-results-edited.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const group = useEditorGroup();
const toRegionLabel = useRegionLabel();
const store = useSearchStore();
const workbench = useWorkbenchStore();
const history = useHistoryStore();
const dialogs = useDialogsStore();
const formats = useCustomFormatsStore();
const tree = useTreeStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
const getBulkCommands = useBulkNodeCommands();
const { search } = store.of(connectionId);
const { walk } = search;
const { state } = walk;
const { waiting, request: runAfterSearch, cancel: cancelWaiting } = useActionAfterSearch(search);
const field = useTemplateRef<{ focus: () => void }>('field');
const hitTable = useTemplateRef<{ focus: () => void }>('hitTable');
const layout = ref<'parents' | 'list'>('parents');
const selection = shallowRef<RowSelection>(EMPTY_ROW_SELECTION);
/**
 * The newest operation in History at the time when the search started. If a newer operation appears, the search results
 * are outdated.
 */
const lastWriteBeforeSearch = shallowRef<HistoryOperation | null>(history.newest);
const outdated = computed(
  () =>
    history.newest !== lastWriteBeforeSearch.value &&
    history.newest?.profileId === workbench.getWorkspace(connectionId)?.profileId,
);

const { filterText: scopedInput, scope, options: scopes } = useSearchScope(search);
const parsedInput = computed(() => parseFilter(search.typed));
/**
 * The root path of the search and whether it reads znode data, for estimating its cost. While the typed filter is
 * invalid, the values of the last valid filter are kept.
 */
const cost = computed<{ root: string; values: boolean }>((before) => {
  const { filter } = parseFilter(scopedInput.value);
  return filter === null
    ? (before ?? { root: '/', values: false })
    : { root: getFilterRootPath(filter), values: filterNeedsZnodeData(filter) };
});
const executedFilter = computed(() => parseFilter(search.ran).filter);
const isLive = computed(() => useConnectionsStore().byId.get(connectionId)?.source === undefined);
const searchedRoot = computed(() => (executedFilter.value === null ? '/' : getFilterRootPath(executedFilter.value)));
const findsRecentChanges = computed(
  () => isLive.value && search.filterPreview?.times.some(({ field, before }) => field === 'mtime' && !before) === true,
);
const byName = computed(() => executedFilter.value !== null && isNameOnlyFilter(executedFilter.value));
const byValue = computed(() => executedFilter.value !== null && filterNeedsZnodeData(executedFilter.value));
/** The custom formats that apply to some paths of this connection. A search never runs their commands. */
const rawFormatNames = computed(() =>
  (byValue.value ? formats.list(connectionId) : [])
    .flatMap(({ name, paths }) => (paths.length > 0 ? name : []))
    .join(t('common.comma')),
);
const summary = computed(() =>
  state.phase === 'idle' || (state.failure && state.counts.nodes === 0)
    ? undefined
    : count(byName.value ? 'search.foundByName' : 'search.found', state.counts.found),
);
const noneTitle = computed(() => {
  const { unreadable, unopened, unparsed, ownerUnknown, hashHidden, unlistedPath } = state.counts;
  if (unreadable > 0 || (unopened ?? unparsed ?? ownerUnknown ?? hashHidden ?? unlistedPath) !== undefined)
    return t('search.noneRead');
  return t(byName.value ? 'search.noName' : 'search.none');
});
const noneText = computed(() => {
  const condition = executedFilter.value && suggestGlobCondition(executedFilter.value);
  if (condition) return t('search.useLike', { condition });
  if (byName.value) return t('search.noNameText');
  if (executedFilter.value && listFieldConditions(executedFilter.value, 'value').length > 0)
    return t('search.noJsonText');
  return t(byValue.value ? 'search.noValueText' : 'search.noneText');
});
const valueSearchFilter = computed(() => executedFilter.value && suggestBroaderFilter(executedFilter.value));
/** A filter that is probably mistyped must not select znodes for these. */
const WRITE_ACTIONS = ['changeValues', 'changeAcls', 'deleteNode'];
const selectionActions = computed(() =>
  getBulkCommands(connectionId, [...selection.value.names].sort(), () => ({
    ...toBulkEditSelection(executedFilter.value, search.hits),
    filterPreview: search.filterPreview,
    warning:
      walk.isActive || selection.value.names.size === search.hits.length ? describeMissingMatches(search) : undefined,
  })).map((action) =>
    search.nearMiss !== null && WRITE_ACTIONS.includes(action.id) ? { ...action, disabled: true } : action,
  ),
);
const layouts = computed(() => (['parents', 'list'] as const).map((value) => ({ value, label: t(`search.${value}`) })));

/** A file leaves the window, so it also gets the more generous redaction. */
function formatExcerpt({ path, excerpt, maskedExcerpt }: SearchHit): string {
  if (excerpt === null) return '';

  const { before, match, after } = maskedExcerpt ?? excerpt;
  const redacted = maskSecretsInText(before + match + after, path).trim();
  const isHidden = isSecretName(path) || isSecretZnode(connectionId, path);
  return formatSnippetForDisplay({ before: '', match: redacted, after: '' }, isHidden).match;
}

function save(name: string, format: () => string): void {
  runAfterSearch(t('search.save'), () => {
    saveLocalFileOrShowError(name, new TextEncoder().encode(format()));
    const warning = describeMissingMatches(search);
    if (warning !== undefined) useToastsStore().showSticky(warning, undefined, connectionId, 'warning');
  });
}
const exportMenuItems = computed(() => [
  {
    id: 'csv',
    label: t('search.asCsv'),
    run: () => save('search.csv', () => formatSearchHitsAsCsv(search.hits, formatExcerpt)),
  },
  {
    id: 'paths',
    // This list is input for scripts, so it needs the stored paths.
    label: t(
      search.hits.some(({ path }) => maskZnodeNames(path) !== path) ? 'search.asPathsWithSecrets' : 'search.asPaths',
    ),
    run: () => save('search.txt', () => search.hits.map(({ path }) => `${escapeForDisplay(path)}\n`).join('')),
  },
]);

function start(filterText = scopedInput.value): void {
  cancelWaiting();
  search.typed = filterText;
  selection.value = EMPTY_ROW_SELECTION;
  lastWriteBeforeSearch.value = history.newest;
  if (filterText.trim() === '') walk.stop('idle');
  else if (parsedInput.value.filter !== null) void runSearch(connectionId, cost.value.root);
}

// Repeat the search so that it does not show the replaced text. On a production connection, or after a stopped scan,
// the user decides whether to cause that load again.
onSearchResultsEdited(connectionId, () => {
  if (byValue.value && state.phase === 'done' && !access.value.production) start(search.ran);
});

/** Starts find-and-replace in the selected results, or in all results if none is selected. */
function replace(): void {
  const open = (): void => selectionActions.value.find(({ id }) => id === 'changeValues')?.run();
  if (selection.value.names.size > 0) return open();

  runAfterSearch(t('search.replace'), () => {
    if (selection.value.names.size === 0)
      selection.value = { anchor: null, names: new Set(search.hits.map(({ path }) => path)) };
    open();
  });
}

/** Opens the job that deletes all matches of the filter, including those beyond the listed results. */
function deleteMatches(): void {
  if (executedFilter.value === null) return;
  const path = getFilterRootPath(executedFilter.value);
  dialogs.open({ kind: 'deleteJob', connectionId, path, filter: search.ran });
}

function openHit({ path, excerpt, occurrence = 0 }: SearchHit): void {
  if (excerpt !== null)
    nodeTabRequest.value = { connectionId, path, tab: 'data', match: { text: excerpt.match, occurrence } };
  void tree.goTo(connectionId, path);
}

function fill(filter: string): void {
  Object.assign(search, { typed: filter, scope: 'name' });
  field.value?.focus();
}

const listMoreActions = () => [
  {
    id: 'deleteMatches',
    icon: Trash2,
    label: t('search.deleteMatches'),
    danger: true,
    disabled: search.nearMiss !== null,
    run: deleteMatches,
  },
];

/** The arrow keys also click a choice, and must keep the focus in the switch. */
const focusAfterClick = ({ detail }: MouseEvent): void => void (detail > 0 && field.value?.focus());

/**
 * Handles another view's request to focus the input or run the search. On a production connection the user must start
 * the search manually, after seeing how much load it will cause.
 */
function handlePendingRequest(): void {
  if (search.pendingAction === 'run' && !access.value.production) start();
  search.pendingAction = null;
  if (group.isFocused.value && !isTypingAhead()) field.value?.focus();
}
onMounted(handlePendingRequest);
onActivated(handlePendingRequest);
watch(
  () => search.pendingAction,
  (request) => request === null || handlePendingRequest(),
  { flush: 'post' },
);
</script>

<template>
  <section class="search" :aria-label="toRegionLabel(t('search.view.search.name'))">
    <div class="top">
      <ViewHeader :label="t('search.view.search.name')" :title="summary">
        <template v-if="state.phase !== 'idle' && search.hits.length > 0" #tools>
          <SegmentedSwitch v-model="layout" :label="t('search.layout')" :options="layouts" />
          <Button
            v-if="byValue && access.capabilities.write"
            :icon="Replace"
            :disabled="search.nearMiss !== null"
            @click="replace"
            >{{ t('search.replace') }}</Button
          >
          <DropdownMenu :items="exportMenuItems" align="end"
            ><Button :icon="Download">{{ t('search.save') }}</Button></DropdownMenu
          >
          <DropdownMenu v-if="access.capabilities.write" :items="listMoreActions" align="end"
            ><IconButton :icon="Ellipsis" :label="t('search.matchActions')"
          /></DropdownMenu>
        </template>
        <template #about>
          <span v-if="summary" :role="walk.isActive ? undefined : 'status'">{{ formatScanProgress(state) }}</span>
          <span v-else>{{ t('search.intro') }}</span>
        </template>
      </ViewHeader>
      <SearchFilterInput
        ref="field"
        v-model="search.typed"
        :connection-id="connectionId"
        :problem="parsedInput.problem"
        :placeholder="t(scope === 'value' ? 'search.valuePlaceholder' : 'search.placeholder')"
        :has-results="state.phase !== 'idle' && search.hits.length > 0"
        @start="start()"
        @enter-results="hitTable?.focus()"
      >
        <SegmentedSwitch v-model="scope" :label="t('search.scope.label')" :options="scopes" @click="focusAfterClick" />
        <ScanControls v-if="access.capabilities.servers || walk.isActive" :walk="walk" />
      </SearchFilterInput>
      <SearchCostEstimate
        v-if="!isViewer() && (state.phase === 'idle' || scopedInput.trim() !== search.ran)"
        v-bind="cost"
        :walk="walk"
        :live="access.capabilities.servers"
      />
      <template v-if="state.phase !== 'idle'">
        <ProportionBar
          class="progress"
          :class="{ over: !walk.isActive }"
          variant="accent"
          :share="state.total ? state.counts.nodes / state.total : 0"
        />
        <ErrorNote v-if="state.failure" :failure="state.failure" :title="t('search.failed')"
          ><Button size="small" @click="start()">{{ t('common.retry') }}</Button></ErrorNote
        >
        <div v-if="waiting" role="status">
          <ul>
            <FindingRow
              severity="info"
              :title="t('search.waitsForEnd', { action: waiting.label })"
              :repair="t('common.cancel')"
              @repair="cancelWaiting"
            />
          </ul>
        </div>
        <ul v-if="search.nearMiss && access.capabilities.write">
          <FindingRow severity="warning" :title="search.nearMiss.text" :text="t('search.nearMiss')">
            <FilterMessage :message="search.nearMiss" />
          </FindingRow>
        </ul>
        <ul v-if="findsRecentChanges">
          <FindingRow
            severity="info"
            :title="t('search.missesChanges')"
            :repair="t('compare.showHistory')"
            @repair="openHistory(connectionId, searchedRoot, 'changes')"
          />
        </ul>
        <ul v-if="rawFormatNames">
          <FindingRow
            severity="info"
            :title="t('search.rawBytes')"
            :text="t('search.rawBytesText', { names: rawFormatNames })"
          />
        </ul>
        <ul v-if="outdated && (search.hits.length > 0 || state.phase === 'done')">
          <FindingRow
            severity="info"
            :title="t('search.outdated')"
            :text="t('search.outdatedText')"
            :repair="t('search.again')"
            @repair="start(search.ran)"
          />
        </ul>
      </template>
    </div>
    <SearchStartPage
      v-if="state.phase === 'idle'"
      :lately="workbench.getWorkspace(connectionId)?.searches ?? []"
      @fill="fill"
    />
    <template v-else>
      <SearchHitTable
        v-if="search.hits.length > 0"
        ref="hitTable"
        v-model:selection="selection"
        :connection-id="connectionId"
        :hits="search.hits"
        :actions="selectionActions"
        :grouped="layout === 'parents'"
        :excerpts="byValue"
        @open="openHit"
      />
      <EmptyState v-else-if="state.phase === 'done'" compact drawing="empty" :title="noneTitle" :text="noneText">
        <Button v-if="valueSearchFilter" size="small" @click="start(valueSearchFilter)">{{
          t('search.inValues')
        }}</Button>
      </EmptyState>
      <div class="notes">
        <ul v-if="state.counts.found > search.hits.length">
          <FindingRow severity="info" :title="count('search.more', search.hits.length)" :text="t('search.moreText')" />
        </ul>
        <SkippedNodeNotes :connection-id="connectionId" :counts="state.counts" />
      </div>
      <SelectionActionBar
        v-if="selection.names.size > 0"
        :count="selection.names.size"
        :items="selectionActions"
        @clear="selection = EMPTY_ROW_SELECTION"
      />
    </template>
  </section>
</template>

<style scoped>
.search {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.search > :not([role='toolbar']) {
  max-width: calc(var(--content-max) + 2 * var(--s-6));
}

.top {
  padding: 14px var(--s-6) 0;
}

.top .progress {
  display: flex;
  width: auto;
  height: 2px;
  margin: 6px 0;
}

.over {
  visibility: hidden;
}

.notes {
  padding: 0 var(--s-6);
}
</style>
