/**
 * The menus of the system. Must hold: no key of theirs closes the window or loads its page anew, since keys that the
 * page does not take come here.
 */

import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron';
import type { MenuEntry, PageMenu } from '../../contract/window.ts';
import type { Texts } from './texts.ts';

const SEPARATOR: MenuItemConstructorOptions = { type: 'separator' };

export interface MenuOptions {
  /** process.platform: macOS takes the shortcuts of text fields from the menu, and has one of the app. */
  readonly platform: string;
  readonly texts: Texts;
  /** The page's commands; none before it has begun. */
  readonly menus: readonly PageMenu[];
  readonly choose: (command: string) => void;
}

/** The system's own items, with the page's commands around them. */
export function menuTemplate({ platform, texts, menus, choose }: MenuOptions): MenuItemConstructorOptions[] {
  const mac = platform === 'darwin';
  const quit: MenuItemConstructorOptions = { role: 'quit', label: texts.quit };
  const of = (name: PageMenu['name']): MenuItemConstructorOptions[] =>
    itemsOf(
      menus.find((menu) => menu.name === name),
      choose,
    );
  const edit: MenuItemConstructorOptions[] = [
    { role: 'undo', label: texts.undo },
    { role: 'redo', label: texts.redo },
    SEPARATOR,
    { role: 'cut', label: texts.cut },
    { role: 'copy', label: texts.copy },
    { role: 'paste', label: texts.paste },
    SEPARATOR,
    { role: 'selectAll', label: texts.selectAll },
  ];
  const whole: { readonly label: string; readonly items: MenuItemConstructorOptions[] }[] = [
    ...(mac ? [{ label: 'Zooscope', items: [...appItems(texts), SEPARATOR, quit] }] : []),
    { label: texts.file, items: mac ? of('file') : lined(of('file'), [quit]) },
    { label: texts.edit, items: edit },
    { label: labelOf(menus, 'node'), items: of('node') },
    { label: texts.view, items: lined(of('view'), sizeItems(texts)) },
    { label: labelOf(menus, 'go'), items: of('go') },
    { label: texts.window, items: [{ role: 'minimize', label: texts.minimize }] },
    { label: labelOf(menus, 'help'), items: of('help') },
  ];
  return whole.filter(({ items }) => items.length > 0).map(({ label, items }) => ({ label, submenu: items }));
}

const labelOf = (menus: readonly PageMenu[], name: PageMenu['name']): string =>
  menus.find((menu) => menu.name === name)?.label ?? '';

/** Both, with a line between them. */
const lined = (
  first: MenuItemConstructorOptions[],
  second: MenuItemConstructorOptions[],
): MenuItemConstructorOptions[] => [...first, ...(first.length > 0 ? [SEPARATOR] : []), ...second];

function sizeItems(texts: Texts): MenuItemConstructorOptions[] {
  return [
    // Ctrl+0 is the page's own.
    { role: 'resetZoom', label: texts.actualSize, accelerator: 'CommandOrControl+num0' },
    { role: 'zoomIn', label: texts.zoomIn },
    // The same key without Shift: where + stands above =.
    {
      role: 'zoomIn',
      label: texts.zoomIn,
      accelerator: 'CommandOrControl+=',
      visible: false,
      acceleratorWorksWhenHidden: true,
    },
    { role: 'zoomOut', label: texts.zoomOut },
    SEPARATOR,
    { role: 'togglefullscreen', label: texts.fullScreen },
  ];
}

function itemsOf(menu: PageMenu | undefined, choose: (command: string) => void): MenuItemConstructorOptions[] {
  return (menu?.groups ?? []).map((group) => group.map((entry) => itemOf(entry, choose))).reduce(lined, []);
}

/** The keys are only shown: the page takes them itself, so that a command never runs twice. */
function itemOf(
  { command, label, keys, enabled, chosen }: MenuEntry,
  choose: (command: string) => void,
): MenuItemConstructorOptions {
  return {
    label: label.replaceAll('&', '&&'),
    enabled,
    ...(keys === null ? {} : { accelerator: acceleratorOf(keys), registerAccelerator: false }),
    ...(chosen === null ? {} : { type: 'radio', checked: chosen }),
    click: () => choose(command),
  };
}

/** Electron's name of keys that are written as in the page. */
const acceleratorOf = (keys: string): string => keys.replace('Mod', 'CommandOrControl').replace('Arrow', '');

/** What macOS has in the menu of every app. */
function appItems(texts: Texts): MenuItemConstructorOptions[] {
  return [
    { role: 'about', label: texts.about },
    SEPARATOR,
    { role: 'services', label: texts.services },
    SEPARATOR,
    { role: 'hide', label: texts.hide },
    { role: 'hideOthers', label: texts.hideOthers },
    { role: 'unhide', label: texts.showAll },
  ];
}

/** The menu of a text field or of chosen text; empty elsewhere, and where the page shows a menu of its own. */
export function textMenu(
  { isEditable, selectionText, editFlags }: Pick<ContextMenuParams, 'isEditable' | 'selectionText' | 'editFlags'>,
  texts: Texts,
): MenuItemConstructorOptions[] {
  const copy: MenuItemConstructorOptions = { role: 'copy', label: texts.copy, enabled: editFlags.canCopy };
  if (!isEditable) return selectionText.trim() === '' ? [] : [copy];
  return [
    { role: 'undo', label: texts.undo, enabled: editFlags.canUndo },
    { role: 'redo', label: texts.redo, enabled: editFlags.canRedo },
    SEPARATOR,
    { role: 'cut', label: texts.cut, enabled: editFlags.canCut },
    copy,
    { role: 'paste', label: texts.paste, enabled: editFlags.canPaste },
    SEPARATOR,
    { role: 'selectAll', label: texts.selectAll, enabled: editFlags.canSelectAll },
  ];
}
