/**
 * The store for the workbench: the editor groups with their tabs, and the sidebar and bottom panel of each connection.
 * The layout is saved per profile, so a connection reopens as the user left it.
 */

import { defineStore } from 'pinia';
import { computed, onScopeDispose, reactive, shallowRef, watch, type Ref } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import {
  addConnection,
  getActiveTab,
  getFocusedConnectionId,
  getSavedTabs,
  listGroupTabs,
  NO_EDITOR_GROUPS,
  removeConnection,
  type EditorGroups,
  type SavedTabs,
  type TabRef,
} from '../editor-groups.ts';
import { focusTreeOf } from '../editor-focus.ts';
import { HOME_VIEW, listConnectionViews } from '#app/shared/view/base/views.ts';
import type { ViewName } from '#app/shared/view/i18n/command-name.ts';
import { useActivityPageStore } from './activity-page.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { startLayoutAutosave } from './layout-autosave.ts';
import { loadWorkbenchLayout, selectTabModes, type WorkbenchLayout } from './layout.ts';
import { useStandaloneViewStore } from './standalone-view.ts';
import { createGroupActions, createTabActions } from './workbench-tabs.ts';

type MutableLayout = { -readonly [Key in Exclude<keyof WorkbenchLayout, keyof SavedTabs>]: WorkbenchLayout[Key] };

/** The workbench state of one connection, apart from its tabs. Changes are saved automatically. */
export interface ConnectionWorkspace extends MutableLayout {
  readonly connectionId: string;
  readonly profileId: string;
}

const MAX_RECENT_PATHS = 30;

/** Loads, saves and drops the workspace and the tabs of each open connection. */
function createWorkspaces(groups: Ref<EditorGroups>) {
  const workspaces = reactive(new Map<string, ConnectionWorkspace>());
  const autosaveStoppers = new Map<string, () => void>();
  /** For each connection, the tabs that were in front on connecting, and that the user has not opened since. */
  const restoredPaths = new Map<string, Set<string | null>>();
  const isRestoredTab = (connectionId: string, path: string): boolean =>
    restoredPaths.get(connectionId)?.has(path) === true;
  const getWorkspace = (connectionId: string): ConnectionWorkspace | undefined => workspaces.get(connectionId);

  function ensureWorkspace(state: ConnectionState): void {
    const { connectionId, profileId } = state;
    if (workspaces.has(connectionId)) return;

    const { tabs, active, rightTabs, rightActive, previewTabs, ...layout } = loadWorkbenchLayout(profileId);
    const hasHome = listConnectionViews(state).some(({ name }) => name === HOME_VIEW);
    const leftTabs = tabs.length === 0 && hasHome && !rightTabs.includes(HOME_VIEW) ? [HOME_VIEW] : tabs;
    const saved = { tabs: leftTabs, active, rightTabs, rightActive, previewTabs };

    restoredPaths.set(connectionId, new Set([active, rightActive]));
    groups.value = addConnection(groups.value, connectionId, saved);

    const workspace = reactive({ ...layout, connectionId, profileId });
    workspaces.set(connectionId, workspace);

    const getLayout = (): WorkbenchLayout => {
      const { connectionId: _connectionId, profileId: _profileId, ...fields } = workspace;
      return { ...getSavedTabs(groups.value, connectionId), ...fields };
    };
    autosaveStoppers.set(connectionId, startLayoutAutosave(profileId, getLayout));
  }

  function dropWorkspace(connectionId: string): void {
    autosaveStoppers.get(connectionId)?.();
    autosaveStoppers.delete(connectionId);
    workspaces.delete(connectionId);
    restoredPaths.delete(connectionId);
  }

  // The autosave has a detached scope, and would otherwise write the layout after the store has been disposed of.
  onScopeDispose(() => autosaveStoppers.forEach((stop) => stop()));

  const update = (connectionId: string, fields: Partial<MutableLayout>): void =>
    void Object.assign(getWorkspace(connectionId) ?? {}, fields);

  function recordRecentPath({ connectionId, path }: TabRef): void {
    restoredPaths.get(connectionId)?.delete(path);
    const others = getWorkspace(connectionId)?.recent.filter((other) => other !== path) ?? [];
    update(connectionId, { recent: [path, ...others].slice(0, MAX_RECENT_PATHS) });
  }

  watch(groups, (now) => {
    for (const workspace of workspaces.values()) {
      const { tabs, rightTabs } = getSavedTabs(now, workspace.connectionId);
      workspace.childrenModeByPath = selectTabModes(workspace.childrenModeByPath, [...tabs, ...rightTabs]);
    }
  });

  // The sidebar and the panel follow the focus. They keep their sizes, or a click into a group would move its target.
  watch(
    groups,
    (now, before) => {
      const from = getFocusedConnectionId(before);
      const to = getFocusedConnectionId(now);
      const previous = getWorkspace(from ?? '');
      if (to === null || to === from || now.leftId !== before.leftId || previous === undefined) return;
      const { treePx, isTreeHidden, panelOpen, panelShare, panel, rightShare } = previous;
      update(to, { treePx, isTreeHidden, panelOpen, panelShare, panel, rightShare });
    },
    { flush: 'sync' },
  );

  return { getWorkspace, ensureWorkspace, dropWorkspace, update, recordRecentPath, isRestoredTab };
}

