/** Saves the workbench layout of each profile as one small entry in localStorage. */

import { isView } from '../base/tab-set.ts';
import { NATURAL, type NameOrder } from '../base/tree/name-order.ts';
import { findView } from '../base/views.ts';
import { viewOfTab, type ViewName } from '../i18n/command-name.ts';

export interface Layout {
  /** The open tabs, as znode paths or view names. */
  readonly tabs: readonly string[];
  readonly active: string | null;
  /** The width of the tree, in pixels. */
  readonly treePx: number;
  /** The height of the bottom panel, as a percentage. */
  readonly panelShare: number;
  readonly panelOpen: boolean;
  readonly panel: ViewName;
  readonly expanded: readonly string[];
  /** The paths that were opened directly and are shown as extra roots in the tree. */
  readonly roots: readonly string[];
  /** The sort order of the tree. */
  readonly order: NameOrder;
  readonly recent: readonly string[];
  readonly favourites: readonly string[];
  /** The recent search filters, newest first. */
  readonly searches: readonly string[];
  /** The parent znode that was last used as the target of a copy or move. */
  readonly lastFolder: string | null;
  /** The znode that was last opened in the Configuration view. */
  readonly configuration: string | null;
  /** Whether the user dismissed the notice about the servers' whitelist of four-letter commands. */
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

/** The minimum and maximum width of the tree. */
export const TREE_PX = { min: 180, max: 720 } as const;
/**
 * Older layouts store `treeShare`, a percentage of the window, instead of `treePx`. This value means that the user
 * never moved the divider.
 */
const OLD_SHARE_DEFAULT = 26;

const TABS_MAX = 20;
const PATHS_MAX = 100;
const KEY = 'zooscope.layout.';

/** Loads the layout of a profile. Missing or invalid fields get their default values. */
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

/** Returns the saved tree width. A legacy percentage is converted using the current window width. */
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

/** Saves the layout of a profile. Errors from a full or blocked storage are ignored. */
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
    // A storage failure is harmless. Only the layout is lost.
  }
}
