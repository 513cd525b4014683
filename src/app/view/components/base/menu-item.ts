/** The menu item types that drop-down menus and context menus share. */

import type { Component } from 'vue';

export interface MenuAction {
  readonly kind?: 'action' | undefined;
  readonly id: string;
  readonly label: string;
  readonly icon?: Component | undefined;
  /** The keyboard shortcut, shown at the right. */
  readonly keys?: string | undefined;
  readonly danger?: boolean | undefined;
  readonly disabled?: boolean | undefined;
  /** Whether the item has a check mark, which shows that it is the selected option. */
  readonly checked?: boolean | undefined;
  readonly run: () => void;
}

/** Returns the ARIA attributes of a checkable menu item, or an empty object for any other item. */
export function getMenuCheckboxAttributes({ checked }: MenuAction): {
  readonly role?: 'menuitemcheckbox';
  readonly 'aria-checked'?: boolean;
} {
  return checked === undefined ? {} : { role: 'menuitemcheckbox', 'aria-checked': checked };
}

export interface MenuSeparator {
  readonly kind: 'separator';
  readonly id: string;
}

export interface MenuHeading {
  readonly kind: 'heading';
  readonly id: string;
  readonly label: string;
}

export type MenuItem = MenuAction | MenuSeparator | MenuHeading;
