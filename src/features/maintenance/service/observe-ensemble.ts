/**
 * Observes every member of an ensemble. It needs only `srvr` and a session on each server, and changes no znode.
 *
 * The order matters. Creating the sessions advances the leader's zxid, so a follower that has reached the zxid which is
 * read afterwards has heard from this leader during the observation, even if the ensemble is idle.
 */

import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { isOffline, isServingInEnsemble } from '#app/ensemble/core/match-members.ts';
import { EnsembleModel } from '#app/ensemble/service/ensemble-model.ts';
import { addLagAndRecentLatency } from '#app/ensemble/service/compare-polls.ts';
import { readConfigZnode, toMemberConfig } from '#app/ensemble/service/identify-server.ts';
import { SERVER_QUERY_TIMEOUT_MS } from '#app/ensemble/service/refused-commands.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { cancellableSleep, withTimeout } from '#core/tasks/cancel.ts';
import { mapServers } from '#core/tasks/pool.ts';
import { isForeignServer, listObservedMembers } from '../core/observed-members.ts';
import type { EnsembleObservation, ObservedServer, ServerSyncState } from '../core/observation.ts';
import { toQueryDeps, type EnsembleProbe } from './ensemble-probe.ts';
import { ServerInspector, type RequestOutcome } from './server-inspector.ts';

const CATCH_UP_TIMEOUT_MS = 2_000;
const CATCH_UP_POLL_MS = 200;
/** This is less than one poll, so all statuses are read again after any wait for a server. */
const MAX_STATUS_AGE_MS = 100;
/** A round-robin balancer does not pick the same server twice in a row. */
const EXTRA_CONFIG_ATTEMPTS = 2;

/**
 * Observes the ensemble once. Failures of servers and of the network are part of the result.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function observeEnsemble(probe: EnsembleProbe, signal?: CancelSignal): Promise<EnsembleObservation> {
  const opened: ServerInspector[] = [];
  const model =
    probe.model ??
    new EnsembleModel({ usesTls: probe.usesTls, openAnonymousSession: (server) => probe.openSession(server, true) });
  const sessionConfig = readSessionConfig(probe, signal);
  try {
    const { servers, balancers, balancerReplies, attempts } = await model.locate({
      ...toQueryDeps(probe),
      joiner: probe.joiner,
      retry: true,
      signal,
      sessionConfig,
      async query(address) {
        const server = await ServerInspector.start(probe, address, signal);
        opened.push(server);
        return server;
      },
      inspect: (server, isGuess) => server.identify(isGuess),
      selectConfig: (replies) =>
        selectConfig(replies, probe) ?? findConfigBehindBalancer(probe, replies, sessionConfig, signal),
    });
    const relevant = servers.map(({ reply, knownId = null, isGuess }) => Object.assign(reply, { knownId, isGuess }));
    const config =
      selectConfig(relevant, probe) ??
      selectConfig(opened, probe) ??
      (balancers.length > 0 ? toMemberConfig(await sessionConfig) : null);
    return { ...(await compareWithLeader(probe, relevant, config, signal)), balancers, balancerReplies, attempts };
  } finally {
    await Promise.all(opened.map((server) => server.close()));
  }
}

function selectConfig(servers: readonly ServerInspector[], { fallbackConfig }: EnsembleProbe): string | null {
  const sources = servers.filter(({ config }) => config !== null);
  const reported = (sources.find(({ status }) => status.role === 'leader') ?? sources[0])?.config;
  return reported ?? (servers.some(({ status }) => status.role === 'standalone') ? null : (fallbackConfig ?? null));
}

/** Looks for the member list again, because the only address may be a balancer that has picked a server that hangs. */
async function findConfigBehindBalancer(
  probe: EnsembleProbe,
  [only, ...others]: readonly ServerInspector[],
  sessionConfig: Promise<string>,
  signal: CancelSignal | undefined,
): Promise<string | null> {
  if (only === undefined || others.length > 0) return null;
  let config = toMemberConfig(await sessionConfig);
  for (let attempt = 0; config === null && only.hangs && attempt < EXTRA_CONFIG_ATTEMPTS; attempt++)
    config = await readConfigZnode(probe.clock, await probe.openSession(only.address, false), signal);
  return config;
}

export const readSessionConfig = (
  { clock, config }: Pick<EnsembleProbe, 'clock' | 'config'>,
  signal: CancelSignal | undefined,
): Promise<string> => withTimeout(clock, SERVER_QUERY_TIMEOUT_MS, signal, async () => (await config?.()) ?? '', '');

