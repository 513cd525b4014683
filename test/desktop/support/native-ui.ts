/** Operates native menus and GTK's file dialogs with real key events. */

import { expect } from 'vitest';
import { retryUntilPasses } from '../../e2e/support/workbench.ts';
import type { DesktopSession } from './session.ts';

/**
 * Returns the height of each open native menu. The window manager does not list menus, so this function searches the
 * children of the X root window.
 */
export async function listMenuHeights(session: DesktopSession): Promise<number[]> {
  const heights: number[] = [];
  const children = await session.run('xwininfo', ['-root', '-children']);
  for (const [, id = '', height] of children.matchAll(/^ +(0x[\da-f]+) .* \d{2,}x(\d{2,})\+/gm)) {
    // Ignore errors, because the window may have closed since `xwininfo` listed it.
    const type = await session.run('xprop', ['-id', id, '_NET_WM_WINDOW_TYPE']).catch(() => '');
    if (type.includes('_MENU') && (await session.run('xwininfo', ['-id', id])).includes('IsViewable'))
      heights.push(Number(height));
  }
  return heights;
}

const isMenuOpen = async (session: DesktopSession): Promise<boolean> => (await listMenuHeights(session)).length > 0;

/** Waits for a native menu, presses keys in it, and waits until it has closed. */
export async function pressKeysInNativeMenu(session: DesktopSession, ...keys: readonly string[]): Promise<void> {
  await retryUntilPasses(async () => expect(await isMenuOpen(session), 'a menu is open').toBe(true));
  await session.pressKeys(...keys);
  await retryUntilPasses(async () => expect(await isMenuOpen(session), 'a menu is open').toBe(false));
}

/** Opens a menu of the menu bar by its shortcut, and runs the enabled item with this index. */
export async function runMenuItem(session: DesktopSession, shortcut: string, index: number): Promise<void> {
  await session.pressKeys(shortcut);
  await pressKeysInNativeMenu(session, ...Array.from({ length: index }, () => 'Down'), 'Return');
}

/** Waits until the window with this title has the keyboard focus. */
export async function waitForFocusedWindow(session: DesktopSession, title: RegExp): Promise<string> {
  return retryUntilPasses(async () => {
    const id = await session.waitForWindow(title);
    expect((await session.readWindowState(id)).active).toBe(true);
    return id;
  }, 60_000);
}

/** Presses keys in a native dialog, and waits until it has closed. */
export async function pressKeysInNativeDialog(
  session: DesktopSession,
  title: RegExp,
  ...keys: readonly string[]
): Promise<void> {
  const id = await waitForFocusedWindow(session, title);
  await session.pressKeys(...keys);
  await retryUntilPasses(async () =>
    expect((await session.listWindows()).map((window) => window.id)).not.toContain(id),
  );
}

/**
 * Replaces the path in a file dialog. The path is pasted and not typed, because GTK's autocompletion can drop typed
 * characters.
 */
export async function enterPathInFileDialog(session: DesktopSession, title: RegExp, path: string): Promise<void> {
  await setClipboard(session, path);
  await waitForFocusedWindow(session, title);
  await session.pressKeys('ctrl+l', 'ctrl+a', 'ctrl+v');
  // Pasting is asynchronous. To check that it has finished, select the field's text and read it back from the X primary
  // selection.
  await retryUntilPasses(async () => {
    await session.pressKeys('ctrl+a');
    expect(await session.run('xclip', ['-o', '-selection', 'primary'])).toBe(path);
  });
}

export const readClipboard = (session: DesktopSession): Promise<string> =>
  session.run('xclip', ['-o', '-selection', 'clipboard']);

export async function setClipboard(session: DesktopSession, text: string): Promise<void> {
  session
    .spawn('xclip', ['-quiet', '-selection', 'clipboard'], { stdio: ['pipe', 'ignore', 'ignore'] })
    .stdin?.end(text);
  await retryUntilPasses(async () => expect(await readClipboard(session)).toBe(text));
}

/** Returns the red component of a pixel on the screen, from 0 to 255. */
export async function readPixelBrightness(session: DesktopSession, x: number, y: number): Promise<number> {
  const pixel = ['-window', 'root', '-crop', `1x1+${x}+${y}`];
  return Number(await session.run('import', [...pixel, '-format', '%[fx:round(255*r)]', 'info:']));
}
