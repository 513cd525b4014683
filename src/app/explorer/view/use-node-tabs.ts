/** Holds the sub-tabs of the znode editor and the selected one. */

import { computed, ref, shallowRef, watch, type Ref } from 'vue';
import type { ValueMatch } from '#core/values/value-match.ts';
import { historyRequest, type ComparedVersions, type HistoryMode } from '../../compare/view/changes/open-history.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAclStore } from '../../acl/view/stores/acl.ts';
import { getSourceCapabilities, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { getServerValue, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import { childrenModeExtensions, znodeViewTabExtensions } from '../../znodes/view/extensions.ts';
import { chooseInitialTab, chosenTabs, nodeTabRequest, type NodeViewTab } from './node-tabs.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { listUnsavedDescendants } from './stores/unsaved.ts';

function useAvailableTabs(connectionId: string, path: string, doc: Readonly<Ref<NodeEditorState>>) {
  const { t } = useText();
  const { number } = useFormat();
  const connections = useConnectionsStore();

  const addedTabs = computed(() => {
    const connection = connections.byId.get(connectionId);
    return connection === undefined ? [] : znodeViewTabExtensions.items.filter(({ when }) => when(connection));
  });
  // The row in the tree provides the count until the znode has been read, so that the labels after it do not move.
  const expectedStat = useTreeStore().of(connectionId).getStat(path);
  const childCount = computed(
    () => (getServerValue(doc.value)?.stat ?? (doc.value.failure === null ? expectedStat : null))?.numChildren,
  );
  const isLive = computed(() => getSourceCapabilities(connections.byId.get(connectionId)).write);
  const tabs = computed((): { value: NodeViewTab; label: string; note?: string | undefined }[] => [
    { value: 'data', label: t('node.tabs.data') },
    {
      value: 'children',
      label: t('node.tabs.children'),
      note: childCount.value === undefined ? undefined : number(childCount.value),
    },
    { value: 'acl', label: t('node.tabs.acl') },
    // A znode in a file never changes, so it has no watchers and no history.
    ...(isLive.value ? [{ value: 'watch', label: t('node.tabs.watch') }] : []),
    ...(isLive.value || isViewer() ? [{ value: 'history', label: t('node.tabs.history') }] : []),
    ...addedTabs.value.map(({ id, label }) => ({ value: id, label: t(label) })),
  ]);
  return { tabs, addedTabs };
}

/** Records the mode in which a tab shows its children, so that a reload restores it. */
function keepChildrenModeSaved(connectionId: string, path: string, getMode: () => string): void {
  const workspace = useWorkbenchStore().getWorkspace(connectionId);
  if (workspace === undefined) return;
  watch(
    getMode,
    (mode) => {
      const { [path]: _previous, ...others } = workspace.childrenModeByPath;
      workspace.childrenModeByPath = mode === 'list' ? others : { ...others, [path]: mode };
    },
    { immediate: true },
  );
}

/** Returns the mode of the History tab, which is null until a request or the tab itself has chosen one. */
function useHistoryRequests(connectionId: string, path: string, selectedTab: Ref<NodeViewTab | null>) {
  const mode = ref<HistoryMode | null>(null);
  const comparedVersions = shallowRef<ComparedVersions | null>(null);
  watch(
    historyRequest,
    (request) => {
      if (request?.connectionId !== connectionId || request.path !== path) return;
      selectedTab.value = 'history';
      mode.value = request.mode ?? mode.value;
      comparedVersions.value = request.compared ?? null;
      historyRequest.value = null;
    },
    { immediate: true },
  );
  return {
    historyMode: mode,
    selectHistoryMode: (next: HistoryMode) => void (mode.value = next),
    comparedVersions,
    endComparisonRequest: () => void (comparedVersions.value = null),
  };
}

export function useNodeTabs(connectionId: string, path: string, doc: Readonly<Ref<NodeEditorState>>) {
  const acls = useAclStore();
  const { tabs, addedTabs } = useAvailableTabs(connectionId, path, doc);
  const editedTabs = computed(() => [
    ...(doc.value.draft !== null ? (['data'] as const) : []),
    ...(listUnsavedDescendants(connectionId, path).length > 0 ? (['children'] as const) : []),
    ...(acls.isAclDirty(connectionId, path) ? (['acl'] as const) : []),
  ]);

  const workspace = useWorkbenchStore().getWorkspace(connectionId);
  const savedMode = workspace?.childrenModeByPath[path];
  const chosenTab = savedMode === undefined ? (chosenTabs.get(connectionId) ?? 'data') : 'children';
  // Until the znode has been read, its row in the tree predicts the sub-tab.
  const expectedTab = chooseInitialTab(chosenTab, useTreeStore().of(connectionId).getStat(path));
  const selectedTab = ref<NodeViewTab | null>(editedTabs.value[0] ?? null);
  const activeTab = computed<NodeViewTab>(
    () => tabs.value.find(({ value }) => value === (selectedTab.value ?? expectedTab))?.value ?? 'data',
  );
  const findEditedMode = () => childrenModeExtensions.items.find(({ hasEdits }) => hasEdits(connectionId, path))?.id;
  const selectedMode = ref<string>(findEditedMode() ?? savedMode ?? workspace?.childrenMode ?? 'list');
  const requestedMatch = shallowRef<ValueMatch | null>(null);

  function selectTab(tab: NodeViewTab): void {
    selectedTab.value = tab;
    chosenTabs.set(connectionId, tab);
  }

  function selectChildrenMode(mode: string): void {
    selectedMode.value = mode;
    if (workspace !== undefined) workspace.childrenMode = mode;
  }

  function showEdits(tab: NodeViewTab): void {
    selectedTab.value = tab;
    selectedMode.value = findEditedMode() ?? selectedMode.value;
  }

  watch(
    [() => acls.tabRequest, nodeTabRequest],
    ([aclRequest, request]) => {
      if (aclRequest?.connectionId === connectionId && aclRequest.path === path) {
        selectedTab.value = 'acl';
        acls.tabRequest = null;
      }
      if (request?.connectionId !== connectionId || request.path !== path) return;
      selectedTab.value = request.tab;
      selectedMode.value = request.childrenMode ?? selectedMode.value;
      requestedMatch.value = request.match ?? null;
      nodeTabRequest.value = null;
    },
    { immediate: true },
  );
  keepChildrenModeSaved(connectionId, path, () => (activeTab.value === 'children' ? selectedMode.value : 'list'));
  // Only the first read selects a sub-tab, so that another client's write never switches it.
  watch(
    doc,
    (state) => {
      if (state.base !== null) selectedTab.value ??= chooseInitialTab(chosenTab, state.base.stat);
      else if (state.failure?.code === 'NoNode')
        selectedTab.value ??= addedTabs.value.find(({ isPreferred }) => isPreferred)?.id ?? null;
    },
    { immediate: true },
  );

  return {
    tabs,
    addedTabs,
    editedTabs,
    activeTab,
    selectTab,
    childrenMode: selectedMode,
    selectChildrenMode,
    showEdits,
    ...useHistoryRequests(connectionId, path, selectedTab),
    requestedMatch,
    endMatchRequest: () => void (requestedMatch.value = null),
  };
}
