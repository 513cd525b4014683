/**
 * The commands for a selection of znodes: the single-znode commands that also accept several, and bulk edits of values
 * and ACLs. Each command is one operation with one undo.
 */

import {
  canRunCommand,
  getCommandDefinition,
  isCommandAvailableOffline,
  type NodeCommandId,
} from '../../base/commands.ts';
import { defineExtensionPoint } from '../../base/extension-point.ts';
import { groupUnderCommonParent } from '../../base/common-parent.ts';
import { useText } from '../../i18n/use-text.ts';
import { getSourceCapabilities, useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore, type SearchResultSelection } from '../../stores/dialogs.ts';
import type { MenuAction } from '../base/menu-item.ts';
import { useCopyToClipboard } from '../base/use-copy-to-clipboard.ts';
import { getMenuLabel } from './use-node-commands.ts';

export interface NodeSelection {
  readonly connectionId: string;
  readonly paths: readonly string[];
  /** The user may not write on this connection. */
  readonly readOnly: boolean;
  /** The source supports writes, which a file does not. */
  readonly supportsWrites: boolean;
  /** Defined if the znodes are search results. */
  readonly found: (() => SearchResultSelection) | undefined;
}

/** The actions on selected znodes, in the order of their bar. An item returns undefined where it does not apply. */
export const selectionActions = defineExtensionPoint<(selection: NodeSelection) => MenuAction | undefined>();

/** Offers a command that acts on one znode for a selection too, under the same conditions. */
export function registerSelectionCommand(
  id: NodeCommandId,
  order: number,
  run: (selection: NodeSelection) => void,
): void {
  selectionActions.add((selection) => {
    const { connectionId, paths, readOnly, supportsWrites } = selection;
    if (!supportsWrites && !isCommandAvailableOffline(id, useConnectionsStore().byId.get(connectionId)?.source?.format))
      return undefined;
    const { icon, danger } = getCommandDefinition(id) ?? {};
    const label = useText().any(`tree.many.${id}`) ?? getMenuLabel(id);
    // Disable the command if the root is selected, because it would affect the whole tree.
    const disabled =
      !canRunCommand(id, { path: paths[0] ?? null, readOnly }) || (id !== 'copyPath' && paths.includes('/'));
    return { id, icon, danger, label, disabled, run: () => run(selection) };
  }, order);
}

registerSelectionCommand('copyPath', 30, ({ paths }) => void useCopyToClipboard()(paths.join('\n')));
registerSelectionCommand('deleteNode', 60, ({ connectionId, paths, found }) =>
  useDialogsStore().open({ kind: 'deleteNode', connectionId, found: found?.(), ...groupUnderCommonParent(paths) }),
);

/**
 * @returns A function that builds the actions for znodes of one connection. Pass `found` if the znodes are search hits.
 */
export function useBulkNodeCommands(): (
  connectionId: string,
  paths: readonly string[],
  readOnly: boolean,
  found?: () => SearchResultSelection,
) => MenuAction[] {
  const connections = useConnectionsStore();
  return (connectionId, paths, readOnly, found) => {
    const supportsWrites = getSourceCapabilities(connections.byId.get(connectionId)).write;
    const selection = { connectionId, paths, readOnly, supportsWrites, found };
    return selectionActions.items.flatMap((createAction) => createAction(selection) ?? []);
  };
}
