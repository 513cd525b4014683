/**
 * Holds the handlers that run when a shortcut, a menu or the command palette invokes a command. Components register
 * handlers with `useCommandHandler`. If a command has several enabled handlers, the newest one runs. This lets the
 * focused pane override the other panes.
 */

import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import {
  findCommandForKeyPress,
  getPrimaryShortcut,
  adaptShortcutsToPlatform,
  keyPressToShortcut,
  formatShortcut,
  type KeyPress,
  type KeyBindingScope,
} from '../base/key-bindings.ts';
import type { CommandId } from '../i18n/command-name.ts';
import { useAppStore } from './app.ts';
import { setInMapRef } from './map-ref.ts';

export type { CommandId } from '../i18n/command-name.ts';
import { isCommandOffered } from '../base/viewer.ts';

export interface UiCommandHandler {
  readonly run: () => void;
  /**
   * Returns whether the handler is enabled. A disabled command cannot be run from the command palette, and does not
   * handle its keyboard shortcuts.
   */
  readonly enabled?: (() => boolean) | undefined;
  /** The shortcuts of a command that is not in the command registry, such as a command that opens a view. */
  readonly keys?: readonly string[] | undefined;
}

export const isMac = typeof navigator === 'object' && /mac/i.test(navigator.platform);

export const isInBrowser = (): boolean => useAppStore().info?.host === 'web';

/** Returns the shortcut of a key press, such as `Mod+A`. Unlike `event.key`, it works with every keyboard layout. */
export const getPressedShortcut = (event: KeyPress): string | null => keyPressToShortcut(event, isMac);

export const useCommandsStore = defineStore('commands', () => {
  const handlers = shallowRef<ReadonlyMap<CommandId, readonly UiCommandHandler[]>>(new Map());

  /** Registers a handler, and returns a function that removes it. */
  function register(id: CommandId, handler: UiCommandHandler): () => void {
    if (!isCommandOffered(id)) return () => undefined;
    setInMapRef(handlers, id, [...(handlers.value.get(id) ?? []), handler]);
    return () => {
      const remaining = (handlers.value.get(id) ?? []).filter((other) => other !== handler);
      setInMapRef(handlers, id, remaining);
    };
  }

  const findHandler = (id: CommandId): UiCommandHandler | undefined =>
    handlers.value.get(id)?.findLast((handler) => handler.enabled?.() ?? true);

  /** Runs a command. Returns false if it has no enabled handler. */
  function run(id: CommandId): boolean {
    const handler = findHandler(id);
    handler?.run();
    return handler !== undefined;
  }

  /** The commands that currently have an enabled handler. An unchanged list is reused, so no menu is built again. */
  const available = computed<readonly CommandId[]>((before) => {
    const now = [...handlers.value.keys()].filter((id) => findHandler(id) !== undefined);
    return before?.length === now.length && now.every((id, index) => id === before[index]) ? before : now;
  });

  const getHandlerShortcuts = (id: CommandId): readonly string[] =>
    adaptShortcutsToPlatform(handlers.value.get(id)?.at(-1)?.keys ?? [], isMac);
  const findCommandByShortcut = (keys: string | null): CommandId | null =>
    [...handlers.value.keys()].find((id) => keys !== null && getHandlerShortcuts(id).includes(keys)) ?? null;

  /** Runs the command that is bound to a key press, and returns whether a command ran. */
  function handleKeyPress(event: KeyPress, scopes: readonly KeyBindingScope[]): boolean {
    const id = findCommandForKeyPress(event, isMac, scopes) ?? findCommandByShortcut(getPressedShortcut(event));
    return id !== null && run(id as CommandId);
  }

  /** Returns the shortcut that menus show for a command, in platform-neutral notation such as `Mod+P`. */
  const getShortcut = (id: CommandId): string | undefined =>
    getPrimaryShortcut(id, isMac, isInBrowser()) ?? getHandlerShortcuts(id)[0];

  /** Returns a command's shortcut formatted for display, or undefined if it has none. */
  function getShortcutLabel(id: CommandId): string | undefined {
    const keys = getShortcut(id);
    return keys === undefined ? undefined : formatShortcut(keys, isMac);
  }

  return { available, register, run, handleKeyPress, getShortcut, getShortcutLabel };
});
