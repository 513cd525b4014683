/**
 * Queries the status of one server without a session. It sends `srvr`, which servers allow by default, and `mntr` if
 * the server allows it.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { ServerStatus } from '../../contract/cluster.ts';
import type { Failure } from '../../contract/shapes.ts';
import { WireError, ZooError } from '../../../core/model/errors.ts';
import { counterOf, epochOf } from '../../../core/model/zxid.ts';
import { pickFigures } from '../../core/cluster/figures.ts';
import { makeFailure, toFailure } from '../failure.ts';
import type { AskServer } from '../ports.ts';
import { pause, unlessCancelled } from '../../../core/tasks/cancel.ts';
import { parseKeeperLag } from './parse-keeper.ts';
import { isRefused, numberOf, parseMntr, parseProposalSizes, parseSrvr, type SrvrReport } from './parse-srvr.ts';

/** The timeout for each four-letter command that is sent to a server. */
export const SERVER_TIMEOUT_MS = 3_000;
/**
 * The delay before retrying after an empty reply. A server that changes its role closes all connections and accepts new
 * ones shortly afterwards.
 */
const AGAIN_AFTER_MS = 100;

export interface RoundParts {
  readonly clock: Clock;
  readonly askServer: AskServer;
  /**
   * The commands that this server has refused, so that optional ones are not sent again. The query updates this set.
   */
  readonly refused: Set<string>;
  readonly current: boolean;
  /** Whether to fetch metrics with `mntr`. If false, only `srvr` is sent. */
  readonly figures: boolean;
  readonly signal: CancelSignal | undefined;
}

/**
 * Returns the current status of a server. Network errors are reported in the status.
 *
 * @throws CancelledError if the signal is aborted.
 */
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
      return { ...blank, roundTripMs, reach: 'silent', refused: [...refused], ...describeSilence(text) };
    const details =
      report.product === 'keeper'
        ? await askKeeperDetails(server, report, parts)
        : await askZooKeeperDetails(server, report, text ?? '', parts);
    return { ...blank, ...details, roundTripMs, refused: [...refused] };
  } catch (error) {
    unlessCancelled(error);
    return { ...blank, ...describeError(error), refused: [...refused] };
  }
}

async function askZooKeeperDetails(
  server: ServerAddress,
  report: SrvrReport,
  srvr: string,
  parts: RoundParts,
): Promise<Partial<ServerStatus>> {
  const mntr = new Map([
    ...parseProposalSizes(srvr),
    ...parseMntr(parts.figures ? await askFigures(server, parts) : ''),
  ]);
  const { zxid } = report;
  return {
    ...statusOf(report, mntr),
    product: /^Zookeeper version: \S+-zooscope-/m.test(srvr) ? 'zooscope' : 'zookeeper',
    epoch: zxid === null ? null : epochOf(zxid),
    counter: zxid === null ? null : counterOf(zxid),
    syncedFollowers: followersOf(mntr),
  };
}

/**
 * Queries the details of a ClickHouse Keeper server, whose zxid has no epoch. Its `synced_followers` is ignored,
 * because it counts a dead follower until that follower is `stale_log_gap` entries behind
 * (KeeperServer::getSyncedFollowerCount).
 */
async function askKeeperDetails(
  server: ServerAddress,
  report: SrvrReport,
  parts: RoundParts,
): Promise<Partial<ServerStatus>> {
  const query = async (command: 'mntr' | 'lgif'): Promise<string> => {
    if (!parts.figures || parts.refused.has(command)) return '';
    const text = await ask(server, command, parts).catch((error: unknown) => unlessCancelled(error));
    // Keeper closes the connection without a reply if a command is disabled or unknown.
    if (text === '') parts.refused.add(command);
    return text ?? '';
  };
  const mntr = parseMntr(await query('mntr'));
  return { ...statusOf(report, mntr), product: 'keeper', lag: parseKeeperLag(await query('lgif')) };
}

/**
 * Converts a query error to a status. A server counts as down only if it never accepted the connection, because hints
 * about ports and firewalls apply only in that case.
 */
function describeError(error: unknown): Partial<ServerStatus> {
  const failure = toFailure(error);
  if (!(error instanceof ZooError) || error.retrySafe) return { reach: 'down', failure };
  const silence = error instanceof WireError ? 'unparsed' : /: no answer/.test(error.message) ? 'timeout' : 'closed';
  return { reach: 'silent', silence, failure: { ...failure, hint: 'hint.checkServer' } };
}

/** Returns the reply to `mntr`, or an empty string if the command fails or has been refused. */
async function askFigures(server: ServerAddress, parts: RoundParts): Promise<string> {
  if (parts.refused.has('mntr')) return '';
  return (await ask(server, 'mntr', parts).catch((error: unknown) => unlessCancelled(error))) ?? '';
}

/**
 * Returns a leader's status with the number of followers that the leader reports as synced.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function withFollowers(
  status: ServerStatus,
  server: ServerAddress,
  parts: RoundParts,
): Promise<ServerStatus> {
  const syncedFollowers = followersOf(parseMntr(await askFigures(server, parts)));
  return { ...status, syncedFollowers, refused: [...parts.refused] };
}

/**
 * Returns the number of synced followers that vote. Releases before 3.5 have no non-voting followers and do not report
 * them.
 */
function followersOf(mntr: ReadonlyMap<string, string>): number | null {
  const synced = numberOf(mntr.get('synced_followers'));
  return synced === null ? null : synced - (numberOf(mntr.get('synced_non_voting_followers')) ?? 0);
}

/**
 * Sends a four-letter command even if it was refused before, because a refusal still shows that the server is running.
 *
 * @returns The reply, or null if the server refuses the command.
 */
async function ask(server: ServerAddress, word: string, parts: RoundParts): Promise<string | null> {
  const text = await parts.askServer(server, word, { timeoutMs: SERVER_TIMEOUT_MS, signal: parts.signal });
  if (isRefused(text)) parts.refused.add(word);
  else parts.refused.delete(word);
  return isRefused(text) ? null : text;
}

/** @param text The reply to `srvr` that could not be parsed, or null if the command is not allowed. */
function describeSilence(text: string | null): Partial<ServerStatus> {
  const silent = (message: string): Failure => makeFailure('answer', 'ServerSilent', message);
  if (text === null) return { failure: silent('the server does not allow the four-letter word srvr') };
  // ZooKeeper and Keeper reply to every command with this until there is a leader.
  if (/not currently serving requests/.test(text))
    return { failure: makeFailure('answer', 'NotServing', 'the server is not serving requests: it has no leader') };
  const reply = text.trim().slice(0, 200);
  return reply === ''
    ? { silence: 'closed', failure: silent('the server gave no answer') }
    : { silence: 'unparsed', failure: silent(`the server says: ${reply}`) };
}

function statusOf(report: SrvrReport, mntr: ReadonlyMap<string, string>): Partial<ServerStatus> {
  const { version, role, zxid, latencyMs, connections, outstanding, nodeCount, received, sent } = report;
  const metric = (key: string): number | null => numberOf(mntr.get(key));
  return {
    reach: 'up',
    version,
    role,
    zxid,
    latencyMs,
    connections,
    outstanding,
    nodeCount,
    received,
    sent,
    watchCount: metric('watch_count'),
    ephemerals: metric('ephemerals_count'),
    dataBytes: metric('approximate_data_size'),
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
