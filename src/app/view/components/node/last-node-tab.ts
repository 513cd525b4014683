/** Remembers the selected tab of the node view, so that the next znode opens on the same tab. */

import { znodeViewTabExtensions } from './extensions.ts';

/** The ID of a built-in tab, or of a tab that a feature added. */
export type NodeViewTab = 'children' | 'data' | 'stat' | 'acl' | 'watch' | 'history' | (string & {});

/** The last selected tab, remembered separately for each connection. */
const lastTabByConnection = new Map<string, NodeViewTab>();

export function rememberNodeViewTab(connectionId: string, tab: NodeViewTab): void {
  lastTabByConnection.set(connectionId, tab);
}

/**
 * Returns the tab to show when a znode is opened. Normally this is the tab that the user selected last. For a znode
 * that has children but no data, it is usually the Children tab.
 *
 * @param hasValue Whether the znode has non-empty data.
 */
export function getInitialNodeViewTab(connectionId: string, hasChildren: boolean, hasValue: boolean): NodeViewTab {
  const lastTab = lastTabByConnection.get(connectionId) ?? 'data';
  const isPreferred = znodeViewTabExtensions.items.some((tab) => tab.id === lastTab && tab.isPreferred);
  if (hasChildren && !hasValue && !isPreferred) return 'children';
  return lastTab === 'children' && !hasChildren ? 'data' : lastTab;
}
