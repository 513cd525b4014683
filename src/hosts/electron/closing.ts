/**
 * How the window closes: by its button, by a menu or its keys, by a signal, or since the system ends. Each way comes
 * down to the window's `close`, which waits until the page has said that nothing is lost, or a person that it may be.
 * Must hold: nobody is asked twice, and a page that does not answer keeps no window open.
 */

import type { EventEmitter } from 'node:events';
import { dialog, type App, type BrowserWindow } from 'electron';
import type { WindowDesk } from '../../app/service/shell/window-desk.ts';
import type { Texts } from './texts.ts';

export interface ClosingOptions {
  readonly app: App;
  /** Electron's types leave out that its `shutdown` can be prevented. */
  readonly powerMonitor: EventEmitter;
  readonly desk: WindowDesk;
  /** Jobs that end with the app. */
  readonly jobs: () => number;
  readonly texts: () => Texts;
  /** Restores and focuses the window, so that the user sees a dialog that is attached to it. */
  readonly activate: () => void;
}

export interface Closing {
  /** A person has been asked already. */
  readonly leave: () => void;
}

/** Guards the window until it is closed. */
export function careForClosing(window: BrowserWindow, options: ClosingOptions): Closing {
  const { app, powerMonitor, desk, jobs } = options;
  let allowed = false;
  let asking = false;
  let signalled = false;

  const leave = (): void => {
    allowed = true;
    // Without the page's consent, for which a page that hangs is waited for in vain. The app ends with its last window.
    if (!window.isDestroyed()) window.destroy();
  };
  const ask = async (): Promise<void> => {
    // Asked anew although an answer is waited for: a page may hang since then.
    const answered = desk.mayClose();
    if (asking) return;
    asking = true;
    const answer = await answered;
    const lost = answer === 'silent' && (desk.unsaved > 0 || jobs() > 0);
    if (lost) options.activate();
    const leaves = lost ? await askInItsPlace(window, desk.unsaved, jobs(), options.texts()) : answer !== 'stay';
    asking = false;
    signalled = false;
    if (!leaves) return;
    if (answer === 'silent') return leave();
    allowed = true;
    window.close();
  };

  window.on('close', (event) => {
    if (allowed) return;
    event.preventDefault();
    void ask();
  });
  window.webContents.on('will-prevent-unload', (event) => {
    if (allowed) event.preventDefault();
  });
  // Windows shuts down or logs off; it waits for nobody unless it is told to at once.
  window.on('query-session-end', (event) => {
    if (desk.unsaved === 0 && jobs() === 0) return;
    event.preventDefault();
    window.close();
  });
  // On Linux, Electron takes no shutdown lock and emits no `shutdown` if that is the first event that gets a listener.
  powerMonitor.on('resume', () => undefined);
  // Linux and macOS: with this they wait a moment, so that sessions can say goodbye.
  powerMonitor.on('shutdown', (event: { preventDefault(): void }) => {
    event.preventDefault();
    app.quit();
  });
  for (const name of ['SIGINT', 'SIGTERM'] as const) {
    process.on(name, () => {
      // The first signal quits, which opens the prompt. A second one while the prompt is open closes the window.
      if (signalled) leave();
      signalled = true;
    });
  }
  return { leave };
}

/** The page cannot ask any more. @returns whether to close */
async function askInItsPlace(
  window: BrowserWindow,
  edits: number,
  jobs: number,
  { loses, losesText, close, cancel }: Texts,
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
