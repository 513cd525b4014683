/**
 * Queries the status of one server without a session. It sends `srvr`, which servers allow by default, and `mntr` if
 * the server allows it.
 */

import type { Clock } from '#core/base/clock.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { ServerStatus } from '../contract/cluster.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import type { MemberState } from '#core/model/ensemble-poll.ts';
import { ResponseTimeoutError, WireError, ZooError } from '#core/model/errors.ts';
import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import { createEmptyStatus } from '../core/empty-status.ts';
import { deriveMemberState } from '../core/member-state.ts';
import { pickHealthMetrics } from '../core/mntr-metrics.ts';
import { createFailure, toFailure } from '../../shared/service/failure.ts';
import { cancellableSleep, ignoreZooErrorUnlessCancelled } from '#core/tasks/cancel.ts';
import { parseClickHouseKeeperLag } from '../core/parse-keeper.ts';
import {
  isNotServingReply,
  parseReportNumber,
  parseMntr,
  parseProposalSizes,
  parseSrvr,
  type SrvrReport,
} from './parse-srvr.ts';
import { getRefusedCommands, sendUnlessRefused, type FourLetterDeps } from './refused-commands.ts';

/**
 * The delay before retrying after an empty reply. A server that changes its role closes all connections and accepts new
 * ones shortly afterwards.
 */
const RETRY_DELAY_MS = 100;

export interface StatusQueryDeps extends FourLetterDeps {
  readonly clock: Clock;
  readonly current: boolean;
  /** Whether to fetch metrics with `mntr`. If false, only `srvr` is sent. */
  readonly figures: boolean;
  /**
   * Whether to send `mntr` without waiting for the reply to `srvr`. That saves two round trips, but `srvr` may then
   * count the connection of `mntr`.
   */
  readonly overlapsCommands?: boolean;
  readonly signal: CancelSignal | undefined;
}

/**
 * Returns the current status of a server. Network errors are reported in the status.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function queryServerStatus(server: ServerAddress, deps: StatusQueryDeps): Promise<ServerStatus> {
  const { clock, signal } = deps;
  const emptyStatus = createEmptyStatus(formatServer(server), deps.current, clock.wallMs());
  const startedMs = clock.monotonicMs();
  try {
    const srvr = sendUnlessRefused(deps, server, 'srvr', signal);
    let earlyMntr =
      deps.figures && deps.overlapsCommands === true ? sendUnlessRefused(deps, server, 'mntr', signal) : null;
    earlyMntr?.catch(() => undefined);
    let text = await srvr;
    let roundTripMs = clock.monotonicMs() - startedMs;
    if (text === '') {
      earlyMntr = null;
      await cancellableSleep(clock, RETRY_DELAY_MS, signal);
      const retryStartedMs = clock.monotonicMs();
      text = await sendUnlessRefused(deps, server, 'srvr', signal);
      roundTripMs = clock.monotonicMs() - retryStartedMs;
    }
    const report = text === null ? null : parseSrvr(text);
    if (report === null)
      return {
        ...emptyStatus,
        roundTripMs,
        reach: 'silent',
        refused: listRefused(server, deps),
        ...describeUnusableReply(text),
      };
    const mntr = deps.figures
      ? await (earlyMntr ?? sendUnlessRefused(deps, server, 'mntr', signal)).catch(ignoreZooErrorUnlessCancelled)
      : null;
    const details =
      report.product === 'keeper'
        ? await queryKeeperDetails(server, report, mntr, deps)
        : toZooKeeperDetails(report, text ?? '', mntr ?? '');
    return { ...emptyStatus, ...details, roundTripMs, refused: listRefused(server, deps) };
  } catch (error) {
    ignoreZooErrorUnlessCancelled(error);
    return { ...emptyStatus, ...describeError(error), refused: listRefused(server, deps) };
  }
}

/** Returns the state of a server whose reply to `srvr` has arrived in another way, such as through a remote shell. */
export function deriveSrvrState(text: string): MemberState {
  const report = parseSrvr(text);
  const details = report === null ? describeUnusableReply(text) : toServerStatus(report, new Map());
  return deriveMemberState({ ...createEmptyStatus('', false, 0), reach: 'silent', ...details });
}

function toZooKeeperDetails(report: SrvrReport, srvr: string, mntrText: string): Partial<ServerStatus> {
  const mntr = new Map([...parseProposalSizes(srvr), ...parseMntr(mntrText)]);
  const { zxid } = report;
  return {
    ...toServerStatus(report, mntr),
    product: /^Zookeeper version: \S+-zooscope-/m.test(srvr) ? 'zooscope' : 'zookeeper',
    epoch: zxid === null ? null : getZxidEpoch(zxid),
    counter: zxid === null ? null : getZxidCounter(zxid),
    syncedFollowers: countSyncedVoters(mntr),
  };
}

