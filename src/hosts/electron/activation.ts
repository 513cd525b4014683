/** Brings the window to the user's attention. */

import type { BrowserWindow } from 'electron';

/**
 * Returns a function that restores the window and focuses it. The function does nothing until the window has first been
 * shown, because the window has no content before that.
 */
export function createWindowFocusCallback(window: BrowserWindow): () => void {
  // Track whether the window has ever been shown. isVisible() cannot tell, because it is also false for a minimized or
  // hidden window.
  let wasShown = false;
  window.once('show', () => {
    wasShown = true;
  });
  return () => {
    if (!wasShown || window.isDestroyed()) return;
    if (window.isMinimized()) window.restore();
    window.show();
    window.focus();
  };
}
