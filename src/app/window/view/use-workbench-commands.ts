/**
 * Handles the commands that act on the focused connection, group or tab. The root component registers them first, so
 * that a view or the tree can override them.
 */

import { nextTick } from 'vue';
import { getParentPath } from '#core/model/znode-path.ts';
import { getActiveTab, listGroupTabs } from '../../workbench/view/editor-groups.ts';
import { listViewsWithCommand, type ViewName } from '../../shared/view/base/views.ts';
import { useActivityPageStore } from '../../workbench/view/stores/activity-page.ts';
import { useClosedTabsStore } from '../../workbench/view/stores/closed-tabs.ts';
import type { CommandId } from '../../shared/view/stores/commands.ts';
import { useStandaloneViewStore } from '../../workbench/view/stores/standalone-view.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useBookmarksStore } from '../../workbench/view/stores/bookmarks.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import { useCopyLink } from '../../workbench/view/use-copy-link.ts';
import { CONNECTION_COMMANDS, useConnectionActions } from './use-connection-actions.ts';
import { useEndSession } from './use-end-session.ts';
import { useRecentTabs } from './use-recent-tabs.ts';
import { useTabClosing } from './use-tab-closing.ts';
import { useUnreadCommands } from './use-unread-commands.ts';
import { focusEditor, focusView, keepEditorFocus } from '#app/workbench/view/editor-focus.ts';

const FOCUSING_COMMANDS: readonly CommandId[] = ['nextTab', 'previousTab', 'lastUsedTab', 'leastUsedTab'];
/** These replace the editor, but leave a user who works in the tree or the panel there. */
const FOCUS_KEEPING_COMMANDS: readonly CommandId[] = [
  'back',
  'forward',
  'goToParent',
  'closeTab',
  'reopenTab',
  'splitEditor',
  'joinGroups',
  'closeGroup',
];

/** Registers a command that is enabled while `getTarget` returns something to act on. */
function handle<Target>(
  id: CommandId,
  getTarget: () => Target | null | undefined | false,
  run: (target: Target) => unknown,
  keys?: readonly string[],
): void {
  const runOnTarget = (): void => {
    const target = getTarget();
    if (!target) return;
    run(target);
    if (FOCUSING_COMMANDS.includes(id)) focusEditor();
    else if (FOCUS_KEEPING_COMMANDS.includes(id)) keepEditorFocus();
  };
  useCommandHandler(id, runOnTarget, () => Boolean(getTarget()), keys);
}

function showStandalone(name: ViewName): void {
  useActivityPageStore().hide();
  useStandaloneViewStore().name = name;
}

function useConnectionCommands(): void {
  const workbench = useWorkbenchStore();
  const actions = useConnectionActions();
  const tree = useTreeStore();
  const getId = (): string | null => workbench.shownId;
  const getLiveWorkspace = () => workbench.shown?.source === undefined && workbench.getWorkspace(getId() ?? '');

  handle('closeConnection', getId, useEndSession().close);
  for (const id of CONNECTION_COMMANDS) {
    const { isEnabled, run } = actions[id];
    handle(id, () => workbench.shown && isEnabled(workbench.shown) && workbench.shown, run);
  }
  handle('togglePanel', getLiveWorkspace, (workspace) => (workspace.panelOpen = !workspace.panelOpen));
  handle('toggleTree', getId, () => (workbench.isTreeHidden = !workbench.isTreeHidden));
  handle('refresh', getId, (id) => tree.of(id).refreshAll());
  for (const { name, command, location, isAvailable, keys, standaloneLabel } of listViewsWithCommand()) {
    const show = location === 'panel' ? workbench.showPanel : workbench.openView;
    const getTarget = () => workbench.shown && (isAvailable?.(workbench.shown) ?? true) && getId();
    if (standaloneLabel !== undefined) handle(command, () => getId() === null && name, showStandalone, keys);
    const run = (id: string): void => {
      show(id, name);
      if (location === 'panel') void nextTick(focusPanel);
      else focusView();
    };
    handle(command, getTarget, run, keys);
  }
}

/**
 * Users type directly after a panel's command, and those keys must not change a znode's value. While the panel's view is
 * loading, the panel itself takes the focus.
 */
function focusPanel(): void {
  const panel = document.querySelector<HTMLElement>('.panel-area [role=tabpanel]');
  (panel?.querySelector('textarea') ?? panel)?.focus();
}

function useTabCommands(): void {
  const workbench = useWorkbenchStore();
  const tree = useTreeStore();
  const closing = useTabClosing();
  const closedTabs = useClosedTabsStore();
  const stepRecentTab = useRecentTabs();
  const copyText = useCopyToClipboard();
  const copyLink = useCopyLink();
  const getTab = () => workbench.shownId !== null && getActiveTab(workbench.groups, workbench.groups.focus);
  const getNode = () => {
    const tab = getTab();
    return tab && tab.path.startsWith('/') && tab;
  };
  const hasSeveralTabs = (): boolean =>
    workbench.shownId !== null && listGroupTabs(workbench.groups, workbench.groups.focus).length > 1;
  const getSplitFocus = () => workbench.shownId !== null && workbench.rightId !== null && workbench.groups.focus;
  const getParent = () => {
    const node = getNode();
    const path = node ? getParentPath(node.path) : null;
    return node && path !== null && { ...node, path };
  };

  handle('closeTab', getTab, (tab) => closing.close(tab));
  handle(
    'reopenTab',
    () => closedTabs.last,
    (tab) => workbench.moveTab(tab, tab.side),
  );
  handle('nextTab', hasSeveralTabs, () => workbench.stepTab(1));
  handle('previousTab', hasSeveralTabs, () => workbench.stepTab(-1));
  handle('lastUsedTab', hasSeveralTabs, () => stepRecentTab(1));
  handle('leastUsedTab', hasSeveralTabs, () => stepRecentTab(-1));
  handle(
    'back',
    () => workbench.canGo(-1),
    () => workbench.go(-1),
  );
  handle(
    'forward',
    () => workbench.canGo(1),
    () => workbench.go(1),
  );
  handle('splitEditor', getTab, ({ connectionId, path }) => workbench.openBeside(connectionId, path));
  handle('joinGroups', getSplitFocus, workbench.joinGroups);
  handle('closeGroup', getSplitFocus, closing.closeGroup);
  handle('goToParent', getParent, ({ connectionId, path }) => tree.goTo(connectionId, path));
  handle('copyPath', getNode, ({ path }) => copyText(path));
  handle(
    'copyLink',
    () => workbench.shown?.source === undefined && getTab(),
    (tab) => copyLink(tab.connectionId, tab.path),
  );
  handle('toggleFavourite', getNode, ({ connectionId, path }) =>
    useBookmarksStore().toggleFavourite(connectionId, path),
  );
  handle('labelFavourite', getNode, ({ connectionId, path }) =>
    useDialogsStore().open({ kind: 'favouriteLabel', connectionId, path }),
  );
}

export function useWorkbenchCommands(): void {
  useConnectionCommands();
  useTabCommands();
  useUnreadCommands();
}