/**
 * Queries the details of a ClickHouse Keeper server. Keeper's zxid has no epoch.
 *
 * The `synced_followers` metric is ignored, because Keeper counts a dead follower as synced until that follower is
 * `stale_log_gap` entries behind (KeeperServer::getSyncedFollowerCount).
 */
async function queryKeeperDetails(
  server: ServerAddress,
  report: SrvrReport,
  mntr: string | null | undefined,
  deps: StatusQueryDeps,
): Promise<Partial<ServerStatus>> {
  const lgif = deps.figures
    ? await sendUnlessRefused(deps, server, 'lgif', deps.signal).catch(ignoreZooErrorUnlessCancelled)
    : null;
  // ClickHouse Keeper closes the connection without a reply if a command is disabled or unknown.
  if (mntr === '') getRefusedCommands(deps, server).add('mntr');
  if (lgif === '') getRefusedCommands(deps, server).add('lgif');
  const status = toServerStatus(report, parseMntr(mntr ?? ''));
  return { ...status, product: 'keeper', lag: parseClickHouseKeeperLag(lgif ?? '') };
}

/**
 * Converts the error of a failed query to a server status. The server counts as `down` only if it did not accept the
 * TCP connection. Only in that case are hints about ports and firewalls useful.
 */
function describeError(error: unknown): Partial<ServerStatus> {
  const failure = toFailure(error);
  if (!(error instanceof ZooError) || error.retrySafe) return { reach: 'down', failure };
  const silence =
    error instanceof WireError ? 'unparsed' : error instanceof ResponseTimeoutError ? 'timeout' : 'closed';
  return { reach: 'silent', silence, failure: { ...failure, hint: 'hint.checkServer' } };
}

/** Returns the reply to `mntr`, or an empty string if the command fails or has been refused. */
async function queryMntr(server: ServerAddress, deps: StatusQueryDeps): Promise<string> {
  return (await sendUnlessRefused(deps, server, 'mntr', deps.signal).catch(ignoreZooErrorUnlessCancelled)) ?? '';
}

/**
 * Returns a leader's status with the number of followers that the leader reports as synced.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function addSyncedFollowerCount(
  status: ServerStatus,
  server: ServerAddress,
  deps: StatusQueryDeps,
): Promise<ServerStatus> {
  const syncedFollowers = countSyncedVoters(parseMntr(await queryMntr(server, deps)));
  return { ...status, syncedFollowers, refused: listRefused(server, deps) };
}

/**
 * Returns the number of synced followers that are voters. Releases before 3.5 have no non-voting followers, so a
 * missing `synced_non_voting_followers` counts as 0.
 */
function countSyncedVoters(mntr: ReadonlyMap<string, string>): number | null {
  const synced = parseReportNumber(mntr.get('synced_followers'));
  return synced === null ? null : synced - (parseReportNumber(mntr.get('synced_non_voting_followers')) ?? 0);
}

/** Returns the refused commands among those that a status consists of. */
const listRefused = (server: ServerAddress, deps: StatusQueryDeps): string[] =>
  ['srvr', 'mntr', 'lgif'].filter((command) => getRefusedCommands(deps, server).has(command));

/**
 * Describes a server whose reply to `srvr` is not a status report.
 *
 * @param text The reply, or null if the command is not allowed.
 */
function describeUnusableReply(text: string | null): Partial<ServerStatus> {
  const silent = (message: MessageText): Failure => createFailure('server', 'ServerSilent', message);
  if (text === null) return { failure: silent(serviceMessages.srvrNotAllowed()) };
  if (isNotServingReply(text)) return { failure: createFailure('server', 'NotServing', serviceMessages.notServing()) };
  const reply = text.trim().slice(0, 200);
  return reply === ''
    ? { silence: 'closed', failure: silent(serviceMessages.emptyResponse()) }
    : { silence: 'unparsed', failure: silent(serviceMessages.unexpectedResponse({ response: reply })) };
}

function toServerStatus(report: SrvrReport, mntr: ReadonlyMap<string, string>): Partial<ServerStatus> {
  const { version, role, zxid, latencyMs, connections, outstanding, nodeCount, received, sent } = report;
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
    ...toMetricFields(mntr),
  };
}

/** Returns a ZooKeeper server's status with metrics that were read separately. They have the names of `mntr`. */
export function addMetrics(status: ServerStatus, metrics: ReadonlyMap<string, string>): ServerStatus {
  return { ...status, ...toMetricFields(metrics), syncedFollowers: countSyncedVoters(metrics) };
}

function toMetricFields(mntr: ReadonlyMap<string, string>): Partial<ServerStatus> {
  const metric = (key: string): number | null => parseReportNumber(mntr.get(key));
  return {
    watchCount: metric('watch_count'),
    ephemerals: metric('ephemerals_count'),
    dataBytes: metric('approximate_data_size'),
    ...(mntr.size > 0 && { figures: pickHealthMetrics(metric) }),
  };
}
