/** Builds the menus of a znode: the context menu in the tree, and the menu in the header of the znode editor. */

import { ArrowLeftRight, ArrowUp, Copy, EyeOff, Link, ScanSearch, ShieldCheck, Star } from '@lucide/vue';
import { getParentPath } from '#core/model/znode-path.ts';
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
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { useWatchesStore } from '../../watches/view/stores/watches.ts';
import type { MenuAction, MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { useBookmarksStore } from '../../workbench/view/stores/bookmarks.ts';
import { useCopyLink } from '../../workbench/view/use-copy-link.ts';
import { CLIPBOARD_COMMANDS, EDIT_COMMANDS, layOutNodeMenu, NODE_TOOLBAR_COMMANDS } from './node-menu-layout.ts';
import { getNodeCommandMenuLabel, useNodeCommands } from './use-node-commands.ts';
import { usePasteStore } from '../../tree/view/stores/paste.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const SUBMENU_ICONS = { copy: Copy, transfer: ArrowLeftRight, access: ShieldCheck, view: ScanSearch };

/** The header has its own buttons and its own Refresh, and a duplicate is named in the tree. */
const isOutsideHeaderMenu = (id: string): boolean =>
  NODE_TOOLBAR_COMMANDS.includes(id) || id === 'refreshBranch' || id === 'duplicateNodes';

/** Lists the znode commands that a connection supports, without those that act on the whole tree. */
function listOfferedCommands(connectionId: string): NodeCommandId[] {
  const state = useConnectionsStore().byId.get(connectionId);
  return listZnodeCommandIds().filter(
    (id) =>
      id !== 'collapseAll' &&
      id !== 'undoLastWrite' &&
      (getSourceCapabilities(state).write || isCommandAvailableOffline(id, state?.source?.format)),
  );
}

function createFavouriteItem({ connectionId, path }: ZnodeCommandTarget): MenuAction {
  const bookmarks = useBookmarksStore();
  const isFavourite = bookmarks.of(connectionId).favourites.includes(path);
  return {
    id: 'favourite',
    icon: Star,
    label: useText().t(isFavourite ? 'tree.menu.removeFavourite' : 'tree.menu.addFavourite'),
    run: () => bookmarks.toggleFavourite(connectionId, path),
  };
}

function createParentItem({ connectionId, path }: ZnodeCommandTarget): MenuAction {
  const parent = getParentPath(path);
  return {
    id: 'parent',
    icon: ArrowUp,
    label: useText().t('command.goToParent'),
    keys: useCommandsStore().getShortcutLabel('goToParent'),
    disabled: parent === null,
    run: () => void useTreeStore().goTo(connectionId, parent ?? path),
  };
}

/** Returns the item that replaces Watch while a znode is watched, or null if it is not. */
function createUnwatchItem({ connectionId, path }: ZnodeCommandTarget): MenuAction | null {
  const { t } = useText();
  const store = useWatchesStore();
  const watches = store.getActive(connectionId).filter((watch) => watch.path === path);
  if (watches.length === 0) return null;
  return {
    id: 'unwatchNode',
    icon: EyeOff,
    label: t('tree.menu.unwatch'),
    run: () =>
      void Promise.all(watches.map(({ watchId }) => store.remove(connectionId, watchId))).catch((thrown: unknown) =>
        useToastsStore().showError(t('watches.removeFailed'), thrown, connectionId),
      ),
  };
}

function createNodeAction(
  nodeCommands: ReturnType<typeof useNodeCommands>,
  id: NodeCommandId,
  node: ZnodeCommandTarget,
  inTree: boolean,
): MenuAction {
  const unwatch = id === 'watchNode' ? createUnwatchItem(node) : null;
  if (unwatch !== null) return unwatch;
  const { icon, danger, keys, treeKeys } = getCommandDefinition(id) ?? {};
  return {
    id,
    icon,
    danger,
    label: getNodeCommandMenuLabel(id),
    keys: (inTree ? treeKeys : keys) ? useCommandsStore().getShortcutLabel(id) : undefined,
    disabled: !canRunCommand(id, node) || usePasteStore().blocks(id, node.connectionId),
    run: () => nodeCommands.run(id, node),
  };
}

export function useNodeMenu() {
  const { t } = useText();
  const connections = useConnectionsStore();
  const createAction = createNodeAction.bind(null, useNodeCommands());
  const copyLink = useCopyLink();

  /** An opened file has no servers to link to. */
  const createLinkItems = ({ connectionId, path }: ZnodeCommandTarget): MenuAction[] =>
    connections.byId.get(connectionId)?.source === undefined
      ? [{ id: 'copyLink', icon: Link, label: t('command.copyLink'), run: () => copyLink(connectionId, path) }]
      : [];

  function createSections(target: ZnodeCommandTarget, inTree: boolean) {
    const offered = listOfferedCommands(target.connectionId).filter((id) => !CLIPBOARD_COMMANDS.includes(id));
    const layout = layOutNodeMenu(offered.filter((id) => inTree || !isOutsideHeaderMenu(id)));
    const submenus = layout.submenus.map(({ name, ids }) => ({
      kind: 'submenu' as const,
      id: name,
      icon: SUBMENU_ICONS[name],
      label: t(`tree.submenus.${name}`),
      items: [
        ...ids.map((id) => createAction(id, target, inTree)),
        ...(name === 'copy' ? createLinkItems(target) : []),
        ...(name === 'view' && !isViewer() ? [createFavouriteItem(target)] : []),
      ],
    }));
    return { main: layout.main.map((id) => createAction(id, target, inTree)), submenus };
  }

  return {
    /** Returns the groups of a row's context menu. */
    buildTreeGroups(target: ZnodeCommandTarget): MenuItem[][] {
      const { main, submenus } = createSections(target, true);
      const clipboard = listOfferedCommands(target.connectionId).filter((id) => CLIPBOARD_COMMANDS.includes(id));
      const edits = main.filter(({ id }) => EDIT_COMMANDS.includes(id));
      return [
        main.filter((action) => !edits.includes(action)),
        [...clipboard.map((id) => createAction(id, target, true)), ...edits],
        submenus,
      ];
    },
    /** Returns the actions that have a button in the header of the znode editor. */
    buildToolbar(target: ZnodeCommandTarget): MenuAction[] {
      const offered = listOfferedCommands(target.connectionId);
      return NODE_TOOLBAR_COMMANDS.flatMap((wanted) => offered.filter((id) => id === wanted)).map((id) =>
        createAction(id, target, false),
      );
    },
    /** Returns the groups of the header's menu, which has all other commands. The destructive ones come last. */
    buildHeaderGroups(target: ZnodeCommandTarget): { groups: MenuItem[][]; destructive: MenuAction[] } {
      const { main, submenus } = createSections(target, false);
      return {
        groups: [[...main.filter(({ danger }) => danger !== true), createParentItem(target)], submenus],
        destructive: main.filter(({ danger }) => danger),
      };
    },
  };
}
