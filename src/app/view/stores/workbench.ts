/**
 * The store for the workbench: which connection is shown, and the tabs, panes and bottom panel of each connection. The
 * layout is saved per profile, so a connection reopens as the user left it.
 */

import { defineStore } from 'pinia';
import { computed, effectScope, reactive, ref, watch, type EffectScope } from 'vue';
import type { ConnectionState } from '../../contract/connections.ts';
import {
  canNavigateTabHistory,
  closeOtherTabs,
  closeTab,
  navigateTabHistory,
  isNonZnodeTabPath,
  pinTab,
  markTabDirty,
  getAdjacentTabPath,
  EMPTY_TAB_SET,
  openTab,
  type WorkbenchTab,
  type TabSet,
} from '../base/tab-set.ts';
import { useActivityStore } from './activity.ts';
import { onConnectionClosed } from './connection-state.ts';
import { useConnectionsStore } from './connections.ts';
import type { ViewName, ViewTabId } from '../i18n/command-name.ts';
import { loadWorkbenchLayout, saveWorkbenchLayout, type WorkbenchLayout } from './layout.ts';

type MutableLayout = { -readonly [Key in Exclude<keyof WorkbenchLayout, 'tabs' | 'active'>]: WorkbenchLayout[Key] };

/** The workbench state of one connection. Changes to its layout fields are saved automatically. */
export interface ConnectionWorkspace extends MutableLayout {
  readonly connectionId: string;
  readonly profileId: string;
  set: TabSet;
}

const MAX_RECENT_PATHS = 30;
const SAVE_DEBOUNCE_MS = 400;

function loadWorkspace({ connectionId, profileId }: ConnectionState): ConnectionWorkspace {
  const { tabs, active, ...layout } = loadWorkbenchLayout(profileId);
  const opened = tabs.reduce((set, path) => openTab(set, path, true), EMPTY_TAB_SET);
  const set = active === null ? opened : openTab(opened, active, true);
  return {
    ...layout,
    connectionId,
    profileId,
    set: { ...set, history: active === null ? [] : [active], at: active === null ? -1 : 0 },
  };
}

function saveWorkspace({ connectionId: _connectionId, profileId, set, ...layout }: ConnectionWorkspace): void {
  const tabs = set.tabs
    .filter(({ path, preview }) => !preview || (isNonZnodeTabPath(path) && path === set.active))
    .map(({ path }) => path);
  saveWorkbenchLayout(profileId, { tabs, active: set.active, ...layout });
}

/** Saves the layout of a connection shortly after each change. */
function createLayoutAutosave() {
  const scopes = new Map<string, EffectScope>();
  /** The delayed saves, by connection. They run immediately when the page is unloaded. */
  const pendingSaves = new Map<string, () => void>();
  globalThis.addEventListener?.('pagehide', () => {
    for (const saveNow of pendingSaves.values()) saveNow();
  });

  function start(workspace: ConnectionWorkspace): void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    // Use a detached scope, because the watcher must outlive the calling component and last until the connection
    // closes.
    const scope = effectScope(true);
    scopes.set(workspace.connectionId, scope);
    scope.run(() =>
      watch(
        () => ({ ...workspace }),
        () => {
          clearTimeout(timer);
          const saveNow = (): void => {
            clearTimeout(timer);
            pendingSaves.delete(workspace.connectionId);
            saveWorkspace(workspace);
          };
          pendingSaves.set(workspace.connectionId, saveNow);
          timer = setTimeout(saveNow, SAVE_DEBOUNCE_MS);
        },
      ),
    );
  }

  function stop(connectionId: string): void {
    scopes.get(connectionId)?.stop();
    scopes.delete(connectionId);
  }

  return { start, stop };
}

