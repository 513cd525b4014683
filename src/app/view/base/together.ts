/** Many nodes as one subject of work: the node above them all, and which below it. */

import { isWithin, parentPath } from '../../../core/model/zpath.ts';

export interface Together {
  readonly path: string;
  /** Relative to `path`. */
  readonly only: readonly string[];
}

/** @param paths at least one, and never the root */
export function together(paths: readonly string[]): Together {
  let above = parentPath(paths[0] ?? '') ?? '/';
  for (const path of paths) while (!isWithin(parentPath(path) ?? '/', above)) above = parentPath(above) ?? '/';
  return { path: above, only: paths.map((path) => path.slice(above === '/' ? 1 : above.length + 1)) };
}
