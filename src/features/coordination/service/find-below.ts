/**
 * Finds locks and other recipes below several root paths. The scan is breadth first, and stops at the reader's limit on
 * requests. It does not look inside the znodes of a recipe's participants.
 *
 * The scan alternates between the roots. Otherwise a thousand locks under one root could use up the limit before the
 * services under another root are found.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { MIN_TASKS_TOGETHER } from '#core/client/map-reads.ts';
import { reportLimit, type IncompleteReasons } from '#core/model/completeness.ts';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { joinPath } from '#core/model/znode-path.ts';
import {
  inspectRecipeNode,
  REQUESTS_PER_INSPECTION,
  type RecipeMatch,
  type RecipeInspectOptions,
} from './inspect-recipe.ts';
import type { BudgetedNodeReader } from '#app/shared/service/znodes/budgeted-reader.ts';
import { isEmptyRecipeParent } from './well-known-paths.ts';

/** The maximum number of requests for the automatic recipe search, which runs without the user's confirmation. */
export const MAX_RECIPE_SEARCH_REQUESTS = 1_000;

export interface RecipeScanResult {
  readonly found: readonly RecipeMatch[];
  /**
   * The paths of the znodes that have no children. Such a znode may be the parent of a lock or another recipe that is
   * no longer in use.
   */
  readonly empty: readonly string[];
  /** The limits that kept the scan from covering everything. */
  readonly limits: IncompleteReasons;
}

/**
 * Finds the recipes below the given roots.
 *
 * @param maxDepth The number of levels to scan below each root.
 */
export async function findRecipesBelow(
  reader: BudgetedNodeReader,
  roots: readonly string[],
  options: RecipeInspectOptions,
  maxDepth: number,
  signal: CancelSignal,
): Promise<RecipeScanResult> {
  const found: RecipeMatch[] = [];
  const empty: string[] = [];
  let widePath: string | undefined;
  let deepPath: string | undefined;
  const rootSet = new Set(roots);
  const queues = roots.map((path) => [{ path, depth: 0 }]);
  while (!reader.isBudgetSpent && queues.some((queue) => queue.length > 0)) {
    const active = queues.filter((queue) => queue.length > 0);
    const share = Math.max(MIN_TASKS_TOGETHER, Math.floor(reader.remaining / REQUESTS_PER_INSPECTION / active.length));
    const batch = active.flatMap((queue) => queue.splice(0, share).map((next) => ({ ...next, queue })));
    await reader.map(batch, signal, async ({ path, depth, queue }) => {
      if (depth > 0 && rootSet.has(path)) return;
      const inspection = await inspectRecipeNode(reader, path, options);
      if (inspection === null) return;
      if (inspection.kind === 'found') found.push(inspection.found);
      if (inspection.names === null) widePath ??= path;
      else if (depth === maxDepth && inspection.names.length > 0) deepPath ??= path;
      else if (inspection.names.length > 0)
        for (const name of inspection.names) queue.push({ path: joinPath(path, name), depth: depth + 1 });
      else if (inspection.kind === 'folder' && isEmptyRecipeParent(path, inspection.stat)) empty.push(path);
    });
  }
  const limits = [
    ...reportLimit(reader.isBudgetSpent, 'requests', MAX_RECIPE_SEARCH_REQUESTS),
    ...reportLimit(widePath !== undefined, 'children', WIDE_PARENT_CHILDREN, widePath),
    ...reportLimit(deepPath !== undefined, 'levels', maxDepth, deepPath),
  ];
  return { found, empty, limits };
}
