/** Matches paths against subtrees that the user excluded. The ACL preview and its job share this rule. */

import { listPathsFromRoot } from './znode-path.ts';

/** Returns the excluded paths that are `path` itself or one of its ancestors. All paths are absolute. */
export function findExcludedAncestors(excluded: ReadonlySet<string>, path: string): string[] {
  return excluded.size === 0 ? [] : listPathsFromRoot(path).filter((ancestor) => excluded.has(ancestor));
}
