/** Brings the window to the user's attention. */

import type { BrowserWindow } from 'electron';

/**
 * Returns a function that restores the window and focuses it. The function does nothing until the window has first been
 * shown, because the window has no content before that.
 */
export function createWindowFocusCallback(window: BrowserWindow): () => void {
  // Track whether the window has ever been shown, because isVisible() is also false for a hidden window. The event
  // alone is not enough, because a slow start shows the window before this listener exists.
  let wasShown = false;
  window.once('show', () => {
    wasShown = true;
  });
  return () => {
    if (window.isDestroyed() || !(wasShown || window.isVisible() || window.isMinimized())) return;
    if (window.isMinimized()) window.restore();
    window.show();
    window.focus();
  };
}
