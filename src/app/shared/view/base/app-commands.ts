/**
 * Defines the app's built-in UI commands. The label of a command is the message `command.<id>`. A component implements
 * a command by calling `useCommandHandler`. Menus show the command groups in the order of this table. Features register
 * their own commands through commands.ts.
 */

import {
  ChevronsDownUp,
  ClipboardPaste,
  CloudDownload,
  Columns2,
  Copy,
  CopyPlus,
  Eye,
  EyeOff,
  FilePlus2,
  FileText,
  History,
  KeyRound,
  Link,
  PencilLine,
  RefreshCw,
  Scissors,
  SquarePlus,
  Star,
  Tag,
  Trash2,
  Undo2,
  Users,
  X,
} from '@lucide/vue';
import type { Component } from 'vue';
import { znodeClipboard } from './znode-clipboard.ts';

/** The znode that a command acts on. */
export interface CommandTargetZnode {
  /** The path of the znode, or null if no znode is selected. */
  readonly path: string | null;
}

export type MenuName = 'file' | 'node' | 'view' | 'go' | 'help';

export interface UiCommandOptions {
  readonly icon?: Component;
  /**
   * Other terms under which the command palette finds the command: synonyms and zkCli command names. List both English
   * and Chinese terms. All of them match in every language.
   */
  readonly keywords?: readonly string[];
  /**
   * The global shortcuts of the command, such as `Mod+Shift+P`. Menus show the first one that works in their
   * host, so the desktop's comes before the browser's. `Mod` is Control, or Command
   * on a Mac. Shortcuts that a Mac cannot use are replaced there (see `adaptShortcutsToPlatform`).
   *
   * Mod+0, Mod+- and Mod+= are reserved for zoom. Browsers reserve others (see `listUsableShortcuts`).
   * Some layouts lack a key for a backslash or a bracket, and on Windows they type characters with Ctrl+Alt and a
   * letter. A command that uses one of these needs a second shortcut.
   */
  readonly keys?: readonly string[];
  /** Shortcuts that apply while the tree has focus. They take priority over global shortcuts. */
  readonly treeKeys?: readonly string[];
  /**
   * Returns whether the command is enabled for the selected znode. Without this function, the command is always
   * enabled. A read-only connection disables no command, because each write leads to a review that can allow writes.
   */
  readonly when?: (target: CommandTargetZnode) => boolean;
  /** Whether the command needs a live ensemble. Such a command is not offered for znodes in a file. */
  readonly live?: boolean;
  /** The file formats for which the command is offered even though it is marked `live`. */
  readonly fileFormats?: readonly string[];
  /**
   * Whether the command closes, deletes or overwrites something, with or without confirmation. The palette never
   * preselects such a command.
   */
  readonly destroys?: boolean;
  /**
   * Whether the command changes something without a question, such as the clipboard or the edited text. In the command
   * box, one word may be a znode's name, and does not preselect it.
   */
  readonly actsAtOnce?: boolean;
  /** Whether the command is omitted from the menus in a browser. */
  readonly desktopOnly?: boolean;
  /** Whether menus show the command in red. */
  readonly danger?: boolean;
  /**
   * Where the command appears in the menus, in the form `menu:group`. A separator is drawn between groups. The `node`
   * menu is also used as the context menu of a znode. The desktop app shows the menus in its menu bar, and a browser
   * shows them behind a single button.
   */
  readonly menu?: `${MenuName}:${string}`;
  /**
   * The position within the menu group. The default is 0. If two commands have the same order, the built-in command
   * comes first.
   */
  readonly order?: number;
}

export const hasCommandTargetZnode = ({ path }: CommandTargetZnode): boolean => path !== null;
export const isBelowRoot = ({ path }: CommandTargetZnode): boolean => path !== null && path !== '/';

/** Type-checks each definition. The returned type keeps only the command IDs and their `menu` literals. */
const defineCommandTable = <const Rows extends Readonly<Record<string, UiCommandOptions>>>(
  rows: Rows,
): { readonly [Id in keyof Rows]: Pick<Rows[Id], 'menu' & keyof Rows[Id]> } => rows;

