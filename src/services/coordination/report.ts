/** What was found, made whole: where its sessions are, and what is odd about it. */

import type { CancelSignal } from '../../base/signal.ts';
import type { Coordination, CoordinationReport, Participant } from '../../contract/coordination.ts';
import { parentPath } from '../../model/zpath.ts';
import { NOBODY } from '../../recipes/node.ts';
import type { SessionPlace, SessionPlaces } from '../sessions/find-sessions.ts';
import type { Findable } from './find.ts';
import { findingsOf } from './findings.ts';
import type { Found } from './look.ts';
import type { NodeReader } from './nodes.ts';
import { isServiceFolder } from './places.ts';

/** Tells of sessions where their clients are; of a file nobody can. */
export type FindPlaces = (sessions: readonly bigint[], signal: CancelSignal) => Promise<SessionPlaces>;

export interface ReportParts {
  readonly reader: NodeReader;
  readonly places: readonly string[];
  readonly findPlaces: FindPlaces;
  /** Wall clock, ms. */
  readonly nowMs: number;
  readonly signal: CancelSignal;
}

export async function reportOf(
  { found: all, empty, more }: Findable,
  { reader, places, findPlaces, nowMs, signal }: ReportParts,
): Promise<CoordinationReport> {
  const covered = new Set(all.flatMap(({ covers }) => covers));
  const own = all.filter(({ coordination }) => !covered.has(coordination.path));
  const services = emptyServices(own, empty);
  const idle = new Set(services.map(({ coordination }) => coordination.path));
  const sessions = new Set(
    own.flatMap(({ coordination: { holders, waiting } }) =>
      [...holders, ...waiting].flatMap(({ session }) => session ?? []),
    ),
  );
  const { at, setting } = await findPlaces([...sessions], signal);
  const found = [...own, ...services].map((one): Found => ({ ...one, coordination: placed(one.coordination, at) }));
  return {
    found: found.map(({ coordination }) => coordination).sort((a, b) => (a.path < b.path ? -1 : 1)),
    findings: findingsOf({ found, empty: empty.filter((path) => !idle.has(path) && !covered.has(path)), nowMs }),
    places: [...places],
    unreadable: [...reader.unreadable],
    unreadableTotal: reader.unreadableTotal,
    setting,
    requests: reader.requests,
    more,
    atMs: nowMs,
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

/** An empty folder beside Curator's services, or where services usually are, is a service that nobody offers. */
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
        coordination: { ...none, path, kind: 'service', madeBy },
      },
    ];
  });
}
