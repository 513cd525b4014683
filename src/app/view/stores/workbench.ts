/**
 * The store for the workbench: which connection is shown, and the tabs, panes and bottom panel of each connection. The
 * layout is saved per profile, so a connection reopens as the user left it.
 */

import { defineStore } from 'pinia';
import { computed, effectScope, reactive, ref, watch, type EffectScope } from 'vue';
import type { ConnectionState } from '../../contract/connections.ts';
import {
  canGo,
  closeOthers,
  closeTab,
  goInHistory,
  isView,
  keepTab,
  markDirty,
  neighbour,
  NO_TABS,
  openTab,
  type Tab,
  type TabSet,
} from '../base/tab-set.ts';
import { useActivityStore } from './activity.ts';
import { onConnectionClosed } from './connection-state.ts';
import { useConnectionsStore } from './connections.ts';
import type { ViewName, ViewTab } from '../i18n/command-name.ts';
import { loadLayout, saveLayout, type Layout } from './layout.ts';

type Kept = { -readonly [Key in Exclude<keyof Layout, 'tabs' | 'active'>]: Layout[Key] };

/** The workbench state of one connection. Changes to its layout fields are saved automatically. */
export interface Desk extends Kept {
  readonly connectionId: string;
  readonly profileId: string;
  set: TabSet;
}

const RECENT_MAX = 30;
const SAVE_AFTER_MS = 400;

function deskOf({ connectionId, profileId }: ConnectionState): Desk {
  const { tabs, active, ...kept } = loadLayout(profileId);
  const opened = tabs.reduce((set, path) => openTab(set, path, true), NO_TABS);
  const set = active === null ? opened : openTab(opened, active, true);
  return {
    ...kept,
    connectionId,
    profileId,
    set: { ...set, history: active === null ? [] : [active], at: active === null ? -1 : 0 },
  };
}

function keep({ connectionId: _connectionId, profileId, set, ...kept }: Desk): void {
  const tabs = set.tabs
    .filter(({ path, preview }) => !preview || (isView(path) && path === set.active))
    .map(({ path }) => path);
  saveLayout(profileId, { tabs, active: set.active, ...kept });
}

/** Saves the layout of a connection shortly after each change. */
function createLayoutAutosave() {
  const scopes = new Map<string, EffectScope>();
  /** The delayed saves, by connection. They run immediately when the page is unloaded. */
  const unkept = new Map<string, () => void>();
  globalThis.addEventListener?.('pagehide', () => {
    for (const keepNow of unkept.values()) keepNow();
  });

  function start(own: Desk): void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    // Use a detached scope, because the watcher must outlive the calling component and last until the connection
    // closes.
    const scope = effectScope(true);
    scopes.set(own.connectionId, scope);
    scope.run(() =>
      watch(
        () => ({ ...own }),
        () => {
          clearTimeout(timer);
          const keepNow = (): void => {
            clearTimeout(timer);
            unkept.delete(own.connectionId);
            keep(own);
          };
          unkept.set(own.connectionId, keepNow);
          timer = setTimeout(keepNow, SAVE_AFTER_MS);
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
function tabActions(desk: (connectionId: string) => Desk | undefined) {
  const change = (connectionId: string, step: (set: TabSet) => TabSet): void => {
    const own = desk(connectionId);
    if (own !== undefined) own.set = step(own.set);
  };
  return {
    /** Opens a znode in a preview tab, or in a permanent tab if `pin` is true. */
    openNode(connectionId: string, path: string, stay = false): void {
      change(connectionId, (set) => openTab(set, path, stay));
      const own = desk(connectionId);
      if (own !== undefined) own.recent = [path, ...own.recent.filter((other) => other !== path)].slice(0, RECENT_MAX);
    },
    /** Opens a view in a permanent tab, or in a preview tab if `pin` is false. */
    openView: (connectionId: string, view: ViewTab, stay = true) =>
      change(connectionId, (set) => openTab(set, view, stay)),
    /** Shows a view in the bottom panel. */
    showPanel(connectionId: string, view: ViewName): void {
      const own = desk(connectionId);
      if (own !== undefined) Object.assign(own, { panelOpen: true, panel: view });
    },
    keepTab: (connectionId: string, path: string) => change(connectionId, (set) => keepTab(set, path)),
    /** Closes a tab without confirmation. For a tab with unsaved edits, open the `closeTab` dialog instead. */
    closeTab: (connectionId: string, path: string) => change(connectionId, (set) => closeTab(set, path)),
    closeOthers: (connectionId: string, path: string | null) => change(connectionId, (set) => closeOthers(set, path)),
    /** Sets whether a tab has unsaved edits. The editor calls this. */
    setDirty: (connectionId: string, path: string, dirty: boolean) =>
      change(connectionId, (set) => markDirty(set, path, dirty)),
    go: (connectionId: string, step: -1 | 1) => change(connectionId, (set) => goInHistory(set, step)),
    canGo: (connectionId: string, step: -1 | 1): boolean => canGo(desk(connectionId)?.set ?? NO_TABS, step),
    /** Activates the next (1) or previous (-1) tab. */
    step(connectionId: string, step: -1 | 1): void {
      change(connectionId, (set) => {
        const next = neighbour(set, step);
        return next === null ? set : openTab(set, next, false);
      });
    },
    tabsOf: (connectionId: string): readonly Tab[] => desk(connectionId)?.set.tabs ?? [],
    /** Returns the znode path or view name of the active tab, or null if there is no tab. */
    activeTab: (connectionId: string): string | null => desk(connectionId)?.set.active ?? null,
    /** Returns the path of the active tab's znode, or null if there is no tab or the tab shows a view. */
    activePath(connectionId: string): string | null {
      const active = desk(connectionId)?.set.active ?? null;
      return active === null || isView(active) ? null : active;
    },
  };
}

export const useWorkbenchStore = defineStore('workbench', () => {
  const connections = useConnectionsStore();
  const desks = reactive(new Map<string, Desk>());
  const autosave = createLayoutAutosave();
  /** The ID of the connection that is shown, or null for the start page. */
  const shownId = ref<string | null>(null);
  const shown = computed(() => (shownId.value === null ? undefined : connections.byId.get(shownId.value)));

  const desk = (connectionId: string): Desk | undefined => desks.get(connectionId);

  function adopt(state: ConnectionState): void {
    if (desks.has(state.connectionId)) return;
    desks.set(state.connectionId, deskOf(state));
    // The map returns the reactive proxy, which is the object that must be watched.
    autosave.start(desks.get(state.connectionId) as Desk);
  }

  /** Shows a connection, or the start page if `connectionId` is null. */
  function show(connectionId: string | null): void {
    useActivityStore().hide();
    const state = connectionId === null ? undefined : connections.byId.get(connectionId);
    if (state !== undefined) adopt(state);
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
    desks.delete(connectionId);
    autosave.stop(connectionId);
    if (shownId.value === connectionId) show(connections.list.at(-1)?.connectionId ?? null);
  });

  return { shownId, shown, desk, adopt, show, openProfile, stepConnection, ...tabActions(desk) };
});
