/** Converts commands to items for an in-page menu, with their shortcuts and their enabled and checked state. */

import type { NativeMenuItem } from '../../shared/contract/window.ts';
import { useCommandsStore, type CommandId } from '../../shared/view/stores/commands.ts';
import { useMenusStore } from './stores/menus.ts';
import type { MenuItem } from '../../shared/view/components/base/menu-item.ts';

/** Returns a function that converts groups of commands to menu items, with a separator between groups. */
export function useCommandMenuItems(): (groups: readonly (readonly NativeMenuItem[])[]) => MenuItem[] {
  const commands = useCommandsStore();
  const menus = useMenusStore();
  const toMenuItem = ({ command, label, enabled, checked }: NativeMenuItem): MenuItem => ({
    id: command,
    label,
    keys: commands.getShortcutLabel(command as CommandId),
    disabled: !enabled,
    checked: checked ?? undefined,
    run: () => menus.run(command),
  });
  return (groups) =>
    groups
      .filter((group) => group.length > 0)
      .flatMap((group, at) => [
        ...(at === 0 ? [] : [{ kind: 'separator' as const, id: `line ${at}` }]),
        ...group.map(toMenuItem),
      ]);
}
