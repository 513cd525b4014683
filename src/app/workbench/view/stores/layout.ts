/** Saves the workbench layout of each profile as one small entry in localStorage. */

import { isNonZnodeTabPath } from '../tab-set.ts';
import { NATURAL_NAME_ORDER, type NameSortOrder } from '#app/shared/view/names/name-order.ts';
import { findView } from '#app/shared/view/base/views.ts';
import { parseViewTabId, type ViewName } from '#app/shared/view/i18n/command-name.ts';
import { getLayoutKey, loadLegacyFavourites } from './legacy-bookmarks.ts';
import { saveVersionedEntry } from '#app/shared/view/base/stored-entries.ts';

export interface WorkbenchLayout {
  /** The tabs of the left editor group, as znode paths or view names. */
  readonly tabs: readonly string[];
  readonly active: string | null;
  /** This connection's tabs in the right editor group. */
  readonly rightTabs: readonly string[];
  readonly rightActive: string | null;
  /** Those of the tabs that are previews. */
  readonly previewTabs: readonly string[];
  /** The width of the right editor group, as a percentage. */
  readonly rightShare: number;
  /** The width of the sidebar in pixels, or null until the user sets it. See `chooseTreeWidth`. */
  readonly treePx: number | null;
  readonly isTreeHidden: boolean;
  /** The height of the bottom panel, as a percentage. It is null until the user sets it. */
  readonly panelShare: number | null;
  readonly panelOpen: boolean;
  /** The view in the bottom panel, or null for the first one. */
  readonly panel: ViewName | null;
  readonly expanded: readonly string[];
  /** The znodes that the user opened by entering their paths, and that the tree shows as additional top-level rows. */
  readonly roots: readonly string[];
  /** The sort order of the tree. */
  readonly order: NameSortOrder;
  readonly recent: readonly string[];
  /** The recent search filters, newest first. */
  readonly searches: readonly string[];
  /** The parent znode that was last used as the target of a copy or move. */
  readonly lastFolder: string | null;
  /** The znode that was last opened in the Configuration view. */
  readonly configuration: string | null;
  /** The mode of the Children tab that the user chose last. */
  readonly childrenMode: string;
  /** The open znodes that show their children in another mode than the list, with that mode. */
  readonly childrenModeByPath: Readonly<Record<string, string>>;
  /** Whether the user dismissed the notice about the servers' whitelist of four-letter commands. */
  readonly knowsWhitelist: boolean;
}

export const DEFAULT_WORKBENCH_LAYOUT: WorkbenchLayout = {
  tabs: [],
  active: null,
  rightTabs: [],
  rightActive: null,
  previewTabs: [],
  rightShare: 45,
  treePx: null,
  isTreeHidden: false,
  panelShare: null,
  panelOpen: false,
  panel: null,
  expanded: ['/'],
  roots: [],
  order: NATURAL_NAME_ORDER,
  recent: [],
  searches: [],
  lastFolder: null,
  configuration: null,
  childrenMode: 'list',
  childrenModeByPath: {},
  knowsWhitelist: false,
};

/** The minimum and maximum width of the tree. */
export const TREE_WIDTH_LIMITS_PX = { min: 180, max: 720 } as const;

/**
 * Returns the width of a tree that the user has not resized.
 *
 * @param isCrowded Whether the window is split, or shows a detail pane.
 */
export function chooseTreeWidth(windowPx: number, isCrowded: boolean): number {
  if (windowPx >= 1_600) return 300;
  // In a narrower tree, the buttons would move below the filter, and the rows with them.
  return isCrowded || windowPx < 1_100 ? 220 : 272;
}

/**
 * Returns the height of a bottom panel that the user has not resized, in percent. Requests needs room for its summary,
 * and the other panels are used beside the editor.
 */
export const choosePanelShare = (panel: WorkbenchLayout['panel']): number => (panel === 'requests' ? 38 : 25);

/**
 * The default value of the legacy `treeShare` field, which stored the tree's width as a percentage of the window's
 * width. If a saved layout has this value, the user never resized the tree.
 */
const LEGACY_DEFAULT_TREE_SHARE = 26;

/** Version 1 had no `version` field and no right group, and showed Cluster in the bottom panel. */
const LAYOUT_VERSION = 3;
/** Versions 1 and 2 stored their default sizes like sizes that the user had set. */
const OLD_DEFAULT_SIZES = { treePx: 340, panelShare: 25 };
/** The views of version 1 that are now part of another view. */
const MERGED_VIEWS = new Map<unknown, string>([['comparisons', 'lab']]);
const MAX_PATHS = 100;

/** Loads the layout of a profile. Missing or invalid fields get their default values. */
export function loadWorkbenchLayout(profileId: string, storage: Storage = localStorage): WorkbenchLayout {
  try {
    const text = storage.getItem(getLayoutKey(profileId));
    const stored: unknown = text === null ? null : JSON.parse(text);
    return typeof stored === 'object' && stored !== null
      ? parseLayout(forgetOldDefaultSizes(upgradeLayout(stored as Record<string, unknown>)))
      : DEFAULT_WORKBENCH_LAYOUT;
  } catch {
    return DEFAULT_WORKBENCH_LAYOUT;
  }
}

