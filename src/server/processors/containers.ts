/**
 * Finds the znodes that the server deletes automatically: emptied containers and expired TTL znodes (ContainerManager).
 */

import { ownerKind, ttlOf } from '../../core/model/create-mode.ts';
import type { NodeView, TreeReader } from '../tree/tree-reader.ts';

export interface ContainerRules {
  /** How long a container that never had a child is kept, or 0 to keep it forever. */
  readonly neverUsedMs: number;
  readonly extendedTypes: boolean;
}

/**
 * Returns the paths to submit deleteContainer requests for. Such a request can still fail if the znode gets a child in
 * the meantime.
 *
 * @param wallMs The current wall-clock time, which is compared with each znode's mtime.
 */
export function expiredNodes(tree: TreeReader, wallMs: number, rules: ContainerRules): string[] {
  const out: string[] = [];
  const age = (node: NodeView): number => wallMs - Number(node.mtime);
  for (const path of tree.containers()) {
    const node = tree.node(path);
    if (node === undefined || node.childCount > 0) continue;
    // A container that never had a child may be about to get its first one, so it is not deleted immediately.
    if (node.cversion > 0 || (rules.neverUsedMs > 0 && age(node) > rules.neverUsedMs)) out.push(path);
  }
  for (const path of tree.ttlNodes()) {
    const node = tree.node(path);
    if (node === undefined || node.childCount > 0) continue;
    if (ownerKind(node.ephemeralOwner, rules.extendedTypes) !== 'ttl') continue;
    if (age(node) > Number(ttlOf(node.ephemeralOwner))) out.push(path);
  }
  return out;
}
