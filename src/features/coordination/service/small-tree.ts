/** Scans a whole tree for recipes if it fits into the request budget. It reads no values. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { joinPath } from '../../../core/model/znode-path.ts';
import { mapWithConcurrency } from '../../../core/tasks/pool.ts';
import { listCandidateRecipePaths } from './candidates.ts';
import type { BudgetedNodeReader } from '../../../app/service/scan/budgeted-reader.ts';

const MAX_CONCURRENCY = 16;

export interface SmallTreeScanResult {
  /** The paths that may be recipes. */
  readonly candidates: readonly string[];
  /** Whether every znode was seen. */
  readonly isComplete: boolean;
}

/**
 * Scans breadth first. Each znode costs at least one request, so the scan stops as soon as more znodes are known than
 * requests remain. A large tree therefore usually costs far less than the budget.
 *
 * @param reader A reader that is used only by this scan.
 * @param skipped The roots of subtrees that have already been inspected.
 */
export async function scanSmallTreeForRecipes(
  reader: BudgetedNodeReader,
  skipped: ReadonlySet<string>,
  signal: CancelSignal,
): Promise<SmallTreeScanResult> {
  const candidates = new Set<string>();
  const pending = ['/'];
  let isTooLarge = false;
  const visit = async (path: string): Promise<void> => {
    const listed = await reader.list(path, false, reader.remaining);
    if (listed === null) return;
    for (const each of listCandidateRecipePaths(path, listed.stat.ephemeralOwner !== 0n)) candidates.add(each);
    if (listed.names === null) isTooLarge = true;
    else pending.push(...listed.names.map((name) => joinPath(path, name)).filter((child) => !skipped.has(child)));
  };
  const fits = (): boolean => !isTooLarge && pending.length < reader.remaining;
  while (pending.length > 0 && fits())
    await mapWithConcurrency(pending.splice(0, MAX_CONCURRENCY), MAX_CONCURRENCY, signal, visit);
  return { candidates: [...candidates], isComplete: fits() && reader.unreadableTotal === 0 };
}
