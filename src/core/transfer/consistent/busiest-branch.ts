/** Finds where most changes of a subtree happen, so that a refusal can suggest excluding that branch. */

import { getRelativeParent, isInRelativeSubtree } from '../../model/relative-path.ts';

const MAX_BRANCHES = 1_000;

interface Branch {
  /** The closest znode whose subtree has all the changes. */
  path: string;
  changes: number;
}

export class BusiestBranch {
  /** The keys are the names of the root's children. */
  readonly #branches = new Map<string, Branch>();

  /** Relative to the root. It is null if nothing below the root has changed. */
  get path(): string | null {
    return [...this.#branches.values()].sort((a, b) => b.changes - a.changes)[0]?.path ?? null;
  }

  add(path: string): void {
    const [name = ''] = path.split('/', 1);
    if (path === '' || (this.#branches.size === MAX_BRANCHES && !this.#branches.has(name))) return;

    const branch = this.#branches.getOrInsert(name, { path, changes: 0 });
    branch.changes++;
    while (!isInRelativeSubtree(path, branch.path)) branch.path = getRelativeParent(branch.path) ?? '';
  }
}
