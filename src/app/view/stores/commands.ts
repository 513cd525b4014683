/**
 * Commands by name: what runs when a key, a menu or the palette asks for one. Whoever can do it now registers a
 * handler (`useCommand` in components/base); the newest one wins, so that the pane in focus may take over.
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
  /** False hides it from the palette and lets its keys pass. */
  readonly enabled?: (() => boolean) | undefined;
  /** Keys of a command that is not in the table (base/commands.ts): those that show a view. */
  readonly keys?: readonly string[] | undefined;
}

export const isMac = typeof navigator === 'object' && /mac/i.test(navigator.platform);

export const useCommandsStore = defineStore('commands', () => {
  const handlers = shallowRef<ReadonlyMap<CommandId, readonly CommandHandler[]>>(new Map());

  /** @returns takes the handler away */
  function register(id: CommandId, handler: CommandHandler): () => void {
    setEntry(handlers, id, [...(handlers.value.get(id) ?? []), handler]);
    return () => {
      const left = (handlers.value.get(id) ?? []).filter((other) => other !== handler);
      setEntry(handlers, id, left);
    };
  }

  const handlerOf = (id: CommandId): CommandHandler | undefined =>
    handlers.value.get(id)?.findLast((handler) => handler.enabled?.() ?? true);

  /** @returns false when nobody can do it now */
  function run(id: CommandId): boolean {
    const handler = handlerOf(id);
    handler?.run();
    return handler !== undefined;
  }

  /** The commands that can run now. */
  const available = computed(() => [...handlers.value.keys()].filter((id) => handlerOf(id) !== undefined));

  const keysBeside = (id: CommandId): readonly string[] =>
    keysOnPlatform(handlers.value.get(id)?.at(-1)?.keys ?? [], isMac);
  const handlerWith = (keys: string): CommandId | null =>
    [...handlers.value.keys()].find((id) => keysBeside(id).includes(keys)) ?? null;

  /** Runs what a key press asks for. @returns whether there was something to run */
  function press(event: KeyPress, scopes: readonly KeyScope[]): boolean {
    const id = commandFor(event, isMac, scopes) ?? handlerWith(pressName(event, isMac));
    return id !== null && run(id as CommandId);
  }

  /** The shortcut that menus show for a command, as the table writes it. */
  const primaryKeys = (id: CommandId): string | undefined => keysOf(id, isMac) ?? keysBeside(id)[0];

  /** The keys of a command as people know them, or undefined. */
  function keysShown(id: CommandId): string | undefined {
    const keys = primaryKeys(id);
    return keys === undefined ? undefined : showKeys(keys, isMac);
  }

  return { available, register, run, press, primaryKeys, keysShown };
});
