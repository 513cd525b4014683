/**
 * Registers a command handler while the component is mounted. For a component inside KeepAlive, the handler is also
 * removed while the component is deactivated. Inside an editor group, it is enabled only while that group has the
 * focus.
 */

import { useCommandsStore, type UiCommandHandler, type CommandId } from '../../stores/commands.ts';
import { useEditorGroup } from '../../base/editor-group-context.ts';
import type { MenuAction, MenuItem } from './menu-item.ts';
import { runWhileOnScreen } from './use-is-on-screen.ts';

export function useCommandHandler(
  id: CommandId,
  run: () => void,
  enabled?: () => boolean,
  keys?: readonly string[],
): void {
  const commands = useCommandsStore();
  const { isFocused } = useEditorGroup();
  const handler: UiCommandHandler = { run, enabled: () => isFocused.value && (enabled?.() ?? true), keys };
  let dispose: (() => void) | null = null;
  const register = (): void => {
    dispose ??= commands.register(id, handler);
  };
  const unregister = (): void => {
    dispose?.();
    dispose = null;
  };
  runWhileOnScreen(register, unregister);
}

/** Lets the items of a menu handle the commands with their IDs. A command is enabled while its item is. */
export function useMenuCommands(ids: readonly CommandId[], listItems: () => readonly MenuItem[]): void {
  for (const id of ids) {
    const findAction = () =>
      listItems().find((item): item is MenuAction => item.id === id && 'run' in item && item.disabled !== true);
    useCommandHandler(
      id,
      () => findAction()?.run(),
      () => findAction() !== undefined,
    );
  }
}
