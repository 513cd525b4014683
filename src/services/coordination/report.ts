/** What was found, made whole: where its sessions are, and what is odd about it. */

import type { CancelSignal } from '../../base/signal.ts';
import type { Coordination, CoordinationReport, Participant } from '../../contract/coordination.ts';
import { parentPath } from '../../model/zpath.ts';
import type { SessionPlace } from '../sessions/find-sessions.ts';
import type { Findable } from './find.ts';
import { findingsOf } from './findings.ts';
import type { Found } from './look.ts';
import type { NodeReader } from './nodes.ts';

/** Tells of sessions where their clients are; of a file nobody can. */
export type FindPlaces = (sessions: readonly bigint[], signal: CancelSignal) => Promise<ReadonlyMap<bigint, SessionPlace>>;

export interface ReportParts {
  readonly reader: NodeReader;
  readonly places: readonly string[];
  readonly findPlaces: FindPlaces;
  /** Wall clock, ms. */
  readonly nowMs: number;
  readonly signal: CancelSignal;
}

export async function reportOf({ found: all, empty, more }: Findable, { reader, places, findPlaces, nowMs, signal }: ReportParts): Promise<CoordinationReport> {
  const covered = new Set(all.flatMap(({ covers }) => covers));
  const own = all.filter(({ coordination }) => !covered.has(coordination.path));
  const services = emptyServices(own, empty);
  const idle = new Set(services.map(({ coordination }) => coordination.path));
  const sessions = new Set(own.flatMap(({ coordination: { holders, waiting } }) => [...holders, ...waiting].flatMap(({ session }) => session ?? [])));
  const at = await findPlaces([...sessions], signal);
  const found = [...own, ...services].map((one): Found => ({ ...one, coordination: placed(one.coordination, at) }));
  return {
    found: found.map(({ coordination }) => coordination).sort((a, b) => (a.path < b.path ? -1 : 1)),
    findings: findingsOf({ found, empty: empty.filter((path) => !idle.has(path) && !covered.has(path)), nowMs }),
    places: [...places], unreadable: [...reader.unreadable], unreadableTotal: reader.unreadableTotal,
    requests: reader.requests, more, atMs: nowMs,
  };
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

/** An empty folder beside services is a service that nobody offers. */
function emptyServices(found: readonly Found[], empty: readonly string[]): Found[] {
  const bases = new Map(found.filter(({ coordination }) => coordination.kind === 'service').map((one) => [parentPath(one.coordination.path), one]));
  return empty.flatMap((path) => {
    const beside = bases.get(parentPath(path));
    if (beside === undefined) return [];
    const none = { holders: [], holdersTotal: 0, waiting: [], waitingTotal: 0 };
    return [{ ...beside, covers: [], recipe: { ...beside.recipe, holders: [], waiting: [] }, coordination: { ...beside.coordination, ...none, path } }];
  });
}
