/**
 * Keeps a page in the window. A page that crashes or hangs takes nothing along: sessions and jobs live in the main
 * process, so it is loaded again. Must hold: it is not loaded again and again without a person.
 */

import { setImmediate } from 'node:timers/promises';
import { dialog, type BrowserWindow } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import type { Texts } from './texts.ts';

/** ERR_ABORTED: another load took the place of this one, as a reload does. */
const ABORTED = -3;
const LOADS_MAX = 3;
const WITHIN_MS = 60_000;

export interface PageCareOptions {
  readonly texts: () => Texts;
  readonly logger: Logger;
  /** The first page of all could not be shown. */
  readonly onNeverShown: (reason: string) => void;
  /** The page is gone with what was typed into it; it is loaded again, or a person is asked. */
  readonly onCrashed: () => void;
  /** Restores and focuses the window, so that the user sees a dialog that is attached to it. */
  readonly activate: () => void;
  /** The person has had enough. */
  readonly quit: () => void;
}

/** Watches over the window's page until the window is closed. To be called before it is loaded. */
export function careForPage(window: BrowserWindow, options: PageCareOptions): void {
  const { webContents } = window;
  const { logger, onNeverShown } = options;
  let wasShown = false;
  let failures: number[] = [];

  const loadAgain = (): void => {
    if (!window.isDestroyed()) webContents.reload();
  };
  const recover = async (reason: string): Promise<void> => {
    logger.log('error', `the page failed: ${reason}`);
    const now = performance.now();
    failures = [...failures.filter((at) => now - at < WITHIN_MS), now];
    // Chromium is still cleaning up the old renderer during the event. A reload from inside it crashes the main process.
    await setImmediate();
    if (window.isDestroyed()) return undefined;
    if (failures.length > LOADS_MAX) {
      failures = [];
      options.activate();
      if (!(await askAfterCrashes(window, options.texts()))) return options.quit();
    }
    return loadAgain();
  };

  webContents.on('did-finish-load', () => {
    wasShown = true;
  });
  webContents.on('did-fail-load', (_event, code, description, _url, isMainFrame) => {
    if (!isMainFrame || code === ABORTED) return;
    const reason = `${description} (${code})`;
    if (wasShown) void recover(reason);
    else onNeverShown(reason);
  });
  webContents.on('render-process-gone', (_event, { reason }) => {
    if (window.isDestroyed()) return;
    if (!wasShown) return onNeverShown(`its process ended: ${reason}`);
    options.onCrashed();
    void recover(`its process ended: ${reason}`);
  });
  let asking = false;
  window.on('unresponsive', () => {
    if (asking) return;
    asking = true;
    void askWhenHung(window, options.texts()).finally(() => {
      asking = false;
    });
  });
}

/** @returns whether the page is to be loaded again */
async function askAfterCrashes(
  window: BrowserWindow,
  { crashed, crashedText, loadAgain, quit }: Texts,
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

/** Asks while the page hangs; the question goes when the page answers again. */
async function askWhenHung(
  window: BrowserWindow,
  { unresponsive, unresponsiveText, wait, loadAgain }: Texts,
): Promise<void> {
  const abort = new AbortController();
  const answers = (): void => abort.abort();
  window.once('responsive', answers);
  const { response } = await dialog.showMessageBox(window, {
    type: 'warning',
    message: unresponsive,
    detail: unresponsiveText,
    buttons: [wait, loadAgain],
    defaultId: 0,
    cancelId: 0,
    signal: abort.signal,
  });
  window.off('responsive', answers);
  // Its end is told as that of any page that crashed.
  if (response === 1 && !abort.signal.aborted && !window.isDestroyed()) window.webContents.forcefullyCrashRenderer();
}
