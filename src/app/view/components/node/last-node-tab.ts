/** Remembers the selected tab of the node view, so that the next znode opens on the same tab. */

import { nodeViewTabExtensions } from './extensions.ts';

/** The ID of a built-in tab, or of a tab that a feature added. */
export type NodeViewTab = 'children' | 'data' | 'stat' | 'acl' | 'watch' | 'history' | (string & {});

/** The last selected tab, remembered separately for each connection. */
const lastTabByConnection = new Map<string, NodeViewTab>();

export function rememberNodeViewTab(connectionId: string, tab: NodeViewTab): void {
  lastTabByConnection.set(connectionId, tab);
}

/**
 * Returns the tab on which a znode opens. A znode with children but no data normally opens on its children.
 *
 * @param hasValue Whether the znode's data is not empty.
 */
export function getInitialNodeViewTab(connectionId: string, hasChildren: boolean, hasValue: boolean): NodeViewTab {
  const lastTab = lastTabByConnection.get(connectionId) ?? 'data';
  const isPreferred = nodeViewTabExtensions.items.some((tab) => tab.id === lastTab && tab.isPreferred);
  if (hasChildren && !hasValue && !isPreferred) return 'children';
  return lastTab === 'children' && !hasChildren ? 'data' : lastTab;
}
