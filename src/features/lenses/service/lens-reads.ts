/** Connects the lenses (product-specific viewers) to the app's code for reading znodes. */

import type { BudgetedNodeReader, NodeReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { LENS_READ_BUDGETS, LensReader, type LensZnodeSource } from '../core/kit/reader.ts';

/** Adapts the app's znode read operations to the interface that lenses use. */
export const toLensReadOperations = (
  nodes: NodeReadOperations,
): Pick<LensZnodeSource, 'stat' | 'listChildren' | 'read' | 'scheduler'> => ({
  scheduler: nodes.scheduler,
  stat: (path) => nodes.stat(path),
  read: (path, stat) => nodes.read(path, stat),
  async listChildren(path, stat) {
    const list = await nodes.names(path, stat);
    return Array.from({ length: list.count }, (_, index) => list.at(index));
  },
});

/**
 * Creates a lens reader that may send at most `requestsMax` requests. These requests also count toward the request
 * limit of `parent`. The reader cannot look up which client owns a session.
 */
export function createBudgetedLensReader(
  parent: BudgetedNodeReader,
  { nowMs, signal }: { readonly nowMs: number; readonly signal: CancelSignal },
  requestsMax: number,
): LensReader {
  const source: LensZnodeSource = {
    ...toLensReadOperations(parent.nodes),
    signal,
    atMs: nowMs,
    hasEphemerals: parent.nodes.lacksEphemerals !== true,
    owners: () => Promise.resolve(new Map()),
  };
  const budget = LENS_READ_BUDGETS[parent.nodes.isAutomatic === true ? 'glance' : 'first'];
  return new LensReader(source, { ...budget, requests: requestsMax }, (isBudgeted) => parent.countRequest(isBudgeted));
}
