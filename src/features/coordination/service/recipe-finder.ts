/** The entry points for finding locks and other recipes, shared by the app and the command line. */

import type { CancelSignal } from '#core/base/signal.ts';
import { onCancel } from '#core/base/signal.ts';
import type { RecipeReport } from '../contract.ts';
import type { Lens } from '../../lenses/core/kit/lens.ts';
import { reportLimit } from '#core/model/completeness.ts';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { isInSubtree, getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import { parseRecipeNodeName } from '#core/recipes/recipe-node-names.ts';
import { JobController } from '#core/transfer/control.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { listCandidateRecipePaths } from './candidates.ts';
import { findRecipesBelow, MAX_RECIPE_SEARCH_REQUESTS, type RecipeScanResult } from './find-below.ts';
import { inspectRecipeNode, REQUESTS_PER_INSPECTION, type RecipeInspectOptions } from './inspect-recipe.ts';
import {
  BudgetedNodeReader,
  createEndpointReadOperations,
  type NodeReadOperations,
} from '#app/shared/service/znodes/budgeted-reader.ts';
import { findWellKnownRecipePaths } from './well-known-paths.ts';
import { buildRecipeReport, REQUESTS_RESERVED_FOR_REPORT, type SessionLocationLookupFn } from './report.ts';
import { scanSubtreeForRecipes } from './full-scan.ts';
import { scanSmallTreeForRecipes } from './small-tree.ts';

/**
 * The number of requests that the tree scan must leave unused. They are needed afterwards to inspect the znodes that
 * may hold a recipe.
 */
const MIN_CANDIDATE_REQUESTS = 200;
const MAX_DEPTH = 4;
/** The maximum number of holders, and of waiters, that are listed when a single recipe is read. */
const MAX_DETAIL_PARTICIPANTS = 1_000;
const MAX_LISTED_HOLDERS = 50;
const MAX_LISTED_WAITERS = 20;

export interface RecipeSearchContext {
  readonly findSessionLocations: SessionLocationLookupFn;
  /**
   * The lenses to use. A lens recognizes the znodes of one known product, such as Kafka. The default is the built-in
   * lenses.
   */
  readonly lenses?: readonly Lens[];
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
  readonly signal: CancelSignal;
}

const createInspectOptions = (nowMs: number): RecipeInspectOptions => ({
  holdersMax: MAX_LISTED_HOLDERS,
  waitingMax: MAX_LISTED_WAITERS,
  watch: false,
  nowMs,
});

/** Additional places to search for recipes, besides the paths that recipes commonly use. */
export interface RecipeSearchHints {
  /** The paths at which an earlier search found recipes. */
  readonly also?: readonly string[];
  /**
   * Lists all ephemeral znodes, or returns null if no server provides the list. It is called only if the tree cannot be
   * scanned completely.
   */
  readonly listEphemerals?: () => Promise<readonly string[] | null>;
}

/**
 * Searches for recipes below `path`. If `path` is null, it searches the paths that recipes commonly use, and then the
 * rest of the tree. It sends at most MAX_RECIPE_SEARCH_REQUESTS requests.
 */
export async function findRecipesWithinRequestLimit(
  nodes: NodeReadOperations,
  path: string | null,
  context: RecipeSearchContext,
  hints: RecipeSearchHints = {},
): Promise<RecipeReport> {
  const reader = new BudgetedNodeReader(nodes, MAX_RECIPE_SEARCH_REQUESTS - REQUESTS_RESERVED_FOR_REPORT);
  const roots =
    path === null ? [...new Set([...(await findWellKnownRecipePaths(reader)), ...(hints.also ?? [])])] : [path];
  const known = await findRecipesBelow(reader, roots, createInspectOptions(context.nowMs), MAX_DEPTH, context.signal);
  if (path !== null) return buildRecipeReport(known, { ...context, reader, scannedPaths: roots });
  const { found, coverage, limits, unreadable } = await findElsewhere(reader, roots, context, hints);
  return buildRecipeReport(
    { ...known, found: [...known.found, ...found] },
    {
      ...context,
      reader,
      elsewhere: { limits, unreadable },
      coverage: known.limits.length > 0 || reader.unreadableTotal > 0 ? 'partial' : coverage,
      scannedPaths: [...roots, ...found.map(({ coordination }) => coordination.path)],
    },
  );
}

/**
 * Searches the tree outside `roots` for recipes. If a znode is unreadable, the report only says that the search was
 * partial. The command's exit code does not change.
 */
async function findElsewhere(
  reader: BudgetedNodeReader,
  roots: readonly string[],
  { nowMs, signal }: RecipeSearchContext,
  { listEphemerals }: RecipeSearchHints,
): Promise<Pick<RecipeScanResult, 'found' | 'limits'> & Pick<RecipeReport, 'coverage' | 'unreadable'>> {
  const scanBudget = Math.max(0, reader.remaining - MIN_CANDIDATE_REQUESTS);
  const scanner = reader.fork(scanBudget);
  const scan = await scanSmallTreeForRecipes(scanner, new Set(roots), signal);
  const isWholeTree = scan.isSmall && scanner.unreadableTotal === 0;

  const ephemerals = isWholeTree || reader.isBudgetSpent ? null : ((await listEphemerals?.()) ?? null);

  // Inspect the znodes that are named like locks first. A service registry may have thousands of parent znodes, which
  // could use up the request budget.
  const toCandidates = (paths: readonly string[]): string[] =>
    paths.flatMap((path) => listCandidateRecipePaths(path, true));
  const listed = [...toCandidates(ephemerals?.filter(isLockName) ?? []), ...toCandidates(ephemerals ?? [])];
  // A Curator semaphore has a `leases` child, so the parent of a path such as /app/leases may be a semaphore.
  const semaphores = roots.filter((root) => root.endsWith('/leases')).map((root) => getParentPath(root) ?? '/');
  const candidates = [...new Set([...semaphores, ...listed, ...scan.candidates])].filter(
    (candidate) => !roots.some((root) => isInSubtree(candidate, root)),
  );

  const inspector = reader.fork(reader.remaining);
  const inspected = await inspector.map(
    candidates.slice(0, inspector.remaining),
    signal,
    (path) => inspectRecipeNode(inspector, path, createInspectOptions(nowMs)),
    REQUESTS_PER_INSPECTION,
  );
  const found = inspected.flatMap((result) => (result?.kind === 'found' ? [result.found] : []));

  const widePath = candidates[inspected.findIndex((result) => result?.names === null)];
  const inspectionLimits = [
    ...reportLimit(inspector.isBudgetSpent, 'requests', MAX_RECIPE_SEARCH_REQUESTS),
    ...reportLimit(widePath !== undefined, 'children', WIDE_PARENT_CHILDREN, widePath),
  ];
  const isPartial = inspectionLimits.length > 0 || inspector.unreadableTotal > 0;
  const scope = { kind: 'scope', paths: [...roots, ...found.map(({ coordination }) => coordination.path)] } as const;

  const basis = isWholeTree ? 'tree' : 'ephemerals';
  const hasBasis = isWholeTree || ephemerals !== null;
  return {
    found,
    coverage: hasBasis && !isPartial ? basis : 'partial',
    limits: [...(scan.isSmall ? [] : [scope]), ...inspectionLimits],
    unreadable: [...scanner.unreadable, ...inspector.unreadable],
  };
}

const isLockName = (path: string): boolean => parseRecipeNodeName(getZnodeName(path))?.row?.sequential === true;

/**
 * Reads the recipe at a path with its holders and waiters. Returns null if the path has no recipe.
 *
 * @param watch Whether to set watches that fire when participants are added or removed.
 */
export async function readRecipeAtPath(
  nodes: NodeReadOperations,
  path: string,
  watch: boolean,
  context: RecipeSearchContext,
): Promise<RecipeReport | null> {
  const reader = new BudgetedNodeReader(nodes, Infinity);
  const inspection = await inspectRecipeNode(reader, path, {
    nowMs: context.nowMs,
    watch,
    holdersMax: MAX_DETAIL_PARTICIPANTS,
    waitingMax: MAX_DETAIL_PARTICIPANTS,
  });
  if (inspection?.kind !== 'found') return null;
  const report = await buildRecipeReport(
    { found: [inspection.found], empty: [], limits: [] },
    { ...context, reader, scannedPaths: [path] },
  );
  return report.found.length === 0 ? null : report;
}

/** Finds all recipes below a path in an in-memory tree, without a request budget. */
export async function findAllRecipesInMemory(
  nodes: NodeReadOperations,
  path: string,
  context: RecipeSearchContext,
): Promise<RecipeReport> {
  const reader = new BudgetedNodeReader(nodes, Infinity);
  return buildRecipeReport(
    await findRecipesBelow(reader, [path], createInspectOptions(context.nowMs), Infinity, context.signal),
    {
      ...context,
      reader,
      scannedPaths: [path],
    },
  );
}

export interface RecipeScanOptions {
  readonly path: string;
  readonly nodesPerSecondMax: number | null;
  readonly onProgress: (nodes: number, found: number) => void;
}

/**
 * Finds all recipes below a path on a live ensemble by visiting every znode.
 *
 * @throws The same errors as an export job, or CancelledError.
 */
export async function scanForAllRecipes(
  endpoint: TransferEnsembleConnection,
  { path, nodesPerSecondMax, onProgress }: RecipeScanOptions,
  context: RecipeSearchContext,
): Promise<RecipeReport> {
  const control = (endpoint.control = new JobController(endpoint.clock, nodesPerSecondMax, () => undefined));
  const stop = onCancel(context.signal, () => control.cancel());
  try {
    const reader = new BudgetedNodeReader(createEndpointReadOperations(endpoint), Infinity);
    const found = await scanSubtreeForRecipes(
      path,
      { endpoint, reader, inspectOptions: createInspectOptions(context.nowMs), control, onProgress },
      context.signal,
    );
    return {
      ...(await buildRecipeReport(found, { ...context, reader, scannedPaths: [path] })),
      requests: endpoint.requests,
    };
  } finally {
    stop();
  }
}
