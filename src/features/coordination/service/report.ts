/** Builds the report from the recipes that a search found, adding the client of each session and the findings. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Coordination, CoordinationReport, Participant } from '../contract.ts';
import { BUILT_IN } from '../../lenses/core/built-in.ts';
import type { Lens } from '../../lenses/core/kit/lens.ts';
import { ProductOwnership } from '../../lenses/core/ownership.ts';
import { parentPath } from '../../../core/model/zpath.ts';
import { NOBODY } from '../../../core/recipes/node.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { SessionPlace, SessionPlaces } from '../../sessions/service/find-sessions.ts';
import { deferToLenses } from './defer-to-lenses.ts';
import { isDubboInterface, resolveDubboServices } from './dubbo-services.ts';
import type { Findable } from './find.ts';
import { findingsOf } from './findings.ts';
import type { Found } from './look.ts';
import type { NodeReader } from '../../../app/service/scan/nodes.ts';
import { isServiceFolder } from './places.ts';
import { openLensReader } from '../../lenses/service/lens-reads.ts';

/** Looks up the client address and server of each session. For a file, the result is always empty. */
export type FindPlaces = (sessions: readonly bigint[], signal: CancelSignal) => Promise<SessionPlaces>;

/** The request budget for recognizing products, if the search itself has a budget. */
const LENS_REQUESTS_MAX = 100;
const UNBOUNDED_SEARCH_LENS_REQUESTS_MAX = 2_000;
/** The request budget for checking that the znodes of disconnected sessions still exist. */
const RECHECK_REQUESTS_MAX = 50;
/** The number of requests that `buildRecipeReport` may add to a search that has a budget. */
export const RESERVED_REQUESTS = LENS_REQUESTS_MAX + RECHECK_REQUESTS_MAX;
const REQUESTS_PER_DUBBO_INTERFACE = 50;
const MAX_CONCURRENCY = 16;

export interface ReportParts {
  readonly reader: NodeReader;
  readonly places: readonly string[];
  readonly coverage?: CoordinationReport['coverage'];
  readonly findPlaces: FindPlaces;
  /** Defaults to the built-in lenses. */
  readonly lenses?: readonly Lens[];
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
  readonly signal: CancelSignal;
}

export async function reportOf({ found: all, empty, more }: Findable, parts: ReportParts): Promise<CoordinationReport> {
  const { reader, places, coverage = null, lenses = BUILT_IN, nowMs } = parts;
  const covered = new Set(all.flatMap(({ covers }) => covers));
  const outermost = all.filter(({ coordination }) => !covered.has(coordination.path));
  const unspent = reader.remaining;
  const lensRequests = unspent === Infinity ? UNBOUNDED_SEARCH_LENS_REQUESTS_MAX : LENS_REQUESTS_MAX;
  const lensReader = openLensReader(reader, parts, lensRequests);
  // An export without ephemeral znodes would make every service appear empty, so none is reported.
  const services = lensReader.source.hasEphemerals ? emptyServices(outermost, empty) : [];
  const idle = new Set(services.map(({ coordination }) => coordination.path));
  const owned = await deferToLenses([...outermost, ...services], new ProductOwnership(lensReader, lenses));
  // Dubbo interfaces get the requests that the search and the lenses have left over.
  const dubboRequests =
    Math.min(unspent, owned.filter(isDubboInterface).length * REQUESTS_PER_DUBBO_INTERFACE) +
    (lensRequests - lensReader.requests);
  const recipes = await resolveDubboServices(owned, openLensReader(reader, parts, dubboRequests));
  const { at, setting, gap = null } = await locateSessions(recipes, parts);
  const found = recipes
    .map((one): Found => ({ ...one, coordination: placed(one.coordination, at) }))
    .sort((a, b) => (a.coordination.path < b.coordination.path ? -1 : 1));
  return {
    found: found.map(({ coordination }) => coordination),
    findings: findingsOf({ found, empty: empty.filter((path) => !idle.has(path) && !covered.has(path)), nowMs }),
    places: [...places],
    unreadable: [...reader.unreadable],
    unreadableTotal: reader.unreadableTotal,
    setting,
    gap,
    coverage,
    requests: reader.requests,
    more,
    atMs: nowMs,
  };
}

/**
 * Looks up the sessions of all participants. A client that shuts down cleanly after its znode was read has no
 * connection either, so a session counts as disconnected only if its znode still exists after the connections were
 * listed.
 */
async function locateSessions(
  found: readonly Found[],
  { reader, findPlaces, signal }: ReportParts,
): Promise<SessionPlaces> {
  // Holders come first, because the budget for the second read may not cover every session.
  const participants = [
    ...found.flatMap(({ coordination }) => coordination.holders),
    ...found.flatMap(({ coordination }) => coordination.waiting),
  ];
  const znodes = new Map(
    participants.flatMap(({ session, node }) => (session === null ? [] : [[session, node] as const])),
  );
  const located = await findPlaces([...znodes.keys()], signal);
  const at = new Map(located.at);
  const recheck = reader.fork(reader.remaining === Infinity ? Infinity : RECHECK_REQUESTS_MAX);
  await mapPooled([...znodes], MAX_CONCURRENCY, signal, async ([session, path]) => {
    const place = at.get(session);
    if (place?.connected !== false) return;
    if ((await recheck.list(path))?.stat.ephemeralOwner !== session) at.set(session, { ...place, connected: null });
  });
  return { ...located, at };
}

function placed(coordination: Coordination, at: ReadonlyMap<bigint, SessionPlace>): Coordination {
  const place = (participant: Participant): Participant => {
    const found = participant.session === null ? undefined : at.get(participant.session);
    if (found === undefined) return participant;
    const { address, server, connected, expiresAtMs } = found;
    return { ...participant, address, server, connected, expiresAtMs };
  };
  return { ...coordination, holders: coordination.holders.map(place), waiting: coordination.waiting.map(place) };
}

/**
 * Reports an empty znode as a service without instances if it is a sibling of Curator services or lies at a usual
 * service path.
 */
function emptyServices(found: readonly Found[], empty: readonly string[]): Found[] {
  const bases = new Set(
    found.filter(({ recipe }) => recipe.madeBy === 'Curator').map(({ coordination }) => parentPath(coordination.path)),
  );
  return empty.flatMap((path): Found[] => {
    const madeBy = bases.has(parentPath(path)) ? 'Curator' : null;
    if (madeBy === null && !isServiceFolder(path)) return [];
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
        covers: [],
        recipe: { ...NOBODY, kind: 'service', madeBy },
        coordination: { ...none, path, kind: 'service', confidence: 'inferred', product: null, madeBy },
      },
    ];
  });
}
