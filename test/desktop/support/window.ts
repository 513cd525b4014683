/** Performs user actions on the app's window, through the window manager, the mouse and the keyboard. */

import { once } from 'node:events';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { retryUntilPasses, waitUntilConnected } from '../../e2e/support/workbench.ts';
import { clickWithMouse, spawnApp, type DesktopApp, type DesktopLaunchOptions } from './app.ts';
import type { DesktopSession } from './session.ts';

export const findAppWindow = (session: DesktopSession): Promise<string> => session.waitForWindow(/Zooscope$/);

/** Asks the window manager to close the app's window, as a click on its close button does. */
export async function closeWindow(session: DesktopSession): Promise<void> {
  await session.run('wmctrl', ['-i', '-c', await findAppWindow(session)]);
}

/** Closes the window and checks that the app exits normally. The app must have no unsaved changes. */
export async function quitApp(session: DesktopSession, app: DesktopApp): Promise<void> {
  await closeWindow(session);
  expect(await app.exited).toBe(0);
}

export async function minimizeWindow(session: DesktopSession): Promise<void> {
  const id = await findAppWindow(session);
  await session.run('xdotool', ['windowminimize', id]);
  await retryUntilPasses(async () =>
    expect(await session.readWindowState(id)).toMatchObject({ minimized: true, active: false }),
  );
}

/** Waits until the window is on the screen and has the keyboard focus. */
export async function expectWindowInFront(session: DesktopSession): Promise<void> {
  const id = await findAppWindow(session);
  await retryUntilPasses(async () =>
    expect(await session.readWindowState(id)).toMatchObject({ minimized: false, active: true }),
  );
}

/** Starts a second instance of the app, and checks that it exits because the first one is running. */
export async function runSecondInstance(session: DesktopSession, options: DesktopLaunchOptions): Promise<void> {
  const child = spawnApp(session, options);
  child.stderr?.resume();
  expect(await once(child, 'exit')).toEqual([0, null]);
}

/** Opens a saved connection from the start page. */
export async function openSavedConnection(page: Page, name = 'orders'): Promise<void> {
  await page.getByRole('button', { name }).first().dblclick();
  await waitUntilConnected(page);
}

/** Clicks a button of the page's open dialog with the real mouse. */
export async function clickDialogButton(session: DesktopSession, page: Page, name: string): Promise<void> {
  const button = page.getByRole('alertdialog').getByRole('button', { name, exact: true });
  // Playwright's trial click does not click. It only waits until the button has stopped moving.
  await button.click({ trial: true });
  await clickWithMouse(session, button);
}

/** Waits for a native message box, focuses it, and presses keys in it. */
export async function pressKeysInMessageBox(session: DesktopSession, ...keys: readonly string[]): Promise<void> {
  const id = await retryUntilPasses(async () => {
    for (const { id } of await session.listWindows())
      if ((await session.run('xprop', ['-id', id, '_NET_WM_WINDOW_TYPE'])).includes('DIALOG')) return id;
    throw new Error('No message box is open.');
  }, 60_000);
  await retryUntilPasses(async () =>
    expect(await session.readWindowState(id)).toMatchObject({ minimized: false, active: true }),
  );
  await session.screenshot('message-box');
  await session.pressKeys(...keys);
}

/** Returns the process IDs of the app's renderers. */
export async function listRendererPids(page: Page): Promise<number[]> {
  const devtools = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await devtools.send('SystemInfo.getProcessInfo');
  return processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
}
