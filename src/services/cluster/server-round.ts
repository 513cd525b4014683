/** Asks one server for its state, without a session: `srvr`, which servers allow by default, and `mntr` where they do. */

import type { Clock } from '../../base/clock.ts';
import type { CancelSignal } from '../../base/signal.ts';
import { formatServer } from '../../client/connect-string.ts';
import type { ServerAddress } from '../../client/transport.ts';
import type { ServerStatus } from '../../contract/cluster.ts';
import type { Failure } from '../../contract/shapes.ts';
import { ZooError } from '../../model/errors.ts';
import { counterOf, epochOf } from '../../model/zxid.ts';
import { pickFigures } from '../../monitoring/sampler.ts';
import { makeFailure, toFailure } from '../failure.ts';
import type { AskServer } from '../ports.ts';
import { pause, unlessCancelled } from '../../tasks/cancel.ts';
import { isRefused, numberOf, parseMntr, parseProposalSizes, parseSrvr, type SrvrReport } from './parse-srvr.ts';

/** One server's time for all of its answers. */
export const SERVER_TIMEOUT_MS = 3_000;
/** A server that changes its role closes all connections, and takes new ones a moment later. */
const AGAIN_AFTER_MS = 100;

export interface RoundParts {
  readonly clock: Clock;
  readonly askServer: AskServer;
  /** Words that this server refused before; it is not asked for them again. Added to here. */
  readonly refused: Set<string>;
  readonly current: boolean;
  /** False: its role is enough. */
  readonly figures: boolean;
  readonly signal: CancelSignal | undefined;
}

/** The server's state now. @throws CancelledError */
export async function askStatus(server: ServerAddress, parts: RoundParts): Promise<ServerStatus> {
  const { clock, refused } = parts;
  const blank = blankStatus(formatServer(server), parts.current, clock.wallMs());
  const startedMs = clock.monotonicMs();
  try {
    let text = await ask(server, 'srvr', parts);
    let roundTripMs = clock.monotonicMs() - startedMs;
    if (text === '') {
      await pause(clock, AGAIN_AFTER_MS, parts.signal);
      const againMs = clock.monotonicMs();
      text = await ask(server, 'srvr', parts);
      roundTripMs = clock.monotonicMs() - againMs;
    }
    const report = text === null ? null : parseSrvr(text);
    if (report === null)
      return { ...blank, roundTripMs, reach: 'silent', refused: [...refused], failure: silentFailure(text) };
    const more = parts.figures ? await askFigures(server, parts) : '';
    return {
      ...blank,
      ...statusOf(report, new Map([...parseProposalSizes(text ?? ''), ...parseMntr(more)])),
      roundTripMs,
      refused: [...refused],
    };
  } catch (error) {
    unlessCancelled(error);
    // Only what never connected is down; a server that took the connection and fell silent is something else.
    const reach = error instanceof ZooError && !error.retrySafe ? 'silent' : 'down';
    return { ...blank, reach, failure: failureOfAsking(error), refused: [...refused] };
  }
}

/** Asking has no effect on the server, so there is nothing to look for there before asking again. */
function failureOfAsking(error: unknown): Failure {
  const failure = toFailure(error);
  return failure.hint === 'hint.lookThenRetry' ? { ...failure, hint: 'hint.checkPort' } : failure;
}

/** What `mntr` says; empty where it is not allowed, now or before. */
async function askFigures(server: ServerAddress, parts: RoundParts): Promise<string> {
  if (parts.refused.has('mntr')) return '';
  return (await ask(server, 'mntr', parts).catch((error: unknown) => unlessCancelled(error))) ?? '';
}

/**
 * The status of a leader with the number of followers that it counts as in sync.
 *
 * @throws CancelledError
 */
export async function withFollowers(
  status: ServerStatus,
  server: ServerAddress,
  parts: RoundParts,
): Promise<ServerStatus> {
  const syncedFollowers = followersOf(parseMntr(await askFigures(server, parts)));
  return { ...status, syncedFollowers, refused: [...parts.refused] };
}

/** Those that vote; releases before 3.5 do not tell the others apart, and have none. */
function followersOf(mntr: ReadonlyMap<string, string>): number | null {
  const synced = numberOf(mntr.get('synced_followers'));
  return synced === null ? null : synced - (numberOf(mntr.get('synced_non_voting_followers')) ?? 0);
}

/**
 * Asks even for a word that was refused: whether anybody is there to refuse it is an answer too.
 *
 * @returns null when the server refuses the word
 */
async function ask(server: ServerAddress, word: string, parts: RoundParts): Promise<string | null> {
  const text = await parts.askServer(server, word, { timeoutMs: SERVER_TIMEOUT_MS, signal: parts.signal });
  if (isRefused(text)) parts.refused.add(word);
  else parts.refused.delete(word);
  return isRefused(text) ? null : text;
}

function silentFailure(text: string | null): ServerStatus['failure'] {
  if (text === null)
    return makeFailure('answer', 'ServerSilent', 'the server does not allow the four-letter word srvr');
  // NIOServerCnxn: what every word is answered with until there is a leader.
  if (/not currently serving requests/.test(text))
    return makeFailure('answer', 'NotServing', 'the server is not serving requests: it has no leader');
  const said = text.trim().slice(0, 200);
  return makeFailure('answer', 'ServerSilent', said === '' ? 'the server gave no answer' : `the server says: ${said}`);
}

function statusOf(report: SrvrReport, mntr: ReadonlyMap<string, string>): Partial<ServerStatus> {
  const { version, role, zxid, latencyMs, connections, outstanding, nodeCount, received, sent } = report;
  const metric = (key: string): number | null => numberOf(mntr.get(key));
  return {
    reach: 'up',
    version,
    role,
    zxid,
    epoch: zxid === null ? null : epochOf(zxid),
    counter: zxid === null ? null : counterOf(zxid),
    latencyMs,
    connections,
    outstanding,
    nodeCount,
    received,
    sent,
    watchCount: metric('watch_count'),
    ephemerals: metric('ephemerals_count'),
    dataBytes: metric('approximate_data_size'),
    syncedFollowers: followersOf(mntr),
    ...(mntr.size > 0 && { figures: pickFigures(metric) }),
  };
}

function blankStatus(server: string, current: boolean, atMs: number): ServerStatus {
  return {
    server,
    current,
    atMs,
    reach: 'unknown',
    role: null,
    observes: false,
    version: null,
    zxid: null,
    epoch: null,
    counter: null,
    lag: null,
    latencyMs: null,
    roundTripMs: null,
    connections: null,
    outstanding: null,
    nodeCount: null,
    received: null,
    sent: null,
    watchCount: null,
    ephemerals: null,
    dataBytes: null,
    syncedFollowers: null,
    refused: [],
    failure: null,
  };
}
