/** The window: how a page is run in it, and where it stands. */

import { BrowserWindow, nativeTheme, screen } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import type { Store } from '../../app/service/ports.ts';
import { START_URL } from './app-scheme.ts';
import { loadWindowPlace, saveWindowPlace } from './window-state.ts';

export interface WindowOptions {
  readonly preload: string;
  readonly icon: string;
  /** Where its place is kept. */
  readonly store: Store;
  readonly logger: Logger;
}

/** Makes the window; it is shown once there is something in it, which `showPage` brings. */
export async function makeWindow({ preload, icon, store, logger }: WindowOptions): Promise<BrowserWindow> {
  const place = await loadWindowPlace(
    store,
    screen.getAllDisplays().map((display) => display.workArea),
  );
  const window = new BrowserWindow({
    ...(place.bounds ?? { width: 1280, height: 820 }),
    minWidth: 720,
    minHeight: 480,
    show: false,
    title: 'Zooscope',
    icon,
    // What is seen until the page has painted, in the colour that it is going to have.
    backgroundColor: nativeTheme.shouldUseDarkColors ? '#16181d' : '#ffffff',
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      allowRunningInsecureContent: false,
      webviewTag: false,
      spellcheck: false,
      navigateOnDragDrop: false,
    },
  });
  window.once('ready-to-show', () => {
    // This shows the window, too.
    if (place.maximized) window.maximize();
    window.show();
  });
  window.on('close', () => {
    void saveWindowPlace(store, window.getNormalBounds(), window.isMaximized()).catch((error: unknown) => {
      logger.log('warn', `the place of the window could not be saved: ${String(error)}`);
    });
  });
  return window;
}

/** Loads the page. What goes wrong is told by the window's events. */
export async function showPage(window: BrowserWindow): Promise<void> {
  await window.loadURL(START_URL).catch(() => undefined);
}
