/** Decides from a znode's path and stat which znodes are worth inspecting as recipes. It reads nothing. */

import { nodeName, parentPath } from '../../../core/model/zpath.ts';
import { LEADER_NODES, readName } from '../../../core/recipes/names.ts';
import { isBelowNaming } from '../../../core/recipes/naming.ts';
import { isServiceFolder } from './places.ts';

/** Curator's semaphore, kazoo's queue and Dubbo keep their participants in children with these names. */
const NESTED_PARENT = /\/(?:leases|locks|entries|taken|providers|consumers)$/;

/** Returns the paths of the recipes that this znode may belong to, outermost first. */
export function findCandidates(path: string, isEphemeral: boolean): string[] {
  const parent = parentPath(path);
  if (parent === null || !(isEphemeral || hasRecipeName(path, parent))) return [];
  if (LEADER_NODES.some((each) => each.path.test(path))) return [path];
  const grandparent = NESTED_PARENT.test(parent) ? parentPath(parent) : null;
  return grandparent === null ? [parent] : [grandparent, parent];
}

function hasRecipeName(path: string, parent: string): boolean {
  const name = nodeName(path);
  const reading = readName(name);
  return (
    name === 'lease_holder' ||
    (reading?.row != null && reading.row.role !== 'id') ||
    (reading !== null && /queue/i.test(parent)) ||
    isBelowNaming(path) ||
    isServiceFolder(parent)
  );
}
