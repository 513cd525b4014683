/** Keeps the native menu bar up to date without rebuilding it for every change. */

import type { MenuItemConstructorOptions } from 'electron';

type MenuTemplate = readonly MenuItemConstructorOptions[];

/** The part of Electron's Menu that can be changed in place. */
export interface InstalledMenu {
  readonly items: readonly { enabled: boolean; readonly submenu?: InstalledMenu | null }[];
}

/**
 * Returns a function that shows a template. Most changes, such as selecting a znode, only enable or disable commands.
 * Those are applied in place, because rebuilding the menu bar blocks the main process for about two frames.
 *
 * @param install Builds a menu from the template and makes it the application menu.
 */
export function createAppMenuUpdater(install: (template: MenuTemplate) => InstalledMenu) {
  let current: { readonly structure: string; readonly menu: InstalledMenu } | undefined;
  return (template: MenuTemplate): void => {
    const structure = JSON.stringify(template, (key, value: unknown) => (key === 'enabled' ? undefined : value));
    if (structure === current?.structure) copyEnabledStates(template, current.menu);
    else current = { structure, menu: install(template) };
  };
}

function copyEnabledStates(template: MenuTemplate, menu: InstalledMenu): void {
  template.forEach(({ enabled, submenu }, index) => {
    const item = menu.items[index];
    if (item === undefined) return;
    if (enabled !== undefined) item.enabled = enabled;
    if (Array.isArray(submenu) && item.submenu != null) copyEnabledStates(submenu, item.submenu);
  });
}
