/**
 * What is on screen: the start page or one open connection, and for each connection its tabs, panes and panel.
 * Kept for each profile, so that a connection opened again looks as it was left.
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

/** One connection's part of the workbench. Whoever owns a field of the layout writes it here, and it is kept. */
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
  /** What is kept with a delay, by connection: at once when the page goes. */
  const unkept = new Map<string, () => void>();
  globalThis.addEventListener?.('pagehide', () => {
    for (const keepNow of unkept.values()) keepNow();
  });

  function start(own: Desk): void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    // Not of the component that happened to ask: it lasts until the connection is closed.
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

/** What can be done with the tabs of a desk. */
function tabActions(desk: (connectionId: string) => Desk | undefined) {
  const change = (connectionId: string, step: (set: TabSet) => TabSet): void => {
    const own = desk(connectionId);
    if (own !== undefined) own.set = step(own.set);
  };
  return {
    /** Opens a node: as a preview, or to stay with `keep`. */
    openNode(connectionId: string, path: string, stay = false): void {
      change(connectionId, (set) => openTab(set, path, stay));
      const own = desk(connectionId);
      if (own !== undefined) own.recent = [path, ...own.recent.filter((other) => other !== path)].slice(0, RECENT_MAX);
    },
    /** Opens a view as a tab: to stay, or as a preview. */
    openView: (connectionId: string, view: ViewTab, stay = true) =>
      change(connectionId, (set) => openTab(set, view, stay)),
    /** Shows a view in the panel below. */
    showPanel(connectionId: string, view: ViewName): void {
      const own = desk(connectionId);
      if (own !== undefined) Object.assign(own, { panelOpen: true, panel: view });
    },
    keepTab: (connectionId: string, path: string) => change(connectionId, (set) => keepTab(set, path)),
    /** Closes at once; ask first where the tab is dirty (`dialogs`: closeTab). */
    closeTab: (connectionId: string, path: string) => change(connectionId, (set) => closeTab(set, path)),
    closeOthers: (connectionId: string, path: string | null) => change(connectionId, (set) => closeOthers(set, path)),
    /** Said by the editor: whether a node has edits that are not saved. */
    setDirty: (connectionId: string, path: string, dirty: boolean) =>
      change(connectionId, (set) => markDirty(set, path, dirty)),
    go: (connectionId: string, step: -1 | 1) => change(connectionId, (set) => goInHistory(set, step)),
    canGo: (connectionId: string, step: -1 | 1): boolean => canGo(desk(connectionId)?.set ?? NO_TABS, step),
    /** To the tab at the right (1) or left (-1). */
    step(connectionId: string, step: -1 | 1): void {
      change(connectionId, (set) => {
        const next = neighbour(set, step);
        return next === null ? set : openTab(set, next, false);
      });
    },
    tabsOf: (connectionId: string): readonly Tab[] => desk(connectionId)?.set.tabs ?? [],
    /** What the active tab shows: the path of a node, or the name of a view. */
    activeTab: (connectionId: string): string | null => desk(connectionId)?.set.active ?? null,
    /** The node that is open; null also where a view is. */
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
  /** The connection on screen; null is the start page. */
  const shownId = ref<string | null>(null);
  const shown = computed(() => (shownId.value === null ? undefined : connections.byId.get(shownId.value)));

  const desk = (connectionId: string): Desk | undefined => desks.get(connectionId);

  function adopt(state: ConnectionState): void {
    if (desks.has(state.connectionId)) return;
    desks.set(state.connectionId, deskOf(state));
    // The map returns the reactive proxy, which is the object that must be watched.
    autosave.start(desks.get(state.connectionId) as Desk);
  }

  /** Shows a connection, or the start page. */
  function show(connectionId: string | null): void {
    useActivityStore().hide();
    const state = connectionId === null ? undefined : connections.byId.get(connectionId);
    if (state !== undefined) adopt(state);
    shownId.value = state === undefined ? null : connectionId;
  }

  /** Opens a saved connection, or shows it where it is open already. @throws ApiError */
  async function openProfile(profileId: string): Promise<void> {
    const open = connections.list.find((state) => state.profileId === profileId);
    show((open ?? (await connections.open(profileId))).connectionId);
  }

  /** The connection beside the one on screen, around the ends. */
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
