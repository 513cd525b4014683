/** The entry points for finding locks and other recipes, shared by the app and the command line. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { onCancel } from '../../../core/base/signal.ts';
import type { CoordinationReport } from '../contract.ts';
import type { Lens } from '../../lenses/core/kit/lens.ts';
import { isWithin, nodeName, parentPath } from '../../../core/model/zpath.ts';
import { readName } from '../../../core/recipes/names.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { Control } from '../../../core/transfer/control.ts';
import type { Endpoint } from '../../../core/transfer/endpoint.ts';
import { findCandidates } from './candidates.ts';
import { findBelow, type Findable } from './find.ts';
import { lookAt, type LookWish } from './look.ts';
import { NodeReader, nodesOfEndpoint, type Nodes } from '../../../app/service/scan/nodes.ts';
import { usualPlaces } from './places.ts';
import { reportOf, RESERVED_REQUESTS, type FindPlaces } from './report.ts';
import { searchBelow } from './search.ts';
import { scanSmallTree } from './small-tree.ts';

/** The request budget of the automatic search, which runs without the user's confirmation. */
export const FIND_REQUESTS_MAX = 1_000;
/** The scan of the tree leaves this many requests for inspecting what it finds. */
const CANDIDATE_REQUESTS_MIN = 200;
const MAX_CONCURRENCY = 16;
const DEPTH_MAX = 4;
/** The maximum number of holders, and of waiters, that are listed when a single recipe is read. */
const QUEUE_MAX = 1_000;
const HOLDERS_LISTED = 50;
const WAITING_LISTED = 20;

export interface About {
  readonly findPlaces: FindPlaces;
  /** The lenses that overrule generic pattern matching. The default is the built-in ones. */
  readonly lenses?: readonly Lens[];
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
  readonly signal: CancelSignal;
}

const wishAt = (nowMs: number): LookWish => ({
  holdersMax: HOLDERS_LISTED,
  waitingMax: WAITING_LISTED,
  watch: false,
  nowMs,
});

/** Where to search besides the well-known paths. */
export interface Hints {
  /** The paths at which an earlier search found recipes. */
  readonly also?: readonly string[];
  /**
   * Lists all ephemeral znodes, or returns null if no server provides the list. It is called only if the tree cannot be
   * scanned completely.
   */
  readonly listEphemerals?: () => Promise<readonly string[] | null>;
}

/**
 * Searches below `path`. If it is null, searches the well-known paths and then the rest of the tree. At most
 * MAX_RECIPE_FIND_REQUESTS requests are sent.
 */
export async function findKnown(
  nodes: Nodes,
  path: string | null,
  about: About,
  hints: Hints = {},
): Promise<CoordinationReport> {
  const reader = new NodeReader(nodes, FIND_REQUESTS_MAX - RESERVED_REQUESTS);
  const places = path === null ? [...new Set([...(await usualPlaces(reader)), ...(hints.also ?? [])])] : [path];
  const known = await findBelow(reader, places, wishAt(about.nowMs), DEPTH_MAX, about.signal);
  if (path !== null) return reportOf(known, { ...about, reader, places });
  const { found, coverage } = await findElsewhere(reader, places, about, hints);
  return reportOf(
    { ...known, found: [...known.found, ...found] },
    {
      ...about,
      reader,
      coverage: known.more || reader.unreadableTotal > 0 ? 'partial' : coverage,
      places: [...places, ...found.map(({ coordination }) => coordination.path)],
    },
  );
}

/**
 * Searches the tree outside `roots`. Unreadable znodes only lower the reported coverage, which does not affect the exit
 * code.
 */
