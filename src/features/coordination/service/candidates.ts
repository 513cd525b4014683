/** Decides from a znode's path and stat which znodes are worth inspecting as recipes. It reads nothing. */

import { nodeName, parentPath } from '../../../core/model/znode-path.ts';
import { LEADER_NODE_PATTERNS, parseRecipeNodeName } from '../../../core/recipes/recipe-node-names.ts';
import { isUnderNamingServicePath } from '../../../core/recipes/recognize-naming.ts';
import { isServiceParentPath } from './well-known-paths.ts';

/** Curator's semaphore, kazoo's queue and Dubbo keep their participants in children with these names. */
const NESTED_PARENT = /\/(?:leases|locks|entries|taken|providers|consumers)$/;

/** Returns the paths of the recipes that this znode may belong to, outermost first. */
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
