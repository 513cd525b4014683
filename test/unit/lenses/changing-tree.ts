/** Reads a tree that changes during the read, because a lens never gets an atomic view. */

import { BUILT_IN } from '../../../src/features/lenses/core/built-in.ts';
import { BOUNDS, Reader, type LensSource } from '../../../src/features/lenses/core/kit/reader.ts';
import { readProduct } from '../../../src/features/lenses/core/read.ts';
import { listProblems } from '../../support/products/problems.ts';
import { sourceOf, type Scene } from '../../support/products/scene.ts';
import { ROOTS, type LensId } from '../../support/products/trees.ts';

/** Returns the warnings and errors from all reads in which `before` changes to `after` between any two requests. */
export async function listProblemsDuringChange(id: LensId, before: Scene, after: Scene): Promise<string[]> {
  const lens = BUILT_IN.find((each) => each.id === id)!;
  const sources = [sourceOf(before), sourceOf(after)] as const;
  const problems = new Set<string>();
  for (let changeAt = 0, requests = 1; changeAt < requests; changeAt++) {
    requests = 0;
    const next = (): LensSource => sources[requests++ < changeAt ? 0 : 1];
    const source: LensSource = {
      ...sources[0],
      stat: (path) => next().stat(path),
      names: (path) => next().names(path),
      read: (path) => next().read(path),
    };
    for (const code of listProblems(await readProduct(new Reader(source, BOUNDS.first), lens, ROOTS[id])))
      problems.add(code);
  }
  return [...problems].sort();
}
