/** Saves the workbench layout of each profile as one small entry in localStorage. */

import { isNonZnodeTabPath } from '../base/tab-set.ts';
import { NATURAL_NAME_ORDER, type NameSortOrder } from '../base/tree/name-order.ts';
import { findView } from '../base/views.ts';
import { parseViewTabId, type ViewName } from '../i18n/command-name.ts';

export interface WorkbenchLayout {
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
  /** The znodes that the user opened by entering their paths, and that the tree shows as additional top-level rows. */
  readonly roots: readonly string[];
  /** The sort order of the tree. */
  readonly order: NameSortOrder;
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

export const DEFAULT_WORKBENCH_LAYOUT: WorkbenchLayout = {
  tabs: [],
  active: null,
  treePx: 280,
  panelShare: 32,
  panelOpen: false,
  panel: 'feed',
  expanded: ['/'],
  roots: [],
  order: NATURAL_NAME_ORDER,
  recent: [],
  favourites: [],
  searches: [],
  lastFolder: null,
  configuration: null,
  knowsWhitelist: false,
};

/** The minimum and maximum width of the tree. */
export const TREE_WIDTH_LIMITS_PX = { min: 180, max: 720 } as const;
/**
 * The default value of the legacy `treeShare` field, which stored the tree's width as a percentage of the window's
 * width. If a saved layout has this value, the user never resized the tree.
 */
const LEGACY_DEFAULT_TREE_SHARE = 26;

const MAX_TABS = 20;
const MAX_PATHS = 100;
const STORAGE_KEY_PREFIX = 'zooscope.layout.';

/** Loads the layout of a profile. Missing or invalid fields get their default values. */
export function loadWorkbenchLayout(profileId: string, storage: Storage = localStorage): WorkbenchLayout {
  try {
    const text = storage.getItem(STORAGE_KEY_PREFIX + profileId);
    const stored: unknown = text === null ? null : JSON.parse(text);
    return typeof stored === 'object' && stored !== null
      ? parseLayout(stored as Record<string, unknown>)
      : DEFAULT_WORKBENCH_LAYOUT;
  } catch {
    return DEFAULT_WORKBENCH_LAYOUT;
  }
}

function parseLayout(stored: Record<string, unknown>): WorkbenchLayout {
  const strings = (value: unknown, fallback: readonly string[]): readonly string[] =>
    Array.isArray(value) ? value.filter((entry) => typeof entry === 'string') : fallback;
  const paths = (value: unknown, max: number, fallback: readonly string[]): readonly string[] =>
    strings(value, fallback)
      .filter((path) => path.startsWith('/'))
      .slice(0, max);
  const isKnownTab = (tab: string): boolean =>
    !isNonZnodeTabPath(tab) || findView(parseViewTabId(tab).name) !== undefined;
  const share = (value: unknown, fallback: number): number =>
    typeof value === 'number' && value >= 5 && value <= 95 ? value : fallback;
  const tabs = strings(stored['tabs'], []).filter(isKnownTab).slice(0, MAX_TABS);
  const expanded = paths(stored['expanded'], MAX_PATHS, []);
  const panel = findView(stored['panel'])?.name;
  return {
    tabs,
    active: tabs.find((path) => path === stored['active']) ?? tabs[0] ?? null,
    treePx: parseTreeWidth(stored),
    panelShare: share(stored['panelShare'], DEFAULT_WORKBENCH_LAYOUT.panelShare),
    panelOpen: typeof stored['panelOpen'] === 'boolean' ? stored['panelOpen'] : DEFAULT_WORKBENCH_LAYOUT.panelOpen,
    panel: panel ?? DEFAULT_WORKBENCH_LAYOUT.panel,
    expanded: expanded.length === 0 ? DEFAULT_WORKBENCH_LAYOUT.expanded : expanded,
    roots: paths(stored['roots'], MAX_PATHS, []),
    order: parseNameOrder(stored['order']),
    recent: paths(stored['recent'], MAX_PATHS, []),
    favourites: paths(stored['favourites'], Infinity, []),
    searches: strings(stored['searches'], []),
    lastFolder: paths([stored['lastFolder']], 1, [])[0] ?? null,
    configuration: paths([stored['configuration']], 1, [])[0] ?? null,
    knowsWhitelist: stored['knowsWhitelist'] === true,
  };
}

/** Returns the saved tree width. A legacy percentage is converted using the current window width. */
function parseTreeWidth({ treePx, treeShare }: Record<string, unknown>): number {
  const clamp = (px: number): number =>
    Math.min(TREE_WIDTH_LIMITS_PX.max, Math.max(TREE_WIDTH_LIMITS_PX.min, Math.round(px)));
  if (typeof treePx === 'number' && Number.isFinite(treePx)) return clamp(treePx);
  if (typeof treeShare !== 'number' || treeShare < 5 || treeShare > 95 || treeShare === LEGACY_DEFAULT_TREE_SHARE)
    return DEFAULT_WORKBENCH_LAYOUT.treePx;
  return clamp((treeShare / 100) * (globalThis.innerWidth ?? 1_280));
}

function parseNameOrder(stored: unknown): NameSortOrder {
  const { by, ignoreCase, descending } = (stored ?? {}) as Partial<Record<keyof NameSortOrder, unknown>>;
  return { by: by === 'codeUnit' ? by : 'natural', ignoreCase: ignoreCase === true, descending: descending === true };
}

/** Saves the layout of a profile. Errors from a full or blocked storage are ignored. */
export function saveWorkbenchLayout(profileId: string, layout: WorkbenchLayout, storage: Storage = localStorage): void {
  const limited: WorkbenchLayout = {
    ...layout,
    tabs: layout.tabs.slice(0, MAX_TABS),
    expanded: layout.expanded.slice(0, MAX_PATHS),
    roots: layout.roots.slice(0, MAX_PATHS),
    recent: layout.recent.slice(0, 30),
  };
  try {
    storage.setItem(STORAGE_KEY_PREFIX + profileId, JSON.stringify(limited));
  } catch {
    // A storage failure is harmless. Only the layout is lost.
  }
}
