/**
 * Scans a whole tree for recipes, if the tree is small enough for the allowed number of requests. The scan reads no
 * znode values.
 */

import { isEphemeralStat } from '#core/model/stat.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { listCandidateRecipePaths } from './candidates.ts';
import type { BudgetedNodeReader } from '#app/shared/service/znodes/budgeted-reader.ts';

const MIN_ZNODES_PER_STEP = 32;

export interface SmallTreeRecipeScanResult {
  /** The paths of the znodes that may be the root of a recipe, such as a lock or a queue. */
  readonly candidates: readonly string[];
  /** Whether the scan visited every znode that it may read. */
  readonly isSmall: boolean;
}

/**
 * Scans the tree breadth first. Each znode costs at least one request. So the scan stops as soon as the known unvisited
 * znodes outnumber the remaining requests. For a large tree, it therefore usually stops long before the request budget
 * is used up.
 *
 * @param reader A reader that is used only by this scan.
 * @param skipped The roots of subtrees that have already been inspected.
 */
export async function scanSmallTreeForRecipes(
  reader: BudgetedNodeReader,
  skipped: ReadonlySet<string>,
  signal: CancelSignal,
): Promise<SmallTreeRecipeScanResult> {
  const candidates = new Set<string>();
  const pending = ['/'];
  let isTooLarge = false;
  const visit = async (path: string): Promise<void> => {
    const listed = await reader.list(path, false, reader.remaining);
    if (listed === null) return;
    for (const each of listCandidateRecipePaths(path, isEphemeralStat(listed.stat))) candidates.add(each);
    if (listed.names === null) isTooLarge = true;
    else pending.push(...listed.names.map((name) => joinPath(path, name)).filter((child) => !skipped.has(child)));
  };
  const fits = (): boolean => !isTooLarge && pending.length < reader.remaining;
  // Each step is as large as all earlier ones together, so that a large tree is noticed before much is read.
  while (pending.length > 0 && fits())
    await reader.map(pending.splice(0, Math.max(MIN_ZNODES_PER_STEP, reader.requests)), signal, visit);
  return { candidates: [...candidates], isSmall: fits() };
}
