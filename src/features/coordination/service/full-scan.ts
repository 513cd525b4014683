/**
 * Visits every znode below a path. If a znode is ephemeral or has a name that a recipe uses, the scan checks for a
 * recipe there. Memory use does not grow with the tree, because only the current candidates and the results are kept.
 */

import { isEphemeralStat } from '#core/model/stat.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { reportLimit } from '#core/model/completeness.ts';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { isInSubtree, joinPath } from '#core/model/znode-path.ts';
import { recognizeIdGeneratorRecipe } from '#core/recipes/recognize-naming.ts';
import type { JobController } from '#core/transfer/control.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';
import { LiveSubtreeWalker } from '#core/transfer/walk/live-walk.ts';
import { listCandidateRecipePaths } from './candidates.ts';
import type { RecipeScanResult } from './find-below.ts';
import { inspectRecipeNode, type RecipeMatch, type RecipeInspectOptions } from './inspect-recipe.ts';
import type { BudgetedNodeReader } from '#app/shared/service/znodes/budgeted-reader.ts';
import { isEmptyRecipeParent } from './well-known-paths.ts';

/** The scan stops after finding this many recipes. */
export const MAX_FOUND_RECIPES = 10_000;
const MAX_EMPTY_PARENTS = 100_000;
/** An inspection takes several round trips, so the candidates among this many znodes are inspected together. */
const ZNODES_PER_INSPECTION = 5_000;

export interface RecipeScanDeps {
  readonly endpoint: TransferEnsembleConnection;
  readonly reader: BudgetedNodeReader;
  readonly inspectOptions: RecipeInspectOptions;
  readonly control: JobController;
  readonly onProgress: (nodes: number, found: number) => void;
}

/**
 * Walks the whole subtree and returns the recipes in it.
 *
 * @throws The same errors as the tree walk of an export, or CancelledError.
 */
export async function scanSubtreeForRecipes(
  root: string,
  { endpoint, reader, inspectOptions: options, control, onProgress }: RecipeScanDeps,
  signal: CancelSignal,
): Promise<RecipeScanResult> {
  await endpoint.prepare();
  const walk = new LiveSubtreeWalker(endpoint, root, {
    ephemerals: true,
    acl: false,
    data: false,
    within: null,
    kinds: null,
    since: null,
  });

  const found: RecipeMatch[] = [];
  const empty: string[] = [];
  const tracker = new CandidateTracker();
  let nodes = 0;
  let widePath: string | undefined;

  const candidates: string[] = [];
  let inspectedNodes = 0;
  const inspect = async (): Promise<void> => {
    inspectedNodes = nodes;
    while (candidates.length > 0 && found.length < MAX_FOUND_RECIPES) {
      await reader.map(candidates.splice(0, MAX_FOUND_RECIPES - found.length), signal, async (path) => {
        const inspection = await inspectRecipeNode(reader, path, options);
        if (inspection?.kind === 'found') onProgress(nodes, found.push(inspection.found));
        else if (inspection?.names === null) widePath ??= path;
      });
    }
  };

  for await (const batch of walk.read(null)) {
    for (let granted = 0; granted < batch.length;) granted += await control.acquire(batch.length - granted);
    for (const entry of batch) {
      const path = entry.path === '' ? root : joinPath(root, entry.path);
      candidates.push(...tracker.takeNewCandidates(path, entry));
      if (!isSkippedEntry(entry) && entry.stat !== null && isEmptyRecipeParent(path, entry.stat)) {
        if (recognizeIdGeneratorRecipe({ path, stat: entry.stat, children: [] }) !== null) candidates.push(path);
        else if (empty.length < MAX_EMPTY_PARENTS) empty.push(path);
      }
      if (isSkippedEntry(entry) && entry.left === 'unreadable') reader.recordUnreadable(path);
    }
    nodes += batch.length;
    // A rate limit must also spread the requests of the inspections.
    if (!control.isUnthrottled || nodes - inspectedNodes >= ZNODES_PER_INSPECTION) await inspect();
    onProgress(nodes, found.length);
    if (found.length >= MAX_FOUND_RECIPES) break;
  }
  await inspect();

  const limits = [
    ...reportLimit(found.length >= MAX_FOUND_RECIPES, 'results', MAX_FOUND_RECIPES),
    ...reportLimit(widePath !== undefined, 'children', WIDE_PARENT_CHILDREN, widePath),
  ];
  return { found, empty, limits };
}

/**
 * Tracks the paths that may hold a recipe, so that each is inspected only once. A path is forgotten when the walk
 * leaves the subtree in which it could be found again.
 */
class CandidateTracker {
  #open: { readonly folder: string; readonly scope: string }[] = [];

  /** Returns the paths at which this znode suggests a recipe. Paths that an earlier call returned are omitted. */
  takeNewCandidates(path: string, entry: ZnodeRecordOrSkippedEntry): string[] {
    this.#open = this.#open.filter(({ scope }) => isInSubtree(path, scope));
    const isEphemeral = !isSkippedEntry(entry) && isEphemeralStat(entry.stat);
    const candidates = listCandidateRecipePaths(path, isEphemeral);
    const [scope = path] = candidates;
    const fresh = candidates.filter((folder) => !this.#open.some((each) => each.folder === folder));
    this.#open.push(...fresh.map((folder) => ({ folder, scope })));
    return fresh;
  }
}
