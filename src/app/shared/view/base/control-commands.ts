/**
 * Defines the commands for the controls of the tree, the tabs, the Data tab and the window. They are not in the menu
 * bar, because each has its own toolbar or menu, and most share its label.
 */

import type { MessageKey } from '../i18n/i18n.ts';
import type { UiCommandOptions } from './app-commands.ts';

export interface CommandDefinition extends UiCommandOptions {
  readonly title: MessageKey;
  readonly titleParams?: Readonly<Record<string, string>>;
  /** Explains why the command has no handler, if the general reasons do not fit. */
  readonly unavailableReason?: MessageKey;
}

const FORMAT_KEYWORDS = ['format', 'language', 'syntax', '格式', '语法'];
const NATIVE_DISPLAY = { unavailableReason: 'workbench.unavailable.browser' } as const;

export const CONTROL_COMMANDS = {
  allowWrites: { title: 'connection.permit.offer', keywords: ['read-only', 'readonly', 'unlock', '只读', '解锁'] },

  zoomIn: { title: 'controls.zoomIn', keywords: ['larger', '缩放'], ...NATIVE_DISPLAY },
  zoomOut: { title: 'controls.zoomOut', keywords: ['smaller', '缩放'], ...NATIVE_DISPLAY },
  resetZoom: { title: 'controls.resetZoom', keywords: ['actual size'], ...NATIVE_DISPLAY },
  toggleFullScreen: { title: 'controls.toggleFullScreen', keywords: ['fullscreen'], ...NATIVE_DISPLAY },

  refreshTree: { title: 'tree.refreshAll', keywords: ['reload'] },
  sortNaturally: { title: 'tree.sortNatural', keywords: ['tree', 'order'] },
  sortByCodeUnit: { title: 'tree.sortCodeUnit', keywords: ['tree', 'order'] },
  sortIgnoringCase: { title: 'controls.sortIgnoringCase', keywords: ['tree', 'order'] },
  sortDescending: { title: 'controls.sortDescending', keywords: ['tree', 'order', 'reverse', 'ascending', '升序'] },

  closeOtherTabs: { title: 'controls.closeOtherTabs', keywords: ['others'], destroys: true },
  closeAllTabs: { title: 'controls.closeAllTabs', destroys: true },
  keepTab: { title: 'controls.keepTab', keywords: ['pin', 'preview', '固定'] },
  revealInTree: { title: 'workbench.tabMenu.reveal', keywords: ['locate', '定位'] },

  toggleInspector: { title: 'controls.toggleInspector', keywords: ['show', 'hide', 'stat', 'ctime', 'mtime'] },
  toggleWrapping: { title: 'node.data.wrap', keywords: ['word', 'wrapping'] },
  toggleSecrets: { title: 'controls.toggleSecrets', keywords: ['password', 'mask', 'reveal', '密码'] },
  showDiff: { title: 'node.data.showDiff', keywords: ['review', 'edits'] },
  revertEdits: { title: 'controls.revertEdits', keywords: ['discard', '放弃'], destroys: true },
  showLayers: { title: 'value.showLayers', keywords: ['gzip', 'base64', 'charset', 'custom format', '自定义格式'] },
  formatData: { title: 'node.data.format', keywords: ['value', 'pretty', 'indent'], actsAtOnce: true },
  minifyData: { title: 'node.data.minify', keywords: ['value', 'compact'], actsAtOnce: true },
  setNull: { title: 'node.data.setNull', keywords: ['data', 'value', 'clear'], destroys: true },
  setEmpty: { title: 'node.data.setEmpty', keywords: ['data', 'value', 'clear'], destroys: true },
  useLf: { title: 'node.data.useLf', actsAtOnce: true },
  useCrlf: { title: 'node.data.useCrlf', actsAtOnce: true },
  loadDataFile: { title: 'node.data.loadFile', keywords: ['data', 'value', 'upload'], destroys: true },
  saveDataFile: { title: 'node.data.saveFile', keywords: ['data', 'value', 'download'] },
  loadContentFile: { title: 'value.loadContent', destroys: true },
  saveContentFile: { title: 'value.saveContent' },

  'showAs.auto': { title: 'controls.showAs.auto', keywords: FORMAT_KEYWORDS },
  'showAs.json': { title: 'controls.showAs.json', keywords: FORMAT_KEYWORDS },
  'showAs.xml': { title: 'controls.showAs.xml', keywords: FORMAT_KEYWORDS },
  'showAs.yaml': { title: 'controls.showAs.yaml', keywords: FORMAT_KEYWORDS },
  'showAs.properties': { title: 'controls.showAs.properties', keywords: FORMAT_KEYWORDS },
  'showAs.text': { title: 'controls.showAs.text', keywords: FORMAT_KEYWORDS },
  'showAs.hex': { title: 'controls.showAs.hex', keywords: [...FORMAT_KEYWORDS, 'binary', 'bytes'] },
  'layout.stored': { title: 'controls.layout.stored' },
  'layout.formatted': { title: 'controls.layout.formatted', keywords: ['pretty'] },
  'layout.decoded': { title: 'controls.layout.decoded', keywords: ['escapes'] },
  'layout.table': { title: 'controls.layout.table' },
  switchChildrenMode: { title: 'controls.switchChildrenMode', keywords: ['key/value', '键值'] },
} satisfies Record<string, CommandDefinition>;

export type ControlCommandId = keyof typeof CONTROL_COMMANDS;
