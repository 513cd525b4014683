/** Converts a list of znode paths to their closest common ancestor and a list of paths relative to that ancestor. */

import { isInSubtree, parentPath } from '../../../core/model/znode-path.ts';

export interface PathsUnderParent {
  readonly path: string;
  /** The paths of the znodes, relative to `path`. */
  readonly only: readonly string[];
}

/** @param paths At least one path. The root must not be among them. */
export function groupUnderCommonParent(paths: readonly string[]): PathsUnderParent {
  let ancestor = parentPath(paths[0] ?? '') ?? '/';
  for (const path of paths)
    while (!isInSubtree(parentPath(path) ?? '/', ancestor)) ancestor = parentPath(ancestor) ?? '/';
  return { path: ancestor, only: paths.map((path) => path.slice(ancestor === '/' ? 1 : ancestor.length + 1)) };
}
