/** Builds the menu of a znode for the tree and for the header of the znode editor, and that header's buttons. */

import { Ellipsis } from '@lucide/vue';
import {
  canRunCommand,
  getCommandDefinition,
  isCommandAvailableOffline,
  listZnodeCommandIds,
  type NodeCommandId,
  type ZnodeCommandTarget,
} from '../../shared/view/base/commands.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { getSourceCapabilities, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { joinMenuGroups, type MenuAction, type MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { useBookmarksStore } from '../../workbench/view/stores/bookmarks.ts';
import { layOutNodeMenu, NODE_TOOLBAR_COMMANDS } from './node-menu-layout.ts';
import { getNodeCommandMenuLabel, isNodeCommandRelevant, useNodeCommands } from './use-node-commands.ts';
import { usePasteStore } from '../../tree/view/stores/paste.ts';

function listOfferedCommands(target: ZnodeCommandTarget): NodeCommandId[] {
  const state = useConnectionsStore().byId.get(target.connectionId);
  return listZnodeCommandIds().filter(
    (id) =>
      isNodeCommandRelevant(id, target) &&
      (getSourceCapabilities(state).write || isCommandAvailableOffline(id, state?.source?.format)),
  );
}

function getLabel(id: NodeCommandId, { connectionId, path }: ZnodeCommandTarget): string {
  if (id !== 'toggleFavourite') return getNodeCommandMenuLabel(id);
  const isFavourite = useBookmarksStore().of(connectionId).favourites.includes(path);
  return useText().t(isFavourite ? 'tree.menu.removeFavourite' : 'tree.menu.addFavourite');
}

/** @param inTree Whether the menu belongs to the tree, outside which the tree's shortcuts do not work. */
export function useNodeMenu({ inTree = false } = {}) {
  const { t } = useText();
  const nodeCommands = useNodeCommands();

  function createAction(id: NodeCommandId, target: ZnodeCommandTarget): MenuAction {
    const { icon, danger, keys, treeKeys } = getCommandDefinition(id) ?? {};
    return {
      id,
      icon,
      danger,
      label: getLabel(id, target),
      keys: (inTree ? treeKeys : keys) ? useCommandsStore().getShortcutLabel(id) : undefined,
      disabled: !canRunCommand(id, target) || usePasteStore().blocks(id, target.connectionId),
      run: () => nodeCommands.run(id, target),
    };
  }

  return {
    /** @param adjust Changes an action according to what the caller knows about the znode. */
    buildMenu(target: ZnodeCommandTarget, adjust = (action: MenuAction): MenuAction => action): MenuItem[] {
      const toActions = (ids: readonly NodeCommandId[]) => ids.map((id) => adjust(createAction(id, target)));
      const { main, more } = layOutNodeMenu(listOfferedCommands(target));
      const items = joinMenuGroups(more.map(toActions));
      return joinMenuGroups([
        ...main.map(toActions),
        [{ kind: 'submenu', id: 'more', icon: Ellipsis, label: t('tree.menu.more'), items }],
      ]);
    },
    /** Returns the actions that have a button in the header of the znode editor. */
    buildToolbar(target: ZnodeCommandTarget): MenuAction[] {
      const offered = listOfferedCommands(target);
      return NODE_TOOLBAR_COMMANDS.flatMap((wanted) => offered.filter((id) => id === wanted)).map((id) =>
        createAction(id, target),
      );
    },
  };
}
