/** Handles the commands that go to the next unread change, and that clear all of them. */

import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { keepEditorFocus } from '../../workbench/view/editor-focus.ts';
import type { TabRef } from '../../workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useUnreadStore } from '../../znodes/view/stores/unread.ts';

export function useUnreadCommands(): void {
  const connections = useConnectionsStore();
  const tree = useTreeStore();
  const unread = useUnreadStore();
  const workbench = useWorkbenchStore();

  const listMarks = (connectionId: string): TabRef[] =>
    unread
      .listMarkedPaths(connectionId)
      .toSorted(comparePathsNaturally)
      .map((path) => ({ connectionId, path }));

  /** Continues after the open znode in the tree's order, wraps around, and then goes to the other connections. */
  function findNext(): TabRef | undefined {
    const shownId = workbench.shownId ?? '';
    const openPath = workbench.activePath(shownId);
    const own = listMarks(shownId);
    const others = connections.list.flatMap(({ connectionId: id }) => (id === shownId ? [] : listMarks(id)));
    const following = own.find(({ path }) => openPath === null || comparePathsNaturally(path, openPath) > 0);
    return following ?? own.find(({ path }) => path !== openPath) ?? others[0] ?? own[0];
  }

  function showNext(): void {
    const next = findNext();
    if (next === undefined) return;
    workbench.show(next.connectionId);
    workbench.openNode(next.connectionId, next.path);
    keepEditorFocus();
    void tree.of(next.connectionId).reveal(next.path);
  }

  const hasMarks = (): boolean =>
    connections.list.some(({ connectionId }) => unread.listMarkedPaths(connectionId).length > 0);
  useCommandHandler('nextUnread', showNext, hasMarks);
  useCommandHandler('clearUnread', unread.dismissAll, () => unread.hasChanges);
}