/** Converts a version 1 layout. If its open panel showed a view that is now a tab, that tab is opened instead. */
function upgradeLayout(stored: Record<string, unknown>): Record<string, unknown> {
  if (stored['version'] !== undefined) return stored;
  const rename = (tab: unknown): unknown => MERGED_VIEWS.get(tab) ?? tab;
  const tabs = Array.isArray(stored['tabs']) ? stored['tabs'].map(rename) : [];
  const renamed = { ...stored, tabs, active: rename(stored['active']) };
  const view = findView(stored['panel']);
  if (view?.location !== 'tab' || stored['panelOpen'] !== true) return renamed;
  return { ...renamed, tabs: [...tabs, view.name], panelOpen: false };
}

function forgetOldDefaultSizes(stored: Record<string, unknown>): Record<string, unknown> {
  if (Number(stored['version']) >= 3) return stored;
  const defaults = Object.entries(OLD_DEFAULT_SIZES).filter(
    ([name, size]) => Math.round(Number(stored[name])) === size,
  );
  return { ...stored, ...Object.fromEntries(defaults.map(([name]) => [name, undefined])) };
}

/** Returns whether a tab can be reopened after a restart. */
export function isRestorableTab(tab: string): boolean {
  if (!isNonZnodeTabPath(tab)) return true;
  const { name, subject } = parseViewTabId(tab);
  const view = findView(name);
  return view?.location === 'tab' && (subject === '' || view.each?.isTransient !== true);
}

function parseLayout(stored: Record<string, unknown>): WorkbenchLayout {
  const strings = (value: unknown, fallback: readonly string[]): readonly string[] =>
    Array.isArray(value) ? value.filter((entry) => typeof entry === 'string') : fallback;
  const paths = (value: unknown, max: number, fallback: readonly string[]): readonly string[] =>
    strings(value, fallback)
      .filter((path) => path.startsWith('/'))
      .slice(0, max);
  const tabList = (value: unknown): readonly string[] => [...new Set(strings(value, []))].filter(isRestorableTab);
  const share = (value: unknown): number | null =>
    typeof value === 'number' && value >= 5 && value <= 95 ? value : null;
  const tabs = tabList(stored['tabs']);
  const rightTabs = tabList(stored['rightTabs']).filter((tab) => !tabs.includes(tab));
  const expanded = paths(stored['expanded'], MAX_PATHS, []);
  const panel = findView(stored['panel']);
  return {
    tabs,
    active: tabs.find((path) => path === stored['active']) ?? tabs[0] ?? null,
    rightTabs,
    rightActive: rightTabs.find((path) => path === stored['rightActive']) ?? null,
    previewTabs: tabList(stored['previewTabs']),
    rightShare: share(stored['rightShare']) ?? DEFAULT_WORKBENCH_LAYOUT.rightShare,
    treePx: parseTreeWidth(stored),
    isTreeHidden: stored['isTreeHidden'] === true,
    panelShare: share(stored['panelShare']),
    panelOpen: typeof stored['panelOpen'] === 'boolean' ? stored['panelOpen'] : DEFAULT_WORKBENCH_LAYOUT.panelOpen,
    panel: panel?.location === 'panel' ? panel.name : null,
    expanded: expanded.length === 0 ? DEFAULT_WORKBENCH_LAYOUT.expanded : expanded,
    roots: paths(stored['roots'], MAX_PATHS, []),
    order: parseNameOrder(stored['order']),
    recent: paths(stored['recent'], MAX_PATHS, []),
    searches: strings(stored['searches'], []),
    lastFolder: paths([stored['lastFolder']], 1, [])[0] ?? null,
    configuration: paths([stored['configuration']], 1, [])[0] ?? null,
    childrenMode: strings([stored['childrenMode']], [])[0] ?? DEFAULT_WORKBENCH_LAYOUT.childrenMode,
    childrenModeByPath: selectTabModes(stored['childrenModeByPath'] ?? {}, [...tabs, ...rightTabs]),
    knowsWhitelist: stored['knowsWhitelist'] === true,
  };
}

/** Returns the valid entries of `childrenModeByPath` that belong to the given tabs. */
export const selectTabModes = (modes: object, tabs: readonly string[]): Record<string, string> =>
  Object.fromEntries(Object.entries(modes).filter(([path, mode]) => tabs.includes(path) && typeof mode === 'string'));

/** Returns the saved tree width. A legacy percentage is converted using the current window width. */
function parseTreeWidth({ treePx, treeShare }: Record<string, unknown>): number | null {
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
    expanded: layout.expanded.slice(0, MAX_PATHS),
    roots: layout.roots.slice(0, MAX_PATHS),
    recent: layout.recent.slice(0, 30),
  };
  // Favourites that are stored in the layout stay there until they have been moved to the data folder.
  const favourites = loadLegacyFavourites(profileId, storage);
  const stored = { version: LAYOUT_VERSION, ...limited, ...(favourites.length > 0 && { favourites }) };
  saveVersionedEntry(getLayoutKey(profileId), stored, storage);
}