/** Creates the actions that select the connection of a group. */
function createConnectionActions(groups: Ref<EditorGroups>, ensureWorkspace: (state: ConnectionState) => void) {
  const connections = useConnectionsStore();

  /** Shows a connection in the left group and focuses it, or shows the start page if `connectionId` is null. */
  function showOnLeft(connectionId: string | null): void {
    useActivityPageStore().hide();
    useStandaloneViewStore().name = null;
    const state = connections.byId.get(connectionId ?? '');
    if (state !== undefined) ensureWorkspace(state);
    groups.value = { ...groups.value, leftId: state?.connectionId ?? null, focus: 'left' };
  }

  /** Like `showOnLeft`, but does nothing if the focused group already shows the connection. */
  function show(connectionId: string | null): void {
    if (connectionId === null || connectionId !== getFocusedConnectionId(groups.value)) showOnLeft(connectionId);
  }

  /**
   * Opens a saved connection, or switches to it if it is already open, and focuses its tree.
   *
   * @param isChosen Whether the user has just chosen it by name. Otherwise production opens read-only.
   * @throws ApiError if the connection cannot be opened.
   */
  async function openProfile(profileId: string, isChosen = false): Promise<void> {
    const open = connections.list.find((state) => state.profileId === profileId);
    const { connectionId } = open ?? (await connections.open(profileId, isChosen));
    show(connectionId);
    focusTreeOf(connectionId);
  }

  /** Reopens a connection, and shows its replacement if it was retargeted. @throws ApiError if the call fails. */
  async function reopen(connectionId: string, checksTarget = false): Promise<void> {
    const reopened = await connections.reopen(connectionId, checksTarget);
    if (reopened.connectionId !== connectionId) show(reopened.connectionId);
  }

  /** Switches to the next (1) or previous (-1) open connection, wrapping around. */
  function stepConnection(step: -1 | 1): void {
    const { list } = connections;
    const at = list.findIndex(({ connectionId }) => connectionId === getFocusedConnectionId(groups.value));
    const next = list[(at + step + list.length) % list.length];
    if (next !== undefined) show(next.connectionId);
  }

  return { showOnLeft, show, openProfile, reopen, stepConnection };
}

export const useWorkbenchStore = defineStore('workbench', () => {
  const connections = useConnectionsStore();
  const groups = shallowRef(NO_EDITOR_GROUPS);
  const { getWorkspace, ensureWorkspace, dropWorkspace, update, recordRecentPath, isRestoredTab } =
    createWorkspaces(groups);
  function prepare(connectionId: string): void {
    const state = connections.byId.get(connectionId);
    if (state !== undefined) ensureWorkspace(state);
  }
  const tabActions = createTabActions(groups, prepare, recordRecentPath);
  const groupActions = createGroupActions(groups, prepare);

  /** The ID of the focused group's connection, or null for the start page. */
  const shownId = computed(() => getFocusedConnectionId(groups.value));
  const leftId = computed(() => groups.value.leftId);
  const rightId = computed(() => getActiveTab(groups.value, 'right')?.connectionId ?? null);

  /** Moves a connection's active tab to the right group. */
  function showOnRight(connectionId: string): void {
    const state = connections.byId.get(connectionId);
    if (state === undefined) return;
    ensureWorkspace(state);
    const path = tabActions.activeTab(connectionId) ?? (state.source === undefined ? HOME_VIEW : '/');
    groupActions.moveTab({ connectionId, path }, 'right');
  }

  onConnectionClosed((connectionId) => {
    dropWorkspace(connectionId);
    const next = connections.byId.get(rightId.value ?? '') ?? connections.list.at(-1);
    const replacesLeft = leftId.value === connectionId;
    if (replacesLeft && next !== undefined) ensureWorkspace(next);
    groups.value = removeConnection(groups.value, connectionId, next?.connectionId ?? null);
    if (replacesLeft && tabActions.tabsOf(leftId.value ?? '').length > 0 && getActiveTab(groups.value, 'left') === null)
      groupActions.joinGroups();
  });

  return {
    groups: computed(() => groups.value),
    isTreeHidden: computed({
      get: () => getWorkspace(shownId.value ?? '')?.isTreeHidden === true,
      set: (isTreeHidden) => update(shownId.value ?? '', { isTreeHidden }),
    }),
    shownId,
    shown: computed(() => connections.byId.get(shownId.value ?? '')),
    leftId,
    rightId,
    /** The connections of the groups' active tabs. */
    visibleIds: computed(() => (leftId.value === null ? [] : [leftId.value, rightId.value ?? leftId.value])),
    /** Whether the groups have tabs of different connections. Tabs, dialogs and the panel then name their connection. */
    isMixed: computed(
      () =>
        leftId.value !== null && listGroupTabs(groups.value, 'right').some((tab) => tab.connectionId !== leftId.value),
    ),
    getWorkspace,
    ensureWorkspace,
    isRestoredTab,
    showOnRight,
    forgetRecentPaths: (connectionId: string, paths: readonly string[]) =>
      update(connectionId, {
        recent: getWorkspace(connectionId)?.recent.filter((path) => !paths.includes(path)) ?? [],
      }),
    /** Shows a view in the bottom panel. */
    showPanel: (connectionId: string, panel: ViewName) => update(connectionId, { panelOpen: true, panel }),
    hidePanel: (connectionId: string) => update(connectionId, { panelOpen: false }),
    ...createConnectionActions(groups, ensureWorkspace),
    ...tabActions,
    ...groupActions,
  };
});
