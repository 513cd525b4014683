/**
 * The handlers that run when a shortcut, a menu or the palette invokes a command. Components register handlers with
 * `useCommand`. The most recently registered enabled handler wins, so that the focused pane can override others.
 */

import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import {
  commandFor,
  keysOf,
  keysOnPlatform,
  pressName,
  showKeys,
  type KeyPress,
  type KeyScope,
} from '../base/key-bindings.ts';
import type { CommandId } from '../i18n/command-name.ts';
import { setEntry } from './map-ref.ts';

export type { CommandId } from '../i18n/command-name.ts';

export interface CommandHandler {
  readonly run: () => void;
  /**
   * Returns whether the handler is enabled. A disabled command is hidden from the palette, and its shortcuts are not
   * consumed.
   */
  readonly enabled?: (() => boolean) | undefined;
  /** The shortcuts of a command that is not in `COMMANDS`, such as one that opens a view. */
  readonly keys?: readonly string[] | undefined;
}

export const isMac = typeof navigator === 'object' && /mac/i.test(navigator.platform);

export const useCommandsStore = defineStore('commands', () => {
  const handlers = shallowRef<ReadonlyMap<CommandId, readonly CommandHandler[]>>(new Map());

  /** Registers a handler, and returns a function that removes it. */
  function register(id: CommandId, handler: CommandHandler): () => void {
    setEntry(handlers, id, [...(handlers.value.get(id) ?? []), handler]);
    return () => {
      const left = (handlers.value.get(id) ?? []).filter((other) => other !== handler);
      setEntry(handlers, id, left);
    };
  }

  const handlerOf = (id: CommandId): CommandHandler | undefined =>
    handlers.value.get(id)?.findLast((handler) => handler.enabled?.() ?? true);

  /** Runs a command. Returns false if it has no enabled handler. */
  function run(id: CommandId): boolean {
    const handler = handlerOf(id);
    handler?.run();
    return handler !== undefined;
  }

  /** The commands that currently have an enabled handler. */
  const available = computed(() => [...handlers.value.keys()].filter((id) => handlerOf(id) !== undefined));

  const keysBeside = (id: CommandId): readonly string[] =>
    keysOnPlatform(handlers.value.get(id)?.at(-1)?.keys ?? [], isMac);
  const handlerWith = (keys: string): CommandId | null =>
    [...handlers.value.keys()].find((id) => keysBeside(id).includes(keys)) ?? null;

  /** Runs the command that is bound to a key press, and returns whether a command ran. */
  function press(event: KeyPress, scopes: readonly KeyScope[]): boolean {
    const id = commandFor(event, isMac, scopes) ?? handlerWith(pressName(event, isMac));
    return id !== null && run(id as CommandId);
  }

  /** Returns the shortcut that menus show for a command, in the notation of `COMMANDS`, such as `Mod+P`. */
  const primaryKeys = (id: CommandId): string | undefined => keysOf(id, isMac) ?? keysBeside(id)[0];

  /** Returns a command's shortcut formatted for display, or undefined if it has none. */
  function keysShown(id: CommandId): string | undefined {
    const keys = primaryKeys(id);
    return keys === undefined ? undefined : showKeys(keys, isMac);
  }

  return { available, register, run, press, primaryKeys, keysShown };
});
