/**
 * The app's own commands. The name of each is `command.<id>` in the messages, and a component handles it with
 * `useCommand`. Menus show the groups in the order of this table. Features add their commands through commands.ts.
 */

import {
  ChevronsDownUp,
  CloudDownload,
  Copy,
  Eye,
  FilePlus2,
  History,
  KeyRound,
  ListChecks,
  PencilLine,
  RefreshCw,
  Star,
  Trash2,
} from '@lucide/vue';
import type { Component } from 'vue';

/** What a command is asked to work on. */
export interface Subject {
  /** A node, or null while none is chosen. */
  readonly path: string | null;
  readonly readOnly: boolean;
}

export type MenuName = 'file' | 'node' | 'view' | 'go' | 'help';

export interface CommandRow {
  readonly icon?: Component;
  /**
   * Keys that work anywhere, e.g. `Mod+Shift+P`; first the one that menus show. `Mod` is Control, and Command on a Mac.
   * key-bindings.ts replaces the keys that a Mac cannot use. Mod+0, Mod+- and Mod+= belong to the zoom.
   * The browser's own keys that a page cannot have (Ctrl+W, Ctrl+T, Ctrl+N, Ctrl+Tab) need a second one that works there.
   */
  readonly keys?: readonly string[];
  /** Keys that work while the focus is in the tree, where they go before the others. */
  readonly treeKeys?: readonly string[];
  /** Whether it can be done to a subject; without it, always. */
  readonly when?: (subject: Subject) => boolean;
  /** It needs a live ensemble: it is not offered on a node of a file. */
  readonly live?: boolean;
  /** The formats of files on which a `live` command is offered all the same. */
  readonly fileFormats?: readonly string[];
  /** It takes something away, even where it asks first: the palette never chooses it by itself. */
  readonly destroys?: boolean;
  /** A browser's menus leave it out. */
  readonly desktopOnly?: boolean;
  /** Red in menus. */
  readonly danger?: boolean;
  /**
   * The menu and, after the colon, the group in it: a line stands between groups. `node` is also the menu of each node;
   * all of them are in the desktop's menu bar (stores/menus.ts, hosts/electron/menu.ts), and in a browser behind one button.
   */
  readonly menu?: `${MenuName}:${string}`;
  /** The position in the menu's group. The default is 0, and the app's commands come first among equals. */
  readonly order?: number;
}

export const onNode = ({ path }: Subject): boolean => path !== null;
export const writable = ({ path, readOnly }: Subject): boolean => path !== null && !readOnly;
/** The root cannot go. */
export const movable = (subject: Subject): boolean => writable(subject) && subject.path !== '/';

/** Checks each row, and keeps of their types the ids and menus. */
const table = <const Rows extends Readonly<Record<string, CommandRow>>>(
  rows: Rows,
): { readonly [Id in keyof Rows]: Pick<Rows[Id], 'menu' & keyof Rows[Id]> } => rows;

export const COMMANDS = table({
  newConnection: { keys: ['Mod+Alt+N'], menu: 'file:new' },
  openFile: { keys: ['Mod+O'], menu: 'file:new' },
  save: { keys: ['Mod+S'], menu: 'file:save' },
  editConnection: { menu: 'file:connection' },
  reopenConnection: { destroys: true, menu: 'file:connection' },
  importConnections: { menu: 'file:connection' },
  exportConnections: { menu: 'file:connection' },
  closeTab: { keys: ['Alt+W', 'Mod+W'], destroys: true, menu: 'file:close' },
  closeConnection: { keys: ['Mod+Shift+Alt+W'], destroys: true, menu: 'file:close' },
  settings: { menu: 'file:settings' },

  refreshBranch: { icon: RefreshCw, treeKeys: ['F5', 'Mod+R'], menu: 'node:read' },
  readNewest: { live: true, icon: CloudDownload, keys: ['Shift+F5'], when: onNode, menu: 'node:read' },
  createChild: { live: true, icon: FilePlus2, treeKeys: ['Insert'], when: writable, menu: 'node:change' },
  renameNode: { live: true, icon: PencilLine, treeKeys: ['F2'], when: movable, menu: 'node:change' },
  watchNode: { live: true, icon: Eye, when: onNode, menu: 'node:change' },
  deleteNode: {
    live: true,
    icon: Trash2,
    treeKeys: ['Delete', 'Mod+Backspace'],
    when: movable,
    destroys: true,
    danger: true,
    menu: 'node:change',
  },
  setAclBelow: { live: true, icon: KeyRound, when: writable, destroys: true, menu: 'node:subtree', order: 60 },
  subtreeHistory: { live: true, icon: History, when: onNode, menu: 'node:subtree', order: 90 },
  copyPath: { icon: Copy, keys: ['Mod+Shift+C'], when: onNode, menu: 'node:copy' },
  copyName: { when: onNode, menu: 'node:copy' },
  collapseAll: { icon: ChevronsDownUp, menu: 'node:tree' },

  /** Opens the menus where the system has none: it stands in none of them. */
  showMenu: { keys: ['F10'] },
  showPalette: { keys: ['Mod+Shift+P', 'F1'], menu: 'view:commands' },
  refresh: { keys: ['F5', 'Mod+R'], menu: 'view:commands' },
  togglePanel: { keys: ['Mod+J'], menu: 'view:panel' },
  showJobs: { icon: ListChecks, menu: 'view:activity' },
  showHistory: { icon: History, menu: 'view:activity' },
  themeSystem: { menu: 'view:theme' },
  themeLight: { menu: 'view:theme' },
  themeDark: { menu: 'view:theme' },
  languageSystem: { menu: 'view:language' },
  languageEnglish: { menu: 'view:language' },
  languageChinese: { menu: 'view:language' },

  goToPath: { keys: ['Mod+P'], menu: 'go:path' },
  toggleFavourite: { icon: Star, menu: 'go:path' },
  back: { keys: ['Alt+ArrowLeft'], menu: 'go:way' },
  forward: { keys: ['Alt+ArrowRight'], menu: 'go:way' },
  goToParent: { keys: ['Alt+ArrowUp'], menu: 'go:way' },
  focusTree: { keys: ['Mod+Shift+E'], menu: 'go:focus' },
  filterTree: { keys: ['Mod+Alt+F'], menu: 'go:focus' },
  focusNode: { keys: ['Mod+1'], menu: 'go:focus' },
  nextTab: { keys: ['Mod+PageDown', 'Mod+Tab'], menu: 'go:tab' },
  previousTab: { keys: ['Mod+PageUp', 'Mod+Shift+Tab'], menu: 'go:tab' },
  startPage: { keys: ['Alt+Home'], menu: 'go:connection' },
  nextConnection: { keys: ['Mod+Alt+PageDown'], menu: 'go:connection' },
  previousConnection: { keys: ['Mod+Alt+PageUp'], menu: 'go:connection' },

  showManual: { desktopOnly: true, menu: 'help:learn' },
  showShortcuts: { menu: 'help:learn' },
  showLogs: { desktopOnly: true, menu: 'help:report' },
  copyDetails: { desktopOnly: true, menu: 'help:report' },
  showAbout: { menu: 'help:about' },
});

/** The commands of this table. */
export type OwnCommandId = keyof typeof COMMANDS;

/** The commands of this table that act on one znode. */
export type OwnNodeCommandId = {
  [Id in OwnCommandId]: (typeof COMMANDS)[Id] extends { readonly menu: `node:${string}` } ? Id : never;
}[OwnCommandId];
