/**
 * Registers the tree's handlers for the znode commands, which are run by shortcuts, the command palette and the menu
 * bar.
 */

import type { ConnectionState } from '../../connections/contract/connections.ts';
import {
  canRunCommand,
  isCommandAvailableOffline,
  listZnodeCommandIds,
  type NodeCommandId,
} from '../../shared/view/base/commands.ts';
import { findCommandForKeyPress } from '../../shared/view/base/key-bindings.ts';
import { isMac, useCommandsStore } from '../../shared/view/stores/commands.ts';
import { getSourceCapabilities } from '../../connections/view/stores/connections.ts';
import type { MenuAction } from '../../shared/view/components/base/menu-item.ts';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { isNodeCommandRelevant, useNodeCommands } from './use-node-commands.ts';
import { cancelCut } from '../../shared/view/base/znode-clipboard.ts';
import { usePasteStore } from '../../tree/view/stores/paste.ts';

/** These commands always apply to the focused row, even if other rows are selected. */
const CURSOR_COMMANDS: ReadonlySet<NodeCommandId> = new Set(['refreshBranch', 'pasteNodes', 'undoLastWrite']);
/** From a shortcut, the menu bar or the command box, these act on the open tab, so the workbench handles them. */
const TAB_COMMANDS: ReadonlySet<NodeCommandId> = new Set(['copyPath', 'copyLink', 'toggleFavourite', 'labelFavourite']);

export interface TreeCommands {
  /** Handles a key that is pressed in the tree. */
  readonly onKey: (event: KeyboardEvent) => void;
  /** Returns the function for a toolbar button, or null if it is disabled. Without a cursor, it acts on the root. */
  readonly findToolbarAction: (id: NodeCommandId) => (() => void) | null;
}

interface TreeCommandSource {
  readonly connection: () => ConnectionState;
  readonly cursor: () => string | null;
  readonly selection: () => ReadonlySet<string>;
  readonly selectionActions: () => readonly MenuAction[];
}

/**
 * Registers the znode commands for the tree. If rows are selected, a command acts on the selection and not on the
 * cursor row. Single-znode commands are unavailable while several rows are selected.
 */
export function useTreeCommands(source: TreeCommandSource): TreeCommands {
  const commands = useCommandsStore();
  const nodeCommands = useNodeCommands();
  const treeCommands = listZnodeCommandIds().filter((id) => !TAB_COMMANDS.has(id));

  /** Returns the function that runs a command, or null if the command is unavailable. */
  function findAction(id: NodeCommandId, fallbackPath: string | null = null): (() => void) | null {
    const connection = source.connection();
    if (!getSourceCapabilities(connection).write && !isCommandAvailableOffline(id, connection.source?.format))
      return null;
    const bulk = source.selectionActions().find((action) => action.id === id);
    if (bulk !== undefined) return bulk.disabled === true ? null : bulk.run;
    const [first, second] = CURSOR_COMMANDS.has(id) ? [] : source.selection();
    const path = first ?? source.cursor() ?? fallbackPath;
    if (second !== undefined || !canRunCommand(id, { path })) return null;
    const node = { connectionId: connection.connectionId, path: path ?? '/' };
    return isNodeCommandRelevant(id, node) ? () => nodeCommands.run(id, node) : null;
  }

  for (const id of treeCommands)
    useCommandHandler(
      id,
      () => findAction(id)?.(),
      () => findAction(id) !== null && !usePasteStore().blocks(id, source.connection().connectionId),
    );

  function onKey(event: KeyboardEvent): void {
    if (event.key === 'Escape' && cancelCut()) return event.preventDefault();
    // Run the action directly instead of through the command registry. A table with checked rows may have replaced the
    // registered handlers, but a key pressed in the tree must act on the tree's rows.
    const pressed = findCommandForKeyPress(event, isMac, ['tree']);
    const id = treeCommands.find((each) => each === pressed);
    const action = id === undefined ? null : findAction(id);
    // These select their result, so a held key would keep copying into or beside the last copy.
    if (!event.repeat || (id !== 'pasteNodes' && id !== 'duplicateNodes')) action?.();
    if (action !== null || (id === undefined && commands.handleKeyPress(event, ['tree']))) event.preventDefault();
  }

  return { onKey, findToolbarAction: (id) => findAction(id, '/') };
}
