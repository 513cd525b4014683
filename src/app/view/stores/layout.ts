/** How a person left the workbench of a connection: kept for each profile in the browser's storage, in one small entry. */

import { isView } from '../base/tab-set.ts';
import { NATURAL, type NameOrder } from '../base/tree/name-order.ts';
import { findView } from '../base/views.ts';
import { viewOfTab, type ViewName } from '../i18n/command-name.ts';

export interface Layout {
  /** Paths of nodes and names of views. */
  readonly tabs: readonly string[];
  readonly active: string | null;
  /** Pixels of the width that the tree takes. */
  readonly treePx: number;
  /** Percent of the height that the panel takes. */
  readonly panelShare: number;
  readonly panelOpen: boolean;
  readonly panel: ViewName;
  readonly expanded: readonly string[];
  /** Paths opened directly, shown as roots of their own. */
  readonly roots: readonly string[];
  /** Of the tree. */
  readonly order: NameOrder;
  readonly recent: readonly string[];
  readonly favourites: readonly string[];
  /** Filters that were searched by, newest first. */
  readonly searches: readonly string[];
  /** The node below which something was last copied or moved. */
  readonly lastFolder: string | null;
  /** The node that was last shown as configuration. */
  readonly configuration: string | null;
  /** The note on the servers' whitelist was dismissed. */
  readonly knowsWhitelist: boolean;
}

export const DEFAULT_LAYOUT: Layout = {
  tabs: [],
  active: null,
  treePx: 280,
  panelShare: 32,
  panelOpen: false,
  panel: 'feed',
  expanded: ['/'],
  roots: [],
  order: NATURAL,
  recent: [],
  favourites: [],
  searches: [],
  lastFolder: null,
  configuration: null,
  knowsWhitelist: false,
};

/** The narrowest and the widest tree. */
export const TREE_PX = { min: 180, max: 720 } as const;
/** Where `treeShare` is kept in place of `treePx`: percent of the window, and this many unless a person moved the divider. */
const OLD_SHARE_DEFAULT = 26;

const TABS_MAX = 20;
const PATHS_MAX = 100;
const KEY = 'zooscope.layout.';

/** Reads the layout of a profile; what cannot be used is left at its default. */
export function loadLayout(profileId: string, storage: Storage = localStorage): Layout {
  try {
    const text = storage.getItem(KEY + profileId);
    const kept: unknown = text === null ? null : JSON.parse(text);
    return typeof kept === 'object' && kept !== null ? usable(kept as Record<string, unknown>) : DEFAULT_LAYOUT;
  } catch {
    return DEFAULT_LAYOUT;
  }
}

function usable(kept: Record<string, unknown>): Layout {
  const strings = (value: unknown, or: readonly string[]): readonly string[] =>
    Array.isArray(value) ? value.filter((entry) => typeof entry === 'string') : or;
  const paths = (value: unknown, max: number, or: readonly string[]): readonly string[] =>
    strings(value, or)
      .filter((path) => path.startsWith('/'))
      .slice(0, max);
  const known = (tab: string): boolean => !isView(tab) || findView(viewOfTab(tab).name) !== undefined;
  const share = (value: unknown, or: number): number =>
    typeof value === 'number' && value >= 5 && value <= 95 ? value : or;
  const tabs = strings(kept['tabs'], []).filter(known).slice(0, TABS_MAX);
  const expanded = paths(kept['expanded'], PATHS_MAX, []);
  const panel = findView(kept['panel'])?.name;
  return {
    tabs,
    active: tabs.find((path) => path === kept['active']) ?? tabs[0] ?? null,
    treePx: treePxOf(kept),
    panelShare: share(kept['panelShare'], DEFAULT_LAYOUT.panelShare),
    panelOpen: typeof kept['panelOpen'] === 'boolean' ? kept['panelOpen'] : DEFAULT_LAYOUT.panelOpen,
    panel: panel ?? DEFAULT_LAYOUT.panel,
    expanded: expanded.length === 0 ? DEFAULT_LAYOUT.expanded : expanded,
    roots: paths(kept['roots'], PATHS_MAX, []),
    order: orderOf(kept['order']),
    recent: paths(kept['recent'], PATHS_MAX, []),
    favourites: paths(kept['favourites'], Infinity, []),
    searches: strings(kept['searches'], []),
    lastFolder: paths([kept['lastFolder']], 1, [])[0] ?? null,
    configuration: paths([kept['configuration']], 1, [])[0] ?? null,
    knowsWhitelist: kept['knowsWhitelist'] === true,
  };
}

/** As it was left; what was a share of the window is as wide as it is in this one. */
function treePxOf({ treePx, treeShare }: Record<string, unknown>): number {
  const within = (px: number): number => Math.min(TREE_PX.max, Math.max(TREE_PX.min, Math.round(px)));
  if (typeof treePx === 'number' && Number.isFinite(treePx)) return within(treePx);
  if (typeof treeShare !== 'number' || treeShare < 5 || treeShare > 95 || treeShare === OLD_SHARE_DEFAULT)
    return DEFAULT_LAYOUT.treePx;
  return within((treeShare / 100) * (globalThis.innerWidth ?? 1_280));
}

function orderOf(kept: unknown): NameOrder {
  const { by, ignoreCase, descending } = (kept ?? {}) as Partial<Record<keyof NameOrder, unknown>>;
  return { by: by === 'codeUnit' ? by : 'natural', ignoreCase: ignoreCase === true, descending: descending === true };
}

/** Keeps the layout of a profile; a full or forbidden storage is no reason to stop anybody. */
export function saveLayout(profileId: string, layout: Layout, storage: Storage = localStorage): void {
  const limited: Layout = {
    ...layout,
    tabs: layout.tabs.slice(0, TABS_MAX),
    expanded: layout.expanded.slice(0, PATHS_MAX),
    roots: layout.roots.slice(0, PATHS_MAX),
    recent: layout.recent.slice(0, 30),
  };
  try {
    storage.setItem(KEY + profileId, JSON.stringify(limited));
  } catch {
    // Nothing is lost but the arrangement of panes.
  }
}
