/**
 * Registers a command handler while the component is mounted. For a component inside KeepAlive, the handler is also
 * removed while the component is deactivated. Inside an editor group, it is enabled only while that group has the
 * focus.
 */

import {
  getCurrentInstance,
  onActivated,
  onBeforeUnmount,
  onDeactivated,
  onMounted,
  type ComponentInternalInstance,
} from 'vue';
import { useCommandsStore, type UiCommandHandler, type CommandId } from '../../stores/commands.ts';
import { useEditorGroup } from '../workbench/editor-group-context.ts';

const isInDeactivatedBranch = (instance: ComponentInternalInstance | null): boolean =>
  instance !== null && (instance.isDeactivated || isInDeactivatedBranch(instance.parent));

export function useCommandHandler(
  id: CommandId,
  run: () => void,
  enabled?: () => boolean,
  keys?: readonly string[],
): void {
  const commands = useCommandsStore();
  const { isFocused } = useEditorGroup();
  const handler: UiCommandHandler = { run, enabled: () => isFocused.value && (enabled?.() ?? true), keys };
  const instance = getCurrentInstance();
  let dispose: (() => void) | null = null;
  const register = (): void => {
    dispose ??= commands.register(id, handler);
  };
  const unregister = (): void => {
    dispose?.();
    dispose = null;
  };
  // A hidden tab keeps rendering, so a component can mount in it. Its handler would override that of the visible tab.
  onMounted(() => {
    if (!isInDeactivatedBranch(instance)) register();
  });
  onActivated(register);
  onDeactivated(unregister);
  onBeforeUnmount(unregister);
}
