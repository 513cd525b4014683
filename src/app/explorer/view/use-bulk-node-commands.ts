/**
 * Provides the commands for several selected znodes. These are the single-znode commands that also accept a selection,
 * and the bulk edits of values and ACLs. Each command runs as one operation, which a single undo reverts.
 */

import {
  canRunCommand,
  getCommandDefinition,
  isCommandAvailableOffline,
  type NodeCommandId,
} from '../../shared/view/base/commands.ts';
import { defineExtensionPoint } from '../../shared/view/base/extension-point.ts';
import { groupUnderCommonParent } from '../../shared/view/base/common-parent.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getSourceCapabilities, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore, type ZnodesSelectedFromSearch } from '../../shared/view/stores/dialogs.ts';
import type { MenuAction } from '../../shared/view/components/base/menu-item.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { isCommandOffered } from '../../shared/view/base/viewer.ts';
import { getNodeCommandMenuLabel } from './use-node-commands.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { usePasteStore } from '../../tree/view/stores/paste.ts';
import { CLIPBOARD_COMMANDS } from './node-menu-layout.ts';

export interface SelectedZnodes {
  readonly connectionId: string;
  readonly paths: readonly string[];
  /** Whether the znodes are selected in the tree rather than in a table. */
  readonly inTree?: boolean;
  /** Whether the znodes can be written at all. This is false if they come from an opened file instead of a server. */
  readonly supportsWrites: boolean;
  /**
   * A function that returns the selected search results. The property is undefined if the znodes were not selected in a
   * search.
   */
  readonly found: (() => ZnodesSelectedFromSearch) | undefined;
}

/**
 * The actions for a selection of znodes, in toolbar order. Each function returns a menu action, or undefined if its
 * action does not apply to the selection.
 */
export const nodeSelectionActions = defineExtensionPoint<(selection: SelectedZnodes) => MenuAction | undefined>();

/**
 * Makes a single-znode command available for a selection of znodes too. The command is enabled under the same
 * conditions as for one znode.
 */
export function registerSelectionCommand(
  id: NodeCommandId,
  order: number,
  run: (selection: SelectedZnodes) => void,
): void {
  nodeSelectionActions.addForAll((selection) => {
    if (!isCommandOffered(id)) return undefined;
    const { connectionId, paths, supportsWrites, inTree = false } = selection;
    if (!inTree && CLIPBOARD_COMMANDS.includes(id)) return undefined;
    if (!supportsWrites && !isCommandAvailableOffline(id, useConnectionsStore().byId.get(connectionId)?.source?.format))
      return undefined;
    const { icon, danger, treeKeys } = getCommandDefinition(id) ?? {};
    const label = useText().tryTranslate(`tree.many.${id}`) ?? getNodeCommandMenuLabel(id);
    // Disable the command if the root is selected, because it would affect the whole tree.
    const disabled = !canRunCommand(id, { path: paths[0] ?? null }) || (id !== 'copyPath' && paths.includes('/'));
    const keys = inTree && treeKeys ? useCommandsStore().getShortcutLabel(id) : undefined;
    return { id, icon, danger, label, keys, disabled, run: () => run(selection) };
  }, order);
}

registerSelectionCommand('cutNodes', 1, ({ connectionId, paths }) =>
  usePasteStore().setClipboard('move', connectionId, paths),
);
registerSelectionCommand('copyNodes', 2, ({ connectionId, paths }) =>
  usePasteStore().setClipboard('copy', connectionId, paths),
);
registerSelectionCommand(
  'duplicateNodes',
  3,
  ({ connectionId, paths }) => void usePasteStore().duplicate(connectionId, paths),
);
registerSelectionCommand('copyPath', 30, ({ paths }) => void useCopyToClipboard()(paths.join('\n')));
registerSelectionCommand('deleteNode', 60, ({ connectionId, paths, found }) =>
  useDialogsStore().open({ kind: 'deleteNode', connectionId, found: found?.(), ...groupUnderCommonParent(paths) }),
);

/**
 * Returns a function that builds the menu actions for selected znodes of one connection. Pass `found` if the znodes are
 * search results.
 */
export function useBulkNodeCommands({ inTree = false } = {}): (
  connectionId: string,
  paths: readonly string[],
  found?: () => ZnodesSelectedFromSearch,
) => MenuAction[] {
  const connections = useConnectionsStore();
  return (connectionId, paths, found) => {
    const supportsWrites = getSourceCapabilities(connections.byId.get(connectionId)).write;
    const selection = { connectionId, paths, supportsWrites, found, inTree };
    return nodeSelectionActions.items.flatMap((createAction) => createAction(selection) ?? []);
  };
}
