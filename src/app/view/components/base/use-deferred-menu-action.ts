/**
 * Delays the selected menu action until the menu has closed and returned the focus to the element that opened it. If
 * the action opens a dialog, the menu then cannot take the focus from the dialog. When the dialog closes, the focus
 * returns to the same element.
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
      // Reka UI restores the focus in a timer that it starts after this function returns. Two nested timers make the
      // action run after that timer.
      if (item !== null) setTimeout(() => setTimeout(() => item.run()));
    },
  };
}