export const BUILT_IN_COMMANDS = defineCommandTable({
  newConnection: {
    keys: ['Mod+N', 'Mod+Alt+N'],
    menu: 'file:new',
    keywords: ['connect', 'add', 'server', 'ensemble', 'zkCli', '连接', '集群'],
  },
  openFile: {
    keys: ['Mod+O'],
    menu: 'file:new',
    keywords: ['backup', 'snapshot', 'export', 'restore', '备份', '快照', '恢复'],
  },
  openDataDirectory: {
    menu: 'file:new',
    keywords: [
      'snapshot',
      'transaction',
      'log',
      'txnlog',
      'dataDir',
      'zxid',
      'restore',
      'recover',
      'deleted',
      '快照',
      '事务日志',
      '恢复',
      '误删',
      '找回',
    ],
  },
  save: { keys: ['Mod+S'], menu: 'file:save' },
  saveAll: { keys: ['Mod+Shift+S'], menu: 'file:save', keywords: ['commit', '提交'] },
  editConnection: {
    menu: 'file:connection',
    keywords: [
      'addauth',
      'auth',
      'credentials',
      'login',
      'password',
      'digest',
      'sasl',
      'tls',
      'chroot',
      '认证',
      '凭据',
      '登录',
      '密码',
    ],
  },
  reopenConnection: { destroys: true, menu: 'file:connection', keywords: ['reopen', 'session', '重连'] },
  lockConnection: { actsAtOnce: true, menu: 'file:connection', keywords: ['read-only', 'readonly', 'writes', '只读'] },
  copyConnectionString: { actsAtOnce: true, menu: 'file:connection', keywords: ['address', 'servers', '地址'] },
  reopenTab: { keys: ['Mod+Shift+T', 'Alt+T'], menu: 'file:close', keywords: ['restore', 'undo', '恢复'] },
  closeTab: { keys: ['Mod+W', 'Alt+W'], destroys: true, menu: 'file:close' },
  closeConnection: {
    keys: ['Mod+Shift+W', 'Mod+Shift+Alt+W'],
    destroys: true,
    menu: 'file:close',
    keywords: ['disconnect', 'quit', '断开'],
  },
  settings: {
    keys: ['Mod+,'],
    menu: 'file:settings',
    keywords: ['preferences', 'options', 'auto-refresh', 'font', '首选项', '选项', '自动刷新', '字号'],
  },

  refreshBranch: {
    icon: RefreshCw,
    treeKeys: ['F5', 'Mod+R'],
    menu: 'node:read',
    keywords: ['ls', 'reload', 'children', '子节点'],
  },
  readNewest: {
    live: true,
    icon: CloudDownload,
    keys: ['Shift+F5'],
    when: hasCommandTargetZnode,
    menu: 'node:read',
    keywords: ['sync', 'reload', 'leader', '同步'],
  },
  createChild: {
    live: true,
    icon: FilePlus2,
    treeKeys: ['Insert'],
    when: hasCommandTargetZnode,
    menu: 'node:change',
    keywords: ['create', 'add', 'mkdir', 'znode', 'node', '创建', '添加'],
  },
  renameNode: {
    live: true,
    icon: PencilLine,
    treeKeys: ['F2'],
    when: isBelowRoot,
    menu: 'node:change',
    keywords: ['mv', 'znode', 'node', '改名'],
  },
  watchNode: {
    live: true,
    icon: Eye,
    when: hasCommandTargetZnode,
    menu: 'node:change',
    keywords: ['addWatch', 'subscribe', 'znode', 'node', '订阅'],
  },
  unwatchNode: {
    live: true,
    icon: EyeOff,
    when: hasCommandTargetZnode,
    menu: 'node:change',
    keywords: ['removeWatches'],
  },
  deleteNode: {
    live: true,
    icon: Trash2,
    treeKeys: ['Delete', 'Mod+Backspace'],
    when: isBelowRoot,
    destroys: true,
    danger: true,
    menu: 'node:change',
    keywords: ['rm', 'rmr', 'deleteall', 'remove', 'znode', 'node', '移除'],
  },
  cutNodes: { live: true, icon: Scissors, treeKeys: ['Mod+X'], when: isBelowRoot, menu: 'node:edit' },
  copyNodes: {
    icon: Copy,
    treeKeys: ['Mod+C'],
    when: isBelowRoot,
    menu: 'node:edit',
  },
  pasteNodes: {
    live: true,
    icon: ClipboardPaste,
    treeKeys: ['Mod+V'],
    when: (target: CommandTargetZnode) => hasCommandTargetZnode(target) && znodeClipboard.value !== null,
    destroys: true,
    menu: 'node:edit',
  },
  duplicateNodes: {
    live: true,
    icon: CopyPlus,
    treeKeys: ['Mod+D'],
    when: isBelowRoot,
    menu: 'node:edit',
  },
  undoLastWrite: { live: true, icon: Undo2, treeKeys: ['Mod+Z'], destroys: true, menu: 'node:edit' },
  reportAccess: {
    icon: Users,
    when: hasCommandTargetZnode,
    menu: 'node:subtree',
    order: 58,
    keywords: ['ACL report', 'security', '权限报告', '安全'],
  },
  setAclBelow: {
    live: true,
    icon: KeyRound,
    when: hasCommandTargetZnode,
    destroys: true,
    menu: 'node:subtree',
    order: 60,
    keywords: ['setAcl', 'getAcl', 'permissions', 'chmod', '权限', '授权'],
  },
  nodeHistory: {
    live: true,
    icon: History,
    when: hasCommandTargetZnode,
    menu: 'node:subtree',
    order: 4,
    keywords: [
      'changes since',
      'what changed',
      'restore snapshot',
      'show snapshots',
      'keep history',
      'show my changes in subtree',
      'recover from transaction logs',
      'versions',
      'revert',
      'yesterday',
      'audit',
      '查看某时以来的变更',
      '恢复快照',
      '查看快照',
      '保留历史',
      '查看我在子树中的变更',
      '从事务日志恢复',
      '版本',
      '还原',
      '昨天',
      '审计',
    ],
  },
  copyPath: { icon: Copy, keys: ['Mod+Shift+C'], when: hasCommandTargetZnode, menu: 'node:copy' },
  copyName: { icon: Tag, when: hasCommandTargetZnode, menu: 'node:copy' },
  copyData: {
    icon: FileText,
    actsAtOnce: true,
    when: hasCommandTargetZnode,
    menu: 'node:copy',
    keywords: ['value', 'text', '值', '内容'],
  },
  copyLink: { live: true, icon: Link, menu: 'node:copy', keywords: ['url', 'share', '分享'] },
  openInNewTab: { icon: SquarePlus, when: hasCommandTargetZnode, menu: 'node:tree' },
  openBeside: { icon: Columns2, when: hasCommandTargetZnode, menu: 'node:tree' },
  toggleFavourite: { icon: Star, menu: 'node:tree', keywords: ['favorite', 'add', 'bookmark', 'star', '书签'] },
  labelFavourite: { icon: Tag, menu: 'node:tree', keywords: ['favorite', 'bookmark', 'alias', '书签', '别名'] },
  removeRoot: { icon: X, menu: 'node:tree' },

  /** Opens the app's menu when there is no native menu bar. This command is not in any menu itself. */
  showMenu: { keys: ['F10'] },
  showPalette: { keys: ['Mod+Shift+P', 'F1'], menu: 'view:commands', keywords: ['palette'] },
  refresh: { keys: ['F5', 'Mod+R'], menu: 'view:commands', keywords: ['reload', '重新加载'] },
  collapseAll: { icon: ChevronsDownUp, menu: 'view:commands', keywords: ['tree'] },
  toggleTree: { keys: ['Mod+B'], menu: 'view:panel', keywords: ['sidebar', 'hide', '侧边栏'] },
  togglePanel: { keys: ['Mod+J'], menu: 'view:panel' },
  showNotifications: { keys: ['F9'], menu: 'view:panel', keywords: ['toast', 'messages', 'errors', '消息'] },
  splitEditor: { keys: ['Mod+\\', 'Shift+F6'], menu: 'view:editor' },
  focusOtherGroup: { keys: ['F6'], menu: 'view:editor' },
  joinGroups: { menu: 'view:editor' },
  closeGroup: { destroys: true, menu: 'view:editor' },
  themeSystem: { menu: 'view:theme' },
  themeLight: { menu: 'view:theme' },
  themeDark: { menu: 'view:theme', keywords: ['night', '暗色', '夜间'] },
  languageSystem: { menu: 'view:language' },

  goToPath: {
    keys: ['Mod+K', 'Mod+P'],
    menu: 'go:path',
    keywords: ['ls', 'get', 'getAcl', 'stat', 'cd', 'open', 'znode', 'node', '打开', '跳转', '节点', '查看'],
  },
  back: { keys: ['Alt+ArrowLeft'], menu: 'go:navigation' },
  forward: { keys: ['Alt+ArrowRight'], menu: 'go:navigation' },
  goToParent: { keys: ['Alt+ArrowUp'], menu: 'go:navigation' },
  nextUnread: { keys: ['F4'], menu: 'go:unread', keywords: ['changed', 'mark', '修改', '标记'] },
  clearUnread: { actsAtOnce: true, menu: 'go:unread', keywords: ['mark as read', 'dismiss', '已读', '标记'] },
  focusTree: { keys: ['Mod+Shift+E'], menu: 'go:focus' },
  find: { keys: ['Mod+F'], menu: 'go:focus', keywords: ['value', 'text', 'filter', '文本', '筛选'] },
  filterTree: { keys: ['Mod+Alt+F'], treeKeys: ['/'], menu: 'go:focus', keywords: ['find', '过滤', '查找'] },
  focusNode: {
    keys: ['Mod+1'],
    menu: 'go:focus',
    keywords: ['get', 'set', 'setData', 'edit', 'data', 'value', 'node', '编辑', '修改', '数据'],
  },
  showDataTab: { keys: ['Alt+1'], menu: 'go:focus' },
  showChildrenTab: { keys: ['Alt+2'], menu: 'go:focus' },
  showAclTab: { keys: ['Alt+3'], menu: 'go:focus' },
  showWatchersTab: { keys: ['Alt+4'], menu: 'go:focus' },
  showHistoryTab: { keys: ['Alt+5'], menu: 'go:focus' },
  nextTab: { keys: ['Mod+PageDown', 'Alt+PageDown'], menu: 'go:tab' },
  previousTab: { keys: ['Mod+PageUp', 'Alt+PageUp'], menu: 'go:tab' },
  lastUsedTab: { keys: ['Mod+Tab', 'Alt+Q'], menu: 'go:tab', keywords: ['recent', '最近'] },
  leastUsedTab: { keys: ['Mod+Shift+Tab', 'Shift+Alt+Q'], menu: 'go:tab' },
  startPage: { keys: ['Alt+Home'], menu: 'go:connection', keywords: ['home', 'connections', '首页', '主页'] },
  nextConnection: { keys: ['Mod+Alt+PageDown'], menu: 'go:connection' },
  previousConnection: { keys: ['Mod+Alt+PageUp'], menu: 'go:connection' },

  showManual: { menu: 'help:learn', keywords: ['help', 'docs', 'documentation', '帮助', '文档'] },
  showShortcuts: { menu: 'help:learn', keywords: ['help', 'hotkeys', 'keybindings', '帮助'] },
  showLogs: { desktopOnly: true, menu: 'help:report' },
  copyDetails: { desktopOnly: true, menu: 'help:report' },
  showAbout: { menu: 'help:about', keywords: ['version', '版本'] },
  checkForUpdates: { desktopOnly: true, menu: 'help:about', keywords: ['upgrade', '升级'] },
});

/** The ID of a command in `BUILT_IN_COMMANDS`. This excludes the generated commands that open views. */
export type StaticCommandId = keyof typeof BUILT_IN_COMMANDS;

/** The ID of a built-in command that acts on one znode. */
export type BuiltInNodeCommandId = {
  [Id in StaticCommandId]: (typeof BUILT_IN_COMMANDS)[Id] extends { readonly menu: `node:${string}` } ? Id : never;
}[StaticCommandId];
