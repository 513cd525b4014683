/**
 * Builds the report on the recipes that a search found. It adds the client address of each session, and lists the
 * problems that it detects.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { DetectedRecipe, RecipeReport, RecipeParticipantDetails } from '../contract.ts';
import { BUILT_IN_LENSES } from '../../lenses/core/built-in.ts';
import type { Lens } from '../../lenses/core/kit/lens.ts';
import { reportDenied, type IncompleteReasons } from '#core/model/completeness.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { RECOGNIZED_RECIPE_DEFAULTS } from '#core/recipes/types.ts';
import type { SessionConnectionStatus, SessionLookupResult } from '../../sessions/service/find-sessions.ts';
import { markRecipesOwnedByProducts } from './defer-to-lenses.ts';
import { isDubboInterface, resolveDubboServices } from './dubbo-services.ts';
import type { RecipeScanResult } from './find-below.ts';
import { collectRecipeFindings } from './findings.ts';
import type { RecipeMatch } from './inspect-recipe.ts';
import type { BudgetedNodeReader } from '#app/shared/service/znodes/budgeted-reader.ts';
import { isServiceParentPath } from './well-known-paths.ts';
import { createBudgetedLensReader } from '../../lenses/service/lens-reads.ts';

/**
 * Looks up each session's client address and the server that the session is connected to. The result is empty if the
 * tree comes from a file.
 */
export type SessionLocationLookupFn = (
  sessions: readonly bigint[],
  signal: CancelSignal,
) => Promise<SessionLookupResult>;

/**
 * The maximum number of requests for detecting known products, such as Kafka. This limit applies only if the recipe
 * search itself has a request limit.
 */
const MAX_LENS_REQUESTS = 100;
const MAX_LENS_REQUESTS_UNBOUNDED = 2_000;
/** The maximum number of requests for checking that the znodes of disconnected sessions still exist. */
const MAX_RECHECK_REQUESTS = 50;
/** The number of requests that a search with a request limit must reserve for `buildRecipeReport`. */
export const REQUESTS_RESERVED_FOR_REPORT = MAX_LENS_REQUESTS + MAX_RECHECK_REQUESTS;
const REQUESTS_PER_DUBBO_INTERFACE = 50;

export interface RecipeReportDeps {
  readonly reader: BudgetedNodeReader;
  readonly scannedPaths: readonly string[];
  readonly coverage?: RecipeReport['coverage'];
  /** What the search of the rest of the tree, outside the well-known paths, could not read. */
  readonly elsewhere?: { readonly limits: IncompleteReasons; readonly unreadable: readonly string[] };
  readonly findSessionLocations: SessionLocationLookupFn;
  /** The lenses that identify the znodes of known products. The default is the built-in lenses. */
  readonly lenses?: readonly Lens[];
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
  readonly signal: CancelSignal;
}

export async function buildRecipeReport(
  { found: all, empty, limits }: RecipeScanResult,
  deps: RecipeReportDeps,
): Promise<RecipeReport> {
  const { reader, scannedPaths, coverage = null, lenses = BUILT_IN_LENSES, nowMs } = deps;
  const covered = new Set(all.flatMap(({ coveredPaths }) => coveredPaths));
  const outermost = all.filter(({ coordination }) => !covered.has(coordination.path));

  const unspent = reader.remaining;
  const lensRequests = unspent === Infinity ? MAX_LENS_REQUESTS_UNBOUNDED : MAX_LENS_REQUESTS;
  const lensReader = createBudgetedLensReader(reader, deps, lensRequests);

  // Do not report empty services for an export without ephemeral znodes, because every service would appear empty.
  const services = lensReader.source.hasEphemerals ? findEmptyServices(outermost, empty) : [];
  const idle = new Set(services.map(({ coordination }) => coordination.path));
  const owned = await markRecipesOwnedByProducts([...outermost, ...services], lensReader, lenses);

  // Compute the request limit for resolving Dubbo interfaces. It consists of the requests that the recipe search and
  // the product detection did not use.
  const dubboRequests =
    Math.min(unspent, owned.filter(isDubboInterface).length * REQUESTS_PER_DUBBO_INTERFACE) +
    (lensRequests - lensReader.reads);
  const dubboReader = createBudgetedLensReader(reader, deps, dubboRequests);
  const recipes = await resolveDubboServices(owned, dubboReader);
  reader.skipped.push(
    ...[...lensReader.incomplete, ...dubboReader.incomplete].filter(({ kind }) => kind === 'withheld'),
  );

  const { at: locations, setting, gap = null } = await locateSessions(recipes, deps);
  const found = recipes
    .map((match): RecipeMatch => ({ ...match, coordination: withSessionLocations(match.coordination, locations) }))
    .sort((a, b) => (a.coordination.path < b.coordination.path ? -1 : 1));

  return {
    found: found.map(({ coordination }) => coordination),
    findings: collectRecipeFindings({
      found,
      empty: empty.filter((path) => !idle.has(path) && !covered.has(path)),
      nowMs,
    }),
    scannedPaths: [...scannedPaths],
    unreadable: [...reader.unreadable],
    unreadableTotal: reader.unreadableTotal,
    setting,
    gap,
    coverage: coverage !== null && reader.skipped.length > 0 ? 'partial' : coverage,
    requests: reader.requests,
    more: limits.length + reader.skipped.length > 0,
    incomplete: listIncompleteReasons(limits, deps),
    atMs: nowMs,
  };
}

