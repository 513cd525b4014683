/** The three ways to ask who holds what, for the app and the command line alike. */

import type { CancelSignal } from '../../base/signal.ts';
import { onCancel } from '../../base/signal.ts';
import type { CoordinationReport } from '../../contract/coordination.ts';
import { Control } from '../../transfer/control.ts';
import type { Endpoint } from '../../transfer/endpoint.ts';
import { findBelow } from './find.ts';
import { lookAt, type LookWish } from './look.ts';
import { NodeReader, nodesOfEndpoint, type Nodes } from './nodes.ts';
import { foldersOf, usualPlaces } from './places.ts';
import { reportOf, type FindPlaces } from './report.ts';
import { searchBelow } from './search.ts';

/** Of a look that nobody was asked about. */
export const FIND_REQUESTS_MAX = 1_000;
const DEPTH_MAX = 4;
/** Of one that is looked at alone. */
const QUEUE_MAX = 1_000;
const HOLDERS_LISTED = 50;
const WAITING_LISTED = 20;

export interface About {
  readonly findPlaces: FindPlaces;
  /** Wall clock, ms. */
  readonly nowMs: number;
  readonly signal: CancelSignal;
}

const wishAt = (nowMs: number): LookWish => ({
  holdersMax: HOLDERS_LISTED,
  waitingMax: WAITING_LISTED,
  watch: false,
  nowMs,
});

/** Where to look beside the well-known paths. */
export interface Hints {
  /** Where a search has found some. */
  readonly also?: readonly string[];
  /** Ephemeral nodes that the servers have named: their folders are looked at, and not gone into. */
  readonly ephemerals?: readonly string[];
}

/** What is kept at well-known paths, or below a path, with a bounded number of requests. */
export async function findKnown(
  nodes: Nodes,
  path: string | null,
  about: About,
  { also = [], ephemerals = [] }: Hints = {},
): Promise<CoordinationReport> {
  const reader = new NodeReader(nodes, FIND_REQUESTS_MAX);
  const places = path === null ? [...new Set([...(await usualPlaces(reader)), ...also])] : [path];
  const known = await findBelow(reader, places, wishAt(about.nowMs), DEPTH_MAX, about.signal);
  const { found } = await findBelow(reader, foldersOf(ephemerals, places), wishAt(about.nowMs), 0, about.signal);
  const whole = { ...known, found: [...known.found, ...found], more: known.more || reader.isSpent };
  return reportOf(whole, {
    ...about,
    reader,
    places: [...places, ...found.map(({ coordination }) => coordination.path)],
  });
}

/** The one at a path with all who wait; null where none is. @param watch to be told when its nodes come and go */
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
  return reportOf({ found: [looked.found], empty: [], more: false }, { ...about, reader, places: [path] });
}

/** All below a path of what stands still in memory. */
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

/** All below a path, node by node. @throws as an export; CancelledError */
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
