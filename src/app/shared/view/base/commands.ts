/**
 * The registry of commands, both built-in and added by features. Shortcuts, the command palette and the menus are built
 * from this registry. The commands that open a view come from the view registry instead.
 */

import { languages, type MessageKey } from '../i18n/i18n.ts';
import {
  BUILT_IN_COMMANDS,
  type MenuName,
  type StaticCommandId,
  type BuiltInNodeCommandId,
  type CommandTargetZnode,
} from './app-commands.ts';
import { CONTROL_COMMANDS, type CommandDefinition, type ControlCommandId } from './control-commands.ts';
import { isCommandOffered, isViewer } from './viewer.ts';

/** A feature adds the ID of each of its commands here by declaration merging. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface FeatureCommands {}

/** A feature adds the ID of each of its znode commands here by declaration merging. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface FeatureNodeCommands {}

export type NodeCommandId = BuiltInNodeCommandId | keyof FeatureNodeCommands;
export type RegisteredCommandId =
  StaticCommandId | ControlCommandId | `language.${string}` | keyof FeatureCommands | keyof FeatureNodeCommands;

export interface ZnodeCommandTarget {
  readonly connectionId: string;
  readonly path: string;
}

export interface NodeCommandDefinition extends CommandDefinition {
  readonly menu: `node:${string}`;
  /** A shorter title for the context menu of a znode. */
  readonly menuTitle?: MessageKey;
  readonly run: (node: ZnodeCommandTarget) => void;
  /** Returns what the command's toolbar button says and does while its work for this znode is running. */
  readonly getProgress?: (node: ZnodeCommandTarget) => { readonly label: string; readonly run: () => void } | undefined;
}

const definitions = new Map<
  string,
  CommandDefinition & Partial<Pick<NodeCommandDefinition, 'menuTitle' | 'run' | 'getProgress'>>
>(Object.entries(CONTROL_COMMANDS));
for (const id of Object.keys(BUILT_IN_COMMANDS) as StaticCommandId[])
  definitions.set(id, { ...BUILT_IN_COMMANDS[id], title: `command.${id}` });

type CommandGroups = readonly (readonly [menu: string, ids: readonly RegisteredCommandId[]])[];
/** The cached result of `groupCommands`, which every menu update and key press needs. */
let commandGroups: CommandGroups | null = null;

/**
 * Registers a command. The command is enabled only while a mounted component provides a handler for it with
 * `useCommandHandler`.
 */
export function registerCommand(id: keyof FeatureCommands, definition: CommandDefinition): void {
  definitions.set(id, definition);
  commandGroups = null;
}

/** Registers the command `language.TAG` for each language. */
export function registerLanguageCommands(): void {
  for (const { tag, name, keywords = [] } of languages) {
    definitions.set(`language.${tag}`, {
      title: 'start.languageCommand',
      titleParams: { name },
      menu: 'view:language',
      keywords: [...keywords, 'language'],
    });
  }
  commandGroups = null;
}

/** Adds a command to the menu of every znode. */
export function registerNodeCommand(id: keyof FeatureNodeCommands, definition: NodeCommandDefinition): void {
  definitions.set(id, definition);
  commandGroups = null;
}

/** The definition of a command, or undefined if it is not registered. */
export const getCommandDefinition = (id: string): ReturnType<typeof definitions.get> => definitions.get(id);

/** Returns whether a command is enabled for the target znode. */
export const canRunCommand = (id: RegisteredCommandId, target: CommandTargetZnode): boolean =>
  getCommandDefinition(id)?.when?.(target) ?? true;

/** Returns whether a command is offered for an offline source, such as a file or a data directory. */
export const isCommandAvailableOffline = (id: RegisteredCommandId, format?: string): boolean =>
  isViewer() ||
  getCommandDefinition(id)?.live !== true ||
  getCommandDefinition(id)?.fileFormats?.includes(format ?? '') === true;

/** Groups the command IDs by their `menu` value, and sorts each group by `order`. */
function groupCommands(): CommandGroups {
  const groups = new Map<string, RegisteredCommandId[]>();
  for (const [id, { menu = '' }] of definitions)
    if (isCommandOffered(id)) groups.set(menu, [...(groups.get(menu) ?? []), id as RegisteredCommandId]);
  const orderOf = (id: string): number => getCommandDefinition(id)?.order ?? 0;
  return [...groups].map(([menuGroup, ids]) => [menuGroup, ids.sort((a, b) => orderOf(a) - orderOf(b))]);
}

const getCommandGroups = (): CommandGroups => (commandGroups ??= groupCommands());

export const listCommandIds = (): readonly RegisteredCommandId[] => getCommandGroups().flatMap(([, ids]) => ids);

/** Returns the commands of a menu in display order, split into groups. */
export const getMenuGroups = (menu: MenuName): readonly (readonly RegisteredCommandId[])[] =>
  getCommandGroups().flatMap(([menuGroup, ids]) => (menuGroup.startsWith(`${menu}:`) ? [ids] : []));

/** Returns the commands of one menu group, such as `view:theme`, in display order. */
export const getMenuGroup = (name: `${MenuName}:${string}`): readonly RegisteredCommandId[] =>
  getCommandGroups().flatMap(([menuGroup, ids]) => (menuGroup === name ? ids : []));

/** Returns the IDs of the commands that act on one znode. `layOutNodeMenu` arranges them. */
export const listZnodeCommandIds = (): readonly NodeCommandId[] =>
  getMenuGroups('node').flat() as readonly NodeCommandId[];
