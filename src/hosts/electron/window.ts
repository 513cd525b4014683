/** Creates the main window with its security settings and saved position. */

import { BrowserWindow, nativeTheme, screen } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import type { DocumentStore } from '../../app/service/ports.ts';
import { RENDERER_START_URL } from './app-scheme.ts';
import { loadWindowPlacement, saveWindowPlacement } from './window-state.ts';

export interface MainWindowOptions {
  readonly preload: string;
  readonly icon: string;
  /** The store for the window's position and size. */
  readonly store: DocumentStore;
  readonly logger: Logger;
}

/** Creates the main window. It stays hidden until the page from `loadStartPage` is ready to show. */
export async function createMainWindow({ preload, icon, store, logger }: MainWindowOptions): Promise<BrowserWindow> {
  const placement = await loadWindowPlacement(
    store,
    screen.getAllDisplays().map((display) => display.workArea),
  );
  const window = new BrowserWindow({
    ...(placement.bounds ?? { width: 1280, height: 820 }),
    minWidth: 720,
    minHeight: 480,
    show: false,
    title: 'Zooscope',
    icon,
    // Match the theme's background, because this colour is visible until the page has painted.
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
    // Call maximize() only now, because it also shows the window.
    if (placement.maximized) window.maximize();
    window.show();
  });
  window.on('close', () => {
    void saveWindowPlacement(store, window.getNormalBounds(), window.isMaximized()).catch((error: unknown) => {
      logger.log('warn', `failed to save the window position: ${String(error)}`);
    });
  });
  return window;
}

/** Loads the renderer. Failures are reported through the window's events, so the promise never rejects. */
export async function loadStartPage(window: BrowserWindow): Promise<void> {
  await window.loadURL(RENDERER_START_URL).catch(() => undefined);
}
