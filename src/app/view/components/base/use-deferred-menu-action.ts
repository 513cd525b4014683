/**
 * Runs the selected menu action after the menu has closed and restored the focus. A dialog that the action opens then
 * keeps the focus, and later returns it to the element that opened the menu.
 */

import type { MenuAction } from './menu-item.ts';

export interface DeferredMenuAction {
  /** Records the item that the user selected. */
  readonly select: (item: MenuAction) => void;
  /** Schedules the selected action. Call this when the menu is about to restore the focus. */
  readonly onClosed: () => void;
}

export function useDeferredMenuAction(): DeferredMenuAction {
  let selected: MenuAction | null = null;
  return {
    select(item) {
      selected = item;
    },
    onClosed() {
      const item = selected;
      selected = null;
      // Reka UI restores the focus in a timer that it sets after this call, so the action waits for a second timer.
      if (item !== null) setTimeout(() => setTimeout(() => item.run()));
    },
  };
}
