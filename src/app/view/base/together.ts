/** Expresses several znodes as their closest common ancestor plus the paths relative to it. */

import { isWithin, parentPath } from '../../../core/model/zpath.ts';

export interface Together {
  readonly path: string;
  /** The paths of the znodes, relative to `path`. */
  readonly only: readonly string[];
}

/** @param paths At least one path. The root must not be among them. */
export function together(paths: readonly string[]): Together {
  let above = parentPath(paths[0] ?? '') ?? '/';
  for (const path of paths) while (!isWithin(parentPath(path) ?? '/', above)) above = parentPath(above) ?? '/';
  return { path: above, only: paths.map((path) => path.slice(above === '/' ? 1 : above.length + 1)) };
}
