/**
 * Runs a lens on a tree that changes while it is read. This also happens on a live ensemble, where a lens cannot read
 * the tree atomically.
 */

import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import { LENS_READ_BUDGETS, LensReader, type LensZnodeSource } from '#features/lenses/core/kit/reader.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import { listLensProblemCodes } from '#test/support/products/problems.ts';
import { createFixtureLensSource, type TreeFixture } from '#test/support/products/tree-fixture.ts';
import { ROOT_PATH_BY_PRODUCT, type LensId } from '#test/support/products/trees.ts';

/**
 * Runs the lens several times. In each run, the tree changes from `before` to `after` at a different request of the
 * lens. Returns the warnings and errors of all runs.
 */
export async function findTransientLensFindings(
  id: LensId,
  before: TreeFixture,
  after: TreeFixture,
): Promise<string[]> {
  const lens = BUILT_IN_LENSES.find((each) => each.id === id)!;
  const sources = [createFixtureLensSource(before), createFixtureLensSource(after)] as const;
  const problems = new Set<string>();
  for (let changeAt = 0, requests = 1; changeAt < requests; changeAt++) {
    requests = 0;
    const next = (): LensZnodeSource => sources[requests++ < changeAt ? 0 : 1];
    const source: LensZnodeSource = {
      ...sources[0],
      stat: (path) => next().stat(path),
      listChildren: (path, stat) => next().listChildren(path, stat),
      read: (path, stat) => next().read(path, stat),
    };
    for (const code of listLensProblemCodes(
      await readLensReport(new LensReader(source, LENS_READ_BUDGETS.first), lens, ROOT_PATH_BY_PRODUCT[id]),
    ))
      problems.add(code);
  }
  return [...problems].sort();
}
