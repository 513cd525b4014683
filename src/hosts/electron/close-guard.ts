/**
 * Prevents the window from closing with unsaved work. Every way of closing (button, menu, shortcut, signal, system
 * shutdown) causes the window's `close` event.
 *
 * The window closes when the renderer reports that no work would be lost, or when the user agrees to lose the work. The
 * user is asked at most once. An unresponsive renderer cannot keep the window open.
 */

import type { EventEmitter } from 'node:events';
import { dialog, type App, type BrowserWindow } from 'electron';
import type { RendererWindowBridge } from '../../app/shared/service/shell/window-bridge.ts';
import type { MainProcessTexts } from './texts.ts';

export interface CloseGuardOptions {
  readonly app: App;
  /**
   * Electron's `powerMonitor`. It is typed as an EventEmitter, because Electron's types omit `preventDefault()` on the
   * `shutdown` event.
   */
  readonly powerMonitor: EventEmitter;
  readonly windowBridge: RendererWindowBridge;
  /** Returns the number of jobs that would stop if the app exits. */
  readonly jobs: () => number;
  readonly texts: () => MainProcessTexts;
  /** Restores and focuses the window, so that the user sees a dialog that is attached to it. */
  readonly activate: () => void;
}

export interface CloseGuard {
  /** Closes the window without asking. Use this if the user has already confirmed. */
  readonly forceClose: () => void;
}

/** Installs the handlers that ask for confirmation before the window closes. */
export function guardWindowClose(window: BrowserWindow, options: CloseGuardOptions): CloseGuard {
  const { app, powerMonitor, windowBridge: bridge, jobs } = options;
  let allowed = false;
  let isConfirming = false;
  let signalled = false;

  const forceClose = (): void => {
    allowed = true;
    // Use destroy(), because close() would wait for a renderer that may hang. The app exits with its last window.
    if (!window.isDestroyed()) window.destroy();
  };
  const confirmClose = async (): Promise<void> => {
    // Send the close request again even if an earlier one is still pending. The renderer may have become unresponsive
    // since the earlier request.
    const pendingDecision = bridge.requestClose();
    if (isConfirming) return;

    isConfirming = true;
    const decision = await pendingDecision;
    const wouldLoseWork = decision === 'silent' && (bridge.unsaved > 0 || jobs() > 0);
    if (wouldLoseWork) options.activate();
    const shouldClose = wouldLoseWork
      ? await confirmCloseNatively(window, bridge.unsaved, jobs(), options.texts())
      : decision !== 'stay';

    isConfirming = false;
    signalled = false;
    if (!shouldClose) return;
    if (decision === 'silent') return forceClose();
    allowed = true;
    window.close();
  };

  window.on('close', (event) => {
    if (allowed) return;
    event.preventDefault();
    void confirmClose();
  });
  window.webContents.on('will-prevent-unload', (event) => {
    if (allowed) event.preventDefault();
  });
  // This event means that Windows is shutting down or logging off. Windows waits for the app only if the handler calls
  // `preventDefault()` synchronously.
  window.on('query-session-end', (event) => {
    if (bridge.unsaved === 0 && jobs() === 0) return;
    event.preventDefault();
    window.close();
  });
  // Add a `resume` listener first. On Linux, Electron never emits `shutdown` if that is the first powerMonitor event to
  // get a listener.
  powerMonitor.on('resume', () => undefined);
  // On Linux and macOS, `preventDefault()` delays the system shutdown briefly. That gives the app time to close its
  // ZooKeeper sessions.
  powerMonitor.on('shutdown', (event: { preventDefault(): void }) => {
    event.preventDefault();
    app.quit();
  });
  for (const name of ['SIGINT', 'SIGTERM'] as const) {
    process.on(name, () => {
      // The first signal makes the app start to quit, and the app may then ask the user to confirm. A second signal
      // closes the window without waiting for the user's answer.
      if (signalled) forceClose();
      signalled = true;
    });
  }
  return { forceClose };
}

/**
 * Asks the user with a native dialog, because the renderer is unresponsive.
 *
 * @returns Whether to close the window.
 */
async function confirmCloseNatively(
  window: BrowserWindow,
  edits: number,
  jobs: number,
  { loses, losesText, close, cancel }: MainProcessTexts,
): Promise<boolean> {
  const options = {
    type: 'warning' as const,
    message: loses,
    detail: losesText(edits, jobs),
    buttons: [cancel, close],
    defaultId: 0,
    cancelId: 0,
  };
  const { response } = await dialog.showMessageBox(window, options);
  return response === 1;
}
