/** Decides which sub-tab the znode editor shows first, and lets other code request a sub-tab. */

import { shallowRef } from 'vue';
import { znodeViewTabExtensions } from './extensions.ts';

/** The ID of a built-in tab, or of a tab that a feature added. */
export type NodeViewTab = 'data' | 'children' | 'acl' | 'watch' | 'history' | (string & {});

export interface NodeTabRequest {
  readonly connectionId: string;
  readonly path: string;
  readonly tab: NodeViewTab;
  /** The ID of the mode that the Children tab should show. */
  readonly childrenMode?: string;
}

/** A request to show a sub-tab of an open znode. The znode's editor handles it, and then resets it to null. */
export const nodeTabRequest = shallowRef<NodeTabRequest | null>(null);

const lastTabByConnection = new Map<string, NodeViewTab>();

export function rememberNodeViewTab(connectionId: string, tab: NodeViewTab): void {
  lastTabByConnection.set(connectionId, tab);
}

/** Znodes open on Data, unless the user last selected a tab that a feature has marked as preferred. */
export function getInitialNodeViewTab(connectionId: string): NodeViewTab {
  const lastTab = lastTabByConnection.get(connectionId);
  return znodeViewTabExtensions.items.find(({ id, isPreferred }) => isPreferred && id === lastTab)?.id ?? 'data';
}
