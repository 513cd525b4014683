/** Registers the tree's handlers for the node commands, which keys, the palette and the menu bar run. */

import type { ConnectionState } from '../../../contract/connections.ts';
import { canDo, isForStill, listNodeCommands, type NodeCommandId } from '../../base/commands.ts';
import { commandFor } from '../../base/key-bindings.ts';
import { isMac, useCommandsStore } from '../../stores/commands.ts';
import { abilitiesOf } from '../../stores/connections.ts';
import type { MenuAction } from '../base/menu-item.ts';
import { useCommand } from '../base/use-command.ts';
import { useNodeCommands } from '../node/use-node-commands.ts';

/** These commands only affect the display, so they follow the cursor whatever is selected. */
const DISPLAY_COMMANDS: ReadonlySet<NodeCommandId> = new Set(['refreshBranch', 'collapseAll']);

interface TreeCommandSource {
  readonly connection: () => ConnectionState;
  readonly cursor: () => string | null;
  readonly selection: () => ReadonlySet<string>;
  readonly selectionActions: () => readonly MenuAction[];
}

/**
 * While rows are selected, a command never acts on the cursor, which can be on an unselected row. A command for a
 * single znode is unavailable while several rows are selected.
 *
 * @returns the handler for keys that are pressed in the tree
 */
export function useTreeCommands(source: TreeCommandSource): (event: KeyboardEvent) => void {
  const commands = useCommandsStore();
  const nodeCommands = useNodeCommands();
  /** The keys of `copyPath` copy the path of the open znode (workbench/PathBar.vue). */
  const treeCommands = listNodeCommands().filter((id) => id !== 'copyPath');

  /** @returns null if the command is unavailable */
  function findAction(id: NodeCommandId): (() => void) | null {
    const connection = source.connection();
    if (!abilitiesOf(connection).write && !isForStill(id, connection.source?.format)) return null;
    const bulk = source.selectionActions().find((action) => action.id === id);
    if (bulk !== undefined) return bulk.disabled === true ? null : bulk.run;
    const [first, second] = DISPLAY_COMMANDS.has(id) ? [] : source.selection();
    const path = first ?? source.cursor();
    if (second !== undefined || !canDo(id, { path, readOnly: connection.readOnly })) return null;
    return () => nodeCommands.run(id, { connectionId: connection.connectionId, path: path ?? '/' });
  }

  for (const id of treeCommands)
    useCommand(
      id,
      () => findAction(id)?.(),
      () => findAction(id) !== null,
    );

  return (event) => {
    // A table with checked rows takes over these commands, but a key in the tree always means the tree's rows.
    const pressed = commandFor(event, isMac, ['tree']);
    const id = treeCommands.find((each) => each === pressed);
    const action = id === undefined ? null : findAction(id);
    action?.();
    if (action !== null || (id === undefined && commands.press(event, ['tree']))) event.preventDefault();
  };
}
