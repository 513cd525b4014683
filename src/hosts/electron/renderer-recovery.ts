/**
 * Reloads a renderer that has crashed or hangs. ZooKeeper sessions and jobs survive, because they live in the main
 * process. After repeated failures, the app stops reloading automatically and asks the user.
 */

import { setImmediate } from 'node:timers/promises';
import { dialog, type BrowserWindow } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import type { MainProcessTexts } from './texts.ts';

/** Chromium's error code for a load that was replaced by another one, for example by a reload. */
const ERR_ABORTED = -3;
const MAX_AUTO_RELOADS = 3;
const RELOAD_WINDOW_MS = 60_000;

export interface RendererRecoveryOptions {
  readonly texts: () => MainProcessTexts;
  readonly logger: Logger;
  /** The result of `watchFirstLoad`. */
  readonly firstLoad: Promise<string | null>;
  /** Called if the very first load of the page fails. */
  readonly onNeverShown: (reason: string) => void;
  /**
   * Called after a renderer crash, in which unsaved input is lost. The call comes before the page is reloaded, and
   * before the user is asked whether to reload.
   */
  readonly onCrashed: () => void;
  /** Restores and focuses the window, so that the user sees a dialog that is attached to it. */
  readonly activate: () => void;
  /** Called if the user chooses to quit after repeated crashes. */
  readonly quit: () => void;
}

/** Resolves to null when the page has loaded, or to the reason why it could not. Call this before loading the page. */
export function watchFirstLoad({ webContents }: BrowserWindow): Promise<string | null> {
  return new Promise((resolve) => {
    webContents.once('did-finish-load', () => resolve(null));
    webContents.on('did-fail-load', (_event, code, description, _url, isMainFrame) => {
      if (isMainFrame && code !== ERR_ABORTED) resolve(`${description} (${code})`);
    });
    webContents.once('render-process-gone', (_event, { reason }) => resolve(`the renderer process exited: ${reason}`));
  });
}

/** Handles crashes, hangs and load failures of the window's renderer. */
export function installRendererCrashRecovery(window: BrowserWindow, options: RendererRecoveryOptions): void {
  const { webContents } = window;
  const { logger, onNeverShown } = options;
  let wasShown = false;
  let failures: number[] = [];

  const loadAgain = (): void => {
    if (!window.isDestroyed()) webContents.reload();
  };
  const recover = async (reason: string): Promise<void> => {
    logger.log('error', `the window failed: ${reason}`);
    const now = performance.now();
    failures = [...failures.filter((at) => now - at < RELOAD_WINDOW_MS), now];
    // Wait until the crash event has been handled, because Chromium is still cleaning up the old renderer. A reload
    // inside the event handler would crash the main process.
    await setImmediate();
    if (window.isDestroyed()) return undefined;
    if (failures.length > MAX_AUTO_RELOADS) {
      failures = [];
      options.activate();
      if (!(await confirmReloadAfterCrashes(window, options.texts()))) return options.quit();
    }
    return loadAgain();
  };

  void options.firstLoad.then((failure) => {
    if (window.isDestroyed()) return;
    wasShown = failure === null;
    if (failure !== null) onNeverShown(failure);
    else if (webContents.isCrashed()) void recover('the renderer process exited during startup');
  });
  webContents.on('did-fail-load', (_event, code, description, _url, isMainFrame) => {
    if (wasShown && isMainFrame && code !== ERR_ABORTED) void recover(`${description} (${code})`);
  });
  webContents.on('render-process-gone', (_event, { reason }) => {
    if (window.isDestroyed() || !wasShown) return;
    options.onCrashed();
    void recover(`the renderer process exited: ${reason}`);
  });
  let isPrompting = false;
  window.on('unresponsive', () => {
    if (isPrompting) return;
    isPrompting = true;
    void promptWhileUnresponsive(window, options.texts()).finally(() => {
      isPrompting = false;
    });
  });
}

/** Asks the user whether to reload or quit after repeated crashes. Returns true to reload. */
async function confirmReloadAfterCrashes(
  window: BrowserWindow,
  { crashed, crashedText, loadAgain, quit }: MainProcessTexts,
): Promise<boolean> {
  const buttons = [loadAgain, quit];
  const { response } = await dialog.showMessageBox(window, {
    type: 'error',
    message: crashed,
    detail: crashedText,
    buttons,
    defaultId: 0,
    cancelId: 0,
  });
  return response === 0;
}

/** Asks the user whether to wait or reload. The dialog closes automatically if the renderer responds again. */
async function promptWhileUnresponsive(
  window: BrowserWindow,
  { unresponsive, unresponsiveText, wait, loadAgain }: MainProcessTexts,
): Promise<void> {
  const abort = new AbortController();
  const dismiss = (): void => abort.abort();
  window.once('responsive', dismiss);
  const { response } = await dialog.showMessageBox(window, {
    type: 'warning',
    message: unresponsive,
    detail: unresponsiveText,
    buttons: [wait, loadAgain],
    defaultId: 0,
    cancelId: 0,
    signal: abort.signal,
  });
  window.off('responsive', dismiss);
  // To reload a hung page, force its renderer to crash. The normal crash handler then reloads the page.
  if (response === 1 && !abort.signal.aborted && !window.isDestroyed()) window.webContents.forcefullyCrashRenderer();
}