async function findElsewhere(
  reader: NodeReader,
  places: readonly string[],
  { nowMs, signal }: About,
  { listEphemerals }: Hints,
): Promise<Pick<Findable, 'found'> & Pick<CoordinationReport, 'coverage'>> {
  const scanBudget = Math.max(0, reader.remaining - CANDIDATE_REQUESTS_MIN);
  const scan = await scanSmallTree(reader.fork(scanBudget), new Set(places), signal);
  const ephemerals = scan.isComplete || reader.isSpent ? null : ((await listEphemerals?.()) ?? null);
  // A registry may have thousands of parents, so the znodes that are named like locks come first.
  const toCandidates = (paths: readonly string[]): string[] => paths.flatMap((path) => findCandidates(path, true));
  const listed = [...toCandidates(ephemerals?.filter(isLockName) ?? []), ...toCandidates(ephemerals ?? [])];
  // A well-known path such as /app/leases may be one half of a semaphore.
  const semaphores = places.filter((place) => place.endsWith('/leases')).map((place) => parentPath(place) ?? '/');
  const candidates = [...new Set([...semaphores, ...listed, ...scan.candidates])].filter(
    (candidate) => !places.some((place) => isWithin(candidate, place)),
  );
  const inspector = reader.fork(reader.remaining);
  const inspected = await mapPooled(candidates.slice(0, inspector.remaining), MAX_CONCURRENCY, signal, (path) =>
    lookAt(inspector, path, wishAt(nowMs)),
  );
  const found = inspected.flatMap((result) => (result?.kind === 'found' ? [result.found] : []));
  const hasUnlisted = inspected.some((result) => result?.names === null);
  if (inspector.isSpent || inspector.unreadableTotal > 0 || hasUnlisted) return { found, coverage: 'partial' };
  return { found, coverage: scan.isComplete ? 'tree' : ephemerals === null ? 'partial' : 'ephemerals' };
}

const isLockName = (path: string): boolean => readName(nodeName(path))?.row?.sequential === true;

/**
 * Reads the recipe at a path with its holders and waiters. Returns null if the path has no recipe.
 *
 * @param watch Whether to set watches that fire when participants are added or removed.
 */
export async function readOne(
  nodes: Nodes,
  path: string,
  watch: boolean,
  about: About,
): Promise<CoordinationReport | null> {
  const reader = new NodeReader(nodes, Infinity);
  const looked = await lookAt(reader, path, {
    nowMs: about.nowMs,
    watch,
    holdersMax: QUEUE_MAX,
    waitingMax: QUEUE_MAX,
  });
  if (looked?.kind !== 'found') return null;
  const report = await reportOf(
    { found: [looked.found], empty: [], more: false },
    { ...about, reader, places: [path] },
  );
  return report.found.length === 0 ? null : report;
}

/** Finds all recipes below a path in an in-memory tree, without a request budget. */
export async function findAll(nodes: Nodes, path: string, about: About): Promise<CoordinationReport> {
  const reader = new NodeReader(nodes, Infinity);
  return reportOf(await findBelow(reader, [path], wishAt(about.nowMs), Infinity, about.signal), {
    ...about,
    reader,
    places: [path],
  });
}

export interface SearchWish {
  readonly path: string;
  readonly nodesPerSecondMax: number | null;
  readonly onProgress: (nodes: number, found: number) => void;
}

/**
 * Finds all recipes below a path on a live ensemble by visiting every znode.
 *
 * @throws The same errors as an export job, or CancelledError.
 */
export async function searchAll(
  endpoint: Endpoint,
  { path, nodesPerSecondMax, onProgress }: SearchWish,
  about: About,
): Promise<CoordinationReport> {
  const control = new Control(endpoint.clock, nodesPerSecondMax, () => undefined);
  const stop = onCancel(about.signal, () => control.cancel());
  try {
    const reader = new NodeReader(nodesOfEndpoint(endpoint), Infinity);
    const found = await searchBelow(
      path,
      { endpoint, reader, wish: wishAt(about.nowMs), control, onProgress },
      about.signal,
    );
    return { ...(await reportOf(found, { ...about, reader, places: [path] })), requests: endpoint.requests };
  } finally {
    stop();
  }
}
