/** Connects the native menus to the window's mouse and keyboard events. */

import { Menu, type BrowserWindow } from 'electron';
import { MENU_MNEMONICS, createTextContextMenu } from './menu.ts';
import type { MainProcessTexts } from './texts.ts';

/** Shows a context menu for text, and opens the menu bar on F10. */
export function attachWindowMenus(window: BrowserWindow, texts: () => MainProcessTexts): void {
  const { webContents } = window;
  webContents.on('context-menu', (_event, params) => {
    const items = createTextContextMenu(params, texts());
    if (items.length > 0) Menu.buildFromTemplate(items).popup({ window });
  });
  if (process.platform === 'darwin') return;
  webContents.on('before-input-event', (event, { type, key, shift, control, alt, meta }) => {
    if (type !== 'keyDown' || key !== 'F10' || shift || control || alt || meta) return;
    event.preventDefault();
    // Electron has no API that opens the menu bar, so simulate the Alt shortcut of the File menu.
    for (const step of ['keyDown', 'keyUp'] as const)
      webContents.sendInputEvent({ type: step, keyCode: MENU_MNEMONICS.file, modifiers: ['alt'] });
  });
}
