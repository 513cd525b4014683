/**
 * Finds paths that may be the root of a recipe, such as a lock or a queue. It uses only a znode's path and whether the
 * znode is ephemeral, and sends no requests.
 */

import { nodeName, parentPath } from '../../../core/model/znode-path.ts';
import { LEADER_NODE_PATTERNS, parseRecipeNodeName } from '../../../core/recipes/recipe-node-names.ts';
import { isUnderNamingServicePath } from '../../../core/recipes/recognize-naming.ts';
import { isServiceParentPath } from './well-known-paths.ts';

/**
 * Curator's semaphore, kazoo's queue and Dubbo put their participant znodes one level deeper, below an intermediate
 * znode with one of these names.
 */
const NESTED_PARENT = /\/(?:leases|locks|entries|taken|providers|consumers)$/;

/**
 * A znode can be part of a recipe, such as a lock or a queue. Returns the possible root paths of that recipe, with the
 * path nearest to `/` first.
 */
export function listCandidateRecipePaths(path: string, isEphemeral: boolean): string[] {
  const parent = parentPath(path);
  if (parent === null || !(isEphemeral || hasRecipeName(path, parent))) return [];
  if (LEADER_NODE_PATTERNS.some((each) => each.path.test(path))) return [path];
  const grandparent = NESTED_PARENT.test(parent) ? parentPath(parent) : null;
  return grandparent === null ? [parent] : [grandparent, parent];
}

function hasRecipeName(path: string, parent: string): boolean {
  const name = nodeName(path);
  const parsedName = parseRecipeNodeName(name);
  return (
    name === 'lease_holder' ||
    (parsedName?.row != null && parsedName.row.role !== 'id') ||
    (parsedName !== null && /queue/i.test(parent)) ||
    isUnderNamingServicePath(path) ||
    isServiceParentPath(parent)
  );
}