function listIncompleteReasons(limits: IncompleteReasons, { reader, elsewhere }: RecipeReportDeps): IncompleteReasons {
  // Both searches can reach the same limit.
  const distinct = new Map(
    [...(elsewhere?.limits ?? []), ...limits, ...reader.skipped].map((each) => [
      each.kind === 'limit' ? each.unit : each.kind,
      each,
    ]),
  );
  const denied = [...new Set([...reader.unreadable, ...(elsewhere?.unreadable ?? [])])];
  return [...distinct.values(), ...reportDenied(denied, Math.max(denied.length, reader.unreadableTotal))];
}

/**
 * Looks up the sessions of all holders and waiters. If a session has no connection, its client may simply have shut
 * down cleanly, so its znode is read again. The session counts as disconnected only if the znode still exists.
 */
async function locateSessions(
  found: readonly RecipeMatch[],
  { reader, findSessionLocations, signal }: RecipeReportDeps,
): Promise<SessionLookupResult> {
  // List holders before waiters, because the request limit may stop the check below before it has read every znode.
  const participants = [
    ...found.flatMap(({ coordination }) => coordination.holders),
    ...found.flatMap(({ coordination }) => coordination.waiting),
  ];
  const znodes = new Map(
    participants.flatMap(({ session, node }) => (session === null ? [] : [[session, node] as const])),
  );
  const located = await findSessionLocations([...znodes.keys()], signal);
  const locations = new Map(located.at);
  const recheck = reader.fork(reader.remaining === Infinity ? Infinity : MAX_RECHECK_REQUESTS);
  await recheck.map([...znodes], signal, async ([session, path]) => {
    const location = locations.get(session);
    if (location?.connected !== false) return;
    if ((await recheck.list(path))?.stat.ephemeralOwner !== session)
      locations.set(session, { ...location, connected: null });
  });
  return { ...located, at: locations };
}

function withSessionLocations(
  coordination: DetectedRecipe,
  locations: ReadonlyMap<bigint, SessionConnectionStatus>,
): DetectedRecipe {
  const withLocation = (participant: RecipeParticipantDetails): RecipeParticipantDetails => {
    const found = participant.session === null ? undefined : locations.get(participant.session);
    if (found === undefined) return participant;
    const { address, server, connected, expiresAtMs } = found;
    return { ...participant, address, server, connected, expiresAtMs };
  };
  return {
    ...coordination,
    holders: coordination.holders.map(withLocation),
    waiting: coordination.waiting.map(withLocation),
  };
}

/**
 * Finds services that have no instances. A znode without children counts as such a service if its siblings are Curator
 * services, or if its path is typical for a service.
 */
function findEmptyServices(found: readonly RecipeMatch[], empty: readonly string[]): RecipeMatch[] {
  const bases = new Set(
    found
      .filter(({ recipe }) => recipe.madeBy === 'Curator')
      .map(({ coordination }) => getParentPath(coordination.path)),
  );
  return empty.flatMap((path): RecipeMatch[] => {
    const madeBy = bases.has(getParentPath(path)) ? 'Curator' : null;
    if (madeBy === null && !isServiceParentPath(path)) return [];
    const none = {
      holders: [],
      holdersTotal: 0,
      waiting: [],
      waitingTotal: 0,
      limit: null,
      untilMs: null,
      usualMs: null,
    };
    return [
      {
        coveredPaths: [],
        recipe: { ...RECOGNIZED_RECIPE_DEFAULTS, kind: 'service', madeBy },
        coordination: { ...none, path, kind: 'service', confidence: 'inferred', product: null, madeBy },
      },
    ];
  });
}
