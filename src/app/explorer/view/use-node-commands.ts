/**
 * Runs commands on one znode, for the toolbars, the tree's shortcuts, the command palette and the menus. The
 * command registry defines each command's icon, order and conditions. This module implements the built-in commands.
 */

import { getZnodeName } from '#core/model/znode-path.ts';
import type { BuiltInNodeCommandId } from '../../shared/view/base/app-commands.ts';
import { getCommandDefinition, type NodeCommandId } from '../../shared/view/base/commands.ts';
import { getCommandLabelKey } from '../../shared/view/i18n/command-name.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAclStore } from '../../acl/view/stores/acl.ts';
import { openHistory } from '../../compare/view/changes/open-history.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useNodeStore } from '../../znodes/view/stores/node.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { focusEditor } from '../../workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useStartWatch } from '../../watches/view/use-start-watch.ts';
import { usePasteStore } from '../../tree/view/stores/paste.ts';
import { useUndoLastWrite } from '../../activity/view/use-undo-last-write.ts';
import { useWatchesStore } from '../../watches/view/stores/watches.ts';
import { useBookmarksStore } from '../../workbench/view/stores/bookmarks.ts';
import { useCopyLink } from '../../workbench/view/use-copy-link.ts';
import { useCopyData } from './use-copy-data.ts';

interface NodeRef {
  readonly connectionId: string;
  readonly path: string;
}

export interface ZnodeCommandController {
  readonly run: (id: NodeCommandId, node: NodeRef) => void;
}

const listWatches = ({ connectionId, path }: NodeRef) =>
  useWatchesStore()
    .getActive(connectionId)
    .filter((watch) => watch.path === path);

function unwatch(node: NodeRef): void {
  const { connectionId } = node;
  Promise.all(listWatches(node).map(({ watchId }) => useWatchesStore().remove(connectionId, watchId))).catch(
    (thrown: unknown) => useToastsStore().showError(useText().t('watches.removeFailed'), thrown, connectionId),
  );
}

/** Returns false for a command that a znode's menu omits, as it omits Watch while the znode is watched. */
export function isNodeCommandRelevant(id: NodeCommandId, node: NodeRef): boolean {
  if (id === 'watchNode') return listWatches(node).length === 0;
  if (id === 'unwatchNode') return listWatches(node).length > 0;
  return id !== 'removeRoot' || useTreeStore().of(node.connectionId).isExtraRoot(node.path);
}

/** Returns the handler of each built-in znode command. */
function useNodeCommandHandlers(): Readonly<Record<BuiltInNodeCommandId, (node: NodeRef) => void>> {
  const { t } = useText();
  const copy = useCopyToClipboard();
  const copyData = useCopyData();
  const copyLink = useCopyLink();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const startWatch = useStartWatch();
  const toasts = useToastsStore();
  const trees = useTreeStore();
  const workbench = useWorkbenchStore();
  const nodes = useNodeStore();
  const acls = useAclStore();
  const paste = usePasteStore();
  const undoLastWrite = useUndoLastWrite();

  async function readNewest(connectionId: string, path: string): Promise<void> {
    workbench.openNode(connectionId, path);
    if (connections.byId.get(connectionId)?.state === 'connectedReadOnly')
      return toasts.show(t('node.newest.noLeader'), 'info', undefined, connectionId);
    const value = await nodes.readNewest(connectionId, path);
    if (value === null) return;
    void acls.refresh(connectionId, path);
    toasts.show(
      t('node.newest.done', { path, version: value.stat.version, server: value.read.server }),
      'success',
      undefined,
      connectionId,
    );
  }
  return {
    refreshBranch: ({ connectionId, path }) => void trees.of(connectionId).refresh(path),
    readNewest: ({ connectionId, path }) => void readNewest(connectionId, path),
    createChild: ({ connectionId, path }) => dialogs.open({ kind: 'createNode', connectionId, parent: path }),
    renameNode: (node) => paste.rename(node),
    watchNode: ({ connectionId, path }) => void startWatch(connectionId, path),
    unwatchNode: unwatch,
    deleteNode: (node) => dialogs.open({ kind: 'deleteNode', ...node }),
    cutNodes: ({ connectionId, path }) => paste.setClipboard('move', connectionId, [path]),
    copyNodes: ({ connectionId, path }) => paste.setClipboard('copy', connectionId, [path]),
    pasteNodes: (node) => void paste.paste(node),
    // Without a tree, there is no field for the name, so a question takes its place.
    duplicateNodes: ({ connectionId, path }) => void paste.duplicate(connectionId, [path], true),
    undoLastWrite: ({ connectionId }) => void undoLastWrite(connectionId),
    reportAccess: (node) => dialogs.open({ kind: 'accessReport', ...node }),
    setAclBelow: ({ connectionId, path }) => {
      workbench.openNode(connectionId, path, true);
      acls.showSubtreeEditor(connectionId, path);
    },
    nodeHistory: ({ connectionId, path }) => openHistory(connectionId, path),
    copyPath: ({ path }) => void copy(path),
    copyName: ({ path }) => void copy(getZnodeName(path)),
    copyData: (node) => void copyData(node),
    copyLink: ({ connectionId, path }) => copyLink(connectionId, path),
    openInNewTab: ({ connectionId, path }) => workbench.openNode(connectionId, path, true),
    openBeside({ connectionId, path }) {
      workbench.openBeside(connectionId, path);
      focusEditor();
    },
    toggleFavourite: ({ connectionId, path }) => useBookmarksStore().toggleFavourite(connectionId, path),
    labelFavourite: ({ connectionId, path }) => dialogs.open({ kind: 'favouriteLabel', connectionId, path }),
    removeRoot: ({ connectionId, path }) => trees.of(connectionId).removeRoot(path),
  };
}

/** The label of a command in the context menu of a znode, which may be shorter than its name. */
export function getNodeCommandMenuLabel(id: NodeCommandId): string {
  const { t, tryTranslate } = useText();
  return tryTranslate(`tree.menu.${id}`) ?? t(getCommandDefinition(id)?.menuTitle ?? getCommandLabelKey(id));
}

export function useNodeCommands(): ZnodeCommandController {
  const handlers: Partial<Record<NodeCommandId, (node: NodeRef) => void>> = useNodeCommandHandlers();
  return { run: (id, node) => (handlers[id] ?? getCommandDefinition(id)?.run)?.(node) };
}
