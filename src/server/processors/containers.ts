/**
 * Finds the znodes that the server deletes automatically: emptied containers and expired TTL znodes (ContainerManager).
 */

import { classifyEphemeralOwner, decodeTtlFromOwner } from '../../core/model/create-mode.ts';
import type { NodeWithData, TreeReader } from '../tree/tree-reader.ts';

export interface ContainerExpiryRules {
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
export function findExpiredContainersAndTtlNodes(
  tree: TreeReader,
  wallMs: number,
  rules: ContainerExpiryRules,
): string[] {
  const out: string[] = [];
  const age = (node: NodeWithData): number => wallMs - Number(node.mtime);
  for (const path of tree.containers()) {
    const node = tree.node(path);
    if (node === undefined || node.childCount > 0) continue;
    // Delete an empty container if it once had a child. A container that never had a child may be about to get its
    // first one, so delete it only after `neverUsedMs`.
    if (node.cversion > 0 || (rules.neverUsedMs > 0 && age(node) > rules.neverUsedMs)) out.push(path);
  }
  for (const path of tree.ttlNodes()) {
    const node = tree.node(path);
    if (node === undefined || node.childCount > 0) continue;
    if (classifyEphemeralOwner(node.ephemeralOwner, rules.extendedTypes) !== 'ttl') continue;
    if (age(node) > Number(decodeTtlFromOwner(node.ephemeralOwner))) out.push(path);
  }
  return out;
}