/** Creates the store's actions for a connection's tabs. */
function createTabActions(getWorkspace: (connectionId: string) => ConnectionWorkspace | undefined) {
  const change = (connectionId: string, step: (set: TabSet) => TabSet): void => {
    const workspace = getWorkspace(connectionId);
    if (workspace !== undefined) workspace.set = step(workspace.set);
  };
  return {
    /** Opens a znode in a preview tab, or in a permanent tab if `pin` is true. */
    openNode(connectionId: string, path: string, pin = false): void {
      change(connectionId, (set) => openTab(set, path, pin));
      const workspace = getWorkspace(connectionId);
      if (workspace !== undefined)
        workspace.recent = [path, ...workspace.recent.filter((other) => other !== path)].slice(0, MAX_RECENT_PATHS);
    },
    /** Opens a view in a permanent tab, or in a preview tab if `pin` is false. */
    openView: (connectionId: string, view: ViewTabId, pin = true) =>
      change(connectionId, (set) => openTab(set, view, pin)),
    /** Opens a znode or view in the other editor group, and splits the editor area if necessary. */
    openBeside: (connectionId: string, path: string) => change(connectionId, (set) => openTab(set, path, true)),
    /** Collapses the bottom panel. */
    hidePanel(connectionId: string): void {
      const workspace = getWorkspace(connectionId);
      if (workspace !== undefined) workspace.panelOpen = false;
    },
    /** Shows a view in the bottom panel. */
    showPanel(connectionId: string, view: ViewName): void {
      const workspace = getWorkspace(connectionId);
      if (workspace !== undefined) Object.assign(workspace, { panelOpen: true, panel: view });
    },
    pinTab: (connectionId: string, path: string) => change(connectionId, (set) => pinTab(set, path)),
    /** Closes a tab without confirmation. For a tab with unsaved edits, open the `closeTab` dialog instead. */
    closeTab: (connectionId: string, path: string) => change(connectionId, (set) => closeTab(set, path)),
    closeOthers: (connectionId: string, path: string | null) =>
      change(connectionId, (set) => closeOtherTabs(set, path)),
    /** Sets whether a tab has unsaved edits. The editor calls this. */
    setDirty: (connectionId: string, path: string, dirty: boolean) =>
      change(connectionId, (set) => markTabDirty(set, path, dirty)),
    go: (connectionId: string, step: -1 | 1) => change(connectionId, (set) => navigateTabHistory(set, step)),
    canGo: (connectionId: string, step: -1 | 1): boolean =>
      canNavigateTabHistory(getWorkspace(connectionId)?.set ?? EMPTY_TAB_SET, step),
    /** Activates the next (1) or previous (-1) tab. */
    stepTab(connectionId: string, step: -1 | 1): void {
      change(connectionId, (set) => {
        const next = getAdjacentTabPath(set, step);
        return next === null ? set : openTab(set, next, false);
      });
    },
    tabsOf: (connectionId: string): readonly WorkbenchTab[] => getWorkspace(connectionId)?.set.tabs ?? [],
    /** Returns the znode path or view name of the active tab, or null if there is no tab. */
    activeTab: (connectionId: string): string | null => getWorkspace(connectionId)?.set.active ?? null,
    /**
     * Returns the path of the znode in the active tab. Returns null if no tab is open, or if the active tab shows
     * something other than a znode.
     */
    activePath(connectionId: string): string | null {
      const active = getWorkspace(connectionId)?.set.active ?? null;
      return active === null || isNonZnodeTabPath(active) ? null : active;
    },
  };
}

export const useWorkbenchStore = defineStore('workbench', () => {
  const connections = useConnectionsStore();
  const workspaces = reactive(new Map<string, ConnectionWorkspace>());
  const autosave = createLayoutAutosave();
  /** The ID of the connection that is shown, or null for the start page. */
  const shownId = ref<string | null>(null);
  const shown = computed(() => (shownId.value === null ? undefined : connections.byId.get(shownId.value)));

  const getWorkspace = (connectionId: string): ConnectionWorkspace | undefined => workspaces.get(connectionId);

  function ensureWorkspace(state: ConnectionState): void {
    if (workspaces.has(state.connectionId)) return;
    workspaces.set(state.connectionId, loadWorkspace(state));
    // Read the workspace back from the map. The map returns a reactive proxy, and Vue can watch only that proxy.
    autosave.start(workspaces.get(state.connectionId) as ConnectionWorkspace);
  }

  /** Shows a connection, or the start page if `connectionId` is null. */
  function show(connectionId: string | null): void {
    useActivityStore().hide();
    const state = connectionId === null ? undefined : connections.byId.get(connectionId);
    if (state !== undefined) ensureWorkspace(state);
    shownId.value = state === undefined ? null : connectionId;
  }

  /**
   * Opens a saved connection, or switches to it if it is already open.
   *
   * @throws ApiError if the connection cannot be opened.
   */
  async function openProfile(profileId: string): Promise<void> {
    const open = connections.list.find((state) => state.profileId === profileId);
    show((open ?? (await connections.open(profileId))).connectionId);
  }

  /** Switches to the next (1) or previous (-1) open connection, wrapping around. */
  function stepConnection(step: -1 | 1): void {
    const { list } = connections;
    const at = list.findIndex(({ connectionId }) => connectionId === shownId.value);
    const next = list[(at + step + list.length) % list.length];
    if (next !== undefined) show(next.connectionId);
  }

  onConnectionClosed((connectionId) => {
    workspaces.delete(connectionId);
    autosave.stop(connectionId);
    if (shownId.value === connectionId) show(connections.list.at(-1)?.connectionId ?? null);
  });

  return {
    shownId,
    shown,
    getWorkspace,
    ensureWorkspace,
    show,
    openProfile,
    stepConnection,
    ...createTabActions(getWorkspace),
  };
});
