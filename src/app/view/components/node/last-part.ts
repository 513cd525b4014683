/** The part that a node opens at. Who looks at ACLs, one node after the other, sees the ACL of the next one too. */

export type NodePart = 'children' | 'data' | 'stat' | 'acl' | 'watch' | 'history' | 'life';

/** By connection: what was looked at on one says nothing of another. */
const chosen = new Map<string, NodePart>();

export function rememberPart(connectionId: string, part: NodePart): void {
  chosen.set(connectionId, part);
}

/** @param hasValue whether there is anything to see in its data */
export function partToOpen(connectionId: string, hasChildren: boolean, hasValue: boolean): NodePart {
  if (hasChildren && !hasValue && chosen.get(connectionId) !== 'life') return 'children';
  const part = chosen.get(connectionId) ?? 'data';
  return part === 'children' && !hasChildren ? 'data' : part;
}
