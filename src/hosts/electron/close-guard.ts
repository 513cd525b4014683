/**
 * Prevents the window from closing with unsaved work. Every way of closing (button, menu, shortcut, signal, system
 * shutdown) leads to the window's `close` event. The window closes once the renderer reports that nothing is lost, or
 * the user accepts the loss. The user is never asked twice, and an unresponsive renderer never keeps the window open.
 */

import type { EventEmitter } from 'node:events';
import { dialog, type App, type BrowserWindow } from 'electron';
import type { WindowBridge } from '../../app/service/shell/window-bridge.ts';
import type { MainProcessTexts } from './texts.ts';

export interface CloseGuardOptions {
  readonly app: App;
  /** Typed as an EventEmitter because Electron's types do not show that the `shutdown` event can be prevented. */
  readonly powerMonitor: EventEmitter;
  readonly windowBridge: WindowBridge;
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
    // Repeat the request even if one is pending, because the renderer may have started to hang since then.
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
  // Windows is shutting down or logging off. It waits for the app only if the event is prevented synchronously.
  window.on('query-session-end', (event) => {
    if (bridge.unsaved === 0 && jobs() === 0) return;
    event.preventDefault();
    window.close();
  });
  // Add a `resume` listener first. On Linux, Electron never emits `shutdown` if that is the first powerMonitor event to
  // get a listener.
  powerMonitor.on('resume', () => undefined);
  // On Linux and macOS, preventing the event delays the shutdown briefly, so that sessions can be closed.
  powerMonitor.on('shutdown', (event: { preventDefault(): void }) => {
    event.preventDefault();
    app.quit();
  });
  for (const name of ['SIGINT', 'SIGTERM'] as const) {
    process.on(name, () => {
      // The first signal starts to quit, which may show a confirmation. A second signal closes the window without
      // waiting for the answer.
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
