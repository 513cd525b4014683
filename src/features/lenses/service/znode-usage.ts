/** Tells a filtered deletion which znodes belong to an application, and which ones the application still needs. */

import { createEndpointReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import { joinPath } from '#core/model/znode-path.ts';
import type { ZnodeUsageInspector } from '#core/transfer/cleanup/deletion-spec.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import type { Lens } from '../core/kit/lens.ts';
import { splitPathSegments } from '../core/kit/path-matcher.ts';
import { LENS_READ_BUDGETS, LensReader, type LensZnodeSource } from '../core/kit/reader.ts';
import { LensTree } from '../core/kit/tree.ts';
import { describesPath, OwningProductFinder } from '../core/ownership.ts';
import { toLensReadOperations } from './lens-reads.ts';
import { loadLenses, type CustomLensFolder } from './lens-registry.ts';

/**
 * Creates the inspector for one job. Detecting applications has a small request budget, so that a deletion below many
 * ordinary parents stays fast. The budget is renewed only for a path with a name that is typical of an application.
 */
export function createZnodeUsageInspector(
  endpoint: TransferEnsembleConnection,
  folder: CustomLensFolder | undefined,
): ZnodeUsageInspector {
  const source: LensZnodeSource = {
    ...toLensReadOperations(createEndpointReadOperations(endpoint)),
    signal: endpoint.signal,
    atMs: endpoint.clock.wallMs(),
    hasEphemerals: true,
    owners: () => Promise.resolve(new Map()),
  };
  const createDetection = (lenses: readonly Lens[]) => {
    const reader = new LensReader(source, LENS_READ_BUDGETS.glance);
    return { lenses, reader, finder: new OwningProductFinder(reader, lenses) };
  };
  let loading: ReturnType<typeof loadLenses> | undefined;
  let ordinary: ReturnType<typeof createDetection> | undefined;
  let typical: ReturnType<typeof createDetection> | undefined;
  let typicalQueue: Promise<unknown> = Promise.resolve();
  /** Typical paths take turns, so that each can have a whole budget. Ordinary paths are inspected concurrently. */
  const listProducts = (lenses: readonly Lens[], path: string) => {
    const names = splitPathSegments(path);
    if (!lenses.some(({ markerNames }) => markerNames.some((name) => names.includes(name))))
      return (ordinary ??= createDetection(lenses)).finder.listProductsAbove(path);
    const listing = typicalQueue.then(() => {
      if (typical === undefined || typical.reader.isBudgetExhausted) typical = createDetection(lenses);
      return typical.finder.listProductsAbove(path);
    });
    typicalQueue = listing;
    return listing;
  };
  return async (parent, child) => {
    const { lenses } = await (loading ??= loadLenses(folder));
    const parentTree = new LensTree(new LensReader(source, LENS_READ_BUDGETS.search), parent);
    for (const lens of lenses) {
      const isNeeded = await lens.findNeededChildren?.(parentTree);
      if (isNeeded != null) return { isNeeded, isOwned: Promise.resolve(() => false) };
    }
    const isOwned = listProducts(lenses, joinPath(parent, child)).then(
      (products) => (name: string) =>
        products.some(({ lens, root }) => describesPath(lens, root, joinPath(parent, name))),
    );
    // The job awaits the result only if it selects one of the children.
    isOwned.catch(() => undefined);
    return { isNeeded: () => false, isOwned };
  };
}
