/** Finds out which differing counters of a comparison may be in use. That is known only after their children. */

import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import type { CounterDifference } from '../../model/sequence-counters.ts';
import type { CounterTally } from './counter-tally.ts';
import { addChildName, isCounterUnused, NO_CHILDREN, type ChildNames } from './counter-usage.ts';

interface OpenParent extends CounterDifference {
  readonly relative: string;
  childNames: ChildNames;
}

export class ComparedCounters {
  readonly #tally: CounterTally;
  readonly #roots: readonly [string, string];
  /** The ancestors of the current znode whose counters differ. */
  readonly #parents: OpenParent[] = [];

  /** @param roots The absolute paths of both subtrees, by which an application's counter is recognised. */
  constructor(tally: CounterTally, roots: readonly [string, string]) {
    this.#tally = tally;
    this.#roots = roots;
  }

  /** Receives every znode of either side, in traversal order, and finally null. */
  visit(path: string | null): void {
    let parent = this.#parents.at(-1);
    while (parent !== undefined && (path === null || !isInRelativeSubtree(path, parent.relative))) {
      this.#finish(parent);
      this.#parents.pop();
      parent = this.#parents.at(-1);
    }

    if (parent !== undefined && path !== null && getRelativeParent(path) === parent.relative)
      parent.childNames = addChildName(parent, path, false);
  }

  /** Records the different counters of the znode that was visited last. */
  add(relative: string, source: number, target: number): void {
    const difference = { path: toAbsolutePath('/', relative), source, target };
    this.#tally.compare(difference);
    this.#parents.push({ ...difference, relative, childNames: NO_CHILDREN });
  }

  #finish({ relative, childNames, ...difference }: OpenParent): void {
    const path = toAbsolutePath(this.#roots[0], relative);
    const sourcePath = toAbsolutePath(this.#roots[1], relative);
    if (!isCounterUnused({ path, sourcePath, childNames })) this.#tally.addPossiblyUsed(difference);
  }
}
