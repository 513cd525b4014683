/**
 * Runs the selected menu action after the menu has closed and restored the focus. A dialog that the action opens then
 * keeps the focus, and later returns it to the element that opened the menu.
 */

import type { MenuAction } from './menu-item.ts';

export interface MenuChoice {
  /** Records the item that the user selected. */
  readonly choose: (item: MenuAction) => void;
  /** Schedules the selected action. Call this when the menu is about to restore the focus. */
  readonly closed: () => void;
}

export function useMenuChoice(): MenuChoice {
  let chosen: MenuAction | null = null;
  return {
    choose(item) {
      chosen = item;
    },
    closed() {
      const item = chosen;
      chosen = null;
      // Reka UI restores the focus in a timer that it sets after this call, so the action waits for a second timer.
      if (item !== null) setTimeout(() => setTimeout(() => item.run()));
    },
  };
}