async function compareWithLeader(
  probe: EnsembleProbe,
  servers: readonly ServerInspector[],
  config: string | null,
  signal: CancelSignal | undefined,
): Promise<EnsembleObservation> {
  const serving = servers.filter(({ status }) => isServingInEnsemble(status));
  const leader = serving.find(({ status }) => status.role === 'leader');
  const atStart = leader?.status;
  const [syncs] = await Promise.all([
    mapServers(leader === undefined ? [] : serving, signal, (server) => server.sync()),
    leader?.refreshStatus(),
  ]);
  const reference = leader?.status;

  // A follower with an older epoch could also belong to a deposed leader that did not respond. That cannot lead to a
  // wrong verdict while only one server is silent.
  const acceptsOldEpoch = servers.length - serving.length <= 1;
  const refreshAll = async (): Promise<boolean | undefined> => {
    const refresh = mapServers(serving, signal, (server) => server.refreshStatus());
    return (await Promise.all([leader?.hasConfigChanged(), refresh]))[0];
  };
  let hasConfigChanged = await refreshAll();
  const refreshedAtMs = probe.clock.monotonicMs();

  const caughtUp = await mapServers(serving, signal, async (server, index) =>
    reference?.role === 'leader' &&
    (await hasCaughtUp(probe, server, syncs[index] ?? 'noReply', reference, acceptsOldEpoch, signal))
      ? { server, config: server.config, status: server.status }
      : null,
  );
  // Waiting for a slow server takes seconds, in which another one can fail.
  if (probe.clock.monotonicMs() - refreshedAtMs >= MAX_STATUS_AGE_MS) hasConfigChanged = await refreshAll();
  const synced = caughtUp.flatMap((each) =>
    each === null || leader === undefined || isForeignServer(each, leader) ? [] : each.server,
  );

  const statuses = addLagAndRecentLatency(
    servers.map(({ status }) => status),
    reference === undefined ? [] : [reference],
  );
  const compared = servers.map((server, index) => ({
    address: server.address,
    status: { ...(statuses[index] ?? server.status), ...(server.isGuess && { isGuess: true }) },
    state: classifyServer(server.status, synced.includes(server)),
    id: server.id,
    knownId: server.knownId,
    config: server.config,
    mayHaveOldConfig: server.mayHaveOldConfig,
    sessionId: server.sessionId,
  }));
  const observed = leader === undefined ? allowForHiddenLeader(compared, config) : compared;
  const keptLeader = leader?.status.role === 'leader' && leader.status.epoch === atStart?.epoch;

  return {
    atMs: probe.clock.wallMs(),
    servers: observed,
    config,
    members: config === null ? null : listObservedMembers(config, observed),
    leaders: observed
      .filter(({ status }) => status.role === 'leader')
      .filter((server, index, all) => all.findIndex((each) => isSameLeader(each, server)) === index),
    leaderZxid: reference?.zxid ?? null,
    isStable:
      leader === undefined
        ? observed.every(({ status }) => status.role !== 'leader')
        : keptLeader && hasConfigChanged !== true,
  };
}

/** If the leader may be among the voters that were not found, the other servers are not known to be behind it. */
function allowForHiddenLeader(servers: readonly ObservedServer[], config: string | null): readonly ObservedServer[] {
  const members = config === null ? null : listObservedMembers(config, servers);
  if (members?.every(({ votes, state }) => !votes || state !== 'unknown')) return servers;
  return servers.map((server) => (server.state === 'behind' ? { ...server, state: 'unknown' } : server));
}

type ServerIdentity = Pick<ServerInspector, 'id' | 'config' | 'status'>;

/** Whether two addresses lead to the same server, as a host name and its IP address do. */
const isSameLeader = (a: ServerIdentity, b: ServerIdentity): boolean =>
  a === b || (a.id !== null && a.id === b.id && a.config === b.config && a.status.epoch === b.status.epoch);

/** Starts from the server's current status, which must have been read after the leader's. */
async function hasCaughtUp(
  { clock }: EnsembleProbe,
  server: ServerInspector,
  sync: RequestOutcome,
  leader: ServerStatus,
  acceptsOldEpoch: boolean,
  signal: CancelSignal | undefined,
): Promise<boolean> {
  if (sync === 'noReply' || leader.zxid === null) return false;
  const deadlineMs = clock.monotonicMs() + CATCH_UP_TIMEOUT_MS;
  for (;;) {
    const { zxid, epoch } = server.status;
    if (zxid === null || (epoch ?? 0) > (leader.epoch ?? 0)) return false;
    if (zxid >= leader.zxid && !(await server.isLogStalled())) return true;
    // With local sessions, an epoch can have no transaction yet. Followers then still report the previous epoch.
    if (sync === 'ok' && leader.counter === 0 && acceptsOldEpoch) return true;
    if (clock.monotonicMs() >= deadlineMs) return false;
    await cancellableSleep(clock, CATCH_UP_POLL_MS, signal);
    await server.refreshStatus();
  }
}

function classifyServer(status: ServerStatus, hasReachedLeader: boolean): ServerSyncState {
  if (isServingInEnsemble(status)) return hasReachedLeader ? 'synced' : 'behind';
  return isOffline(status) ? 'offline' : 'unknown';
}
