/** The part that a node opens at. Who looks at ACLs, one node after the other, sees the ACL of the next one too. */

import { nodeTabs } from './extensions.ts';

/** A built-in tab, or the id of a tab in `nodeTabs`. */
export type NodePart = 'children' | 'data' | 'stat' | 'acl' | 'watch' | 'history' | (string & {});

/** By connection: what was looked at on one says nothing of another. */
const chosen = new Map<string, NodePart>();

export function rememberPart(connectionId: string, part: NodePart): void {
  chosen.set(connectionId, part);
}

/** @param hasValue whether there is anything to see in its data */
export function partToOpen(connectionId: string, hasChildren: boolean, hasValue: boolean): NodePart {
  const part = chosen.get(connectionId) ?? 'data';
  const isPreferred = nodeTabs.items.some((tab) => tab.id === part && tab.isPreferred);
  if (hasChildren && !hasValue && !isPreferred) return 'children';
  return part === 'children' && !hasChildren ? 'data' : part;
}
