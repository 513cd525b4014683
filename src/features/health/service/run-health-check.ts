/**
 * Collects the data for a health check of an ensemble. Nothing is written. Only the top level of the tree is read, plus
 * a bounded sample for the forecasts, and the znodes that quotas and path-based alert rules refer to.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { HealthCheckReport } from '../contract.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { reportDenied, reportLimit, toIncompleteReason, type IncompleteReasons } from '#core/model/completeness.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import { splitAddress } from '#core/model/server-address.ts';
import { evaluateHealthChecks } from '../core/checkup/health-check.ts';
import { FORECAST_CHECK_NAMES } from '../core/checkup/forecast-checks.ts';
import { createForecast } from '../core/forecasts/forecasts.ts';
import { buildZxidSeries } from '../core/forecasts/growth-series.ts';
import type { HealthCheckInput, HealthCheckServerDetails } from '../core/checkup/check-input.ts';
import { deriveEnsembleStatus } from '#app/ensemble/core/ensemble-status.ts';
import { toEnsemblePollResult } from '#app/ensemble/core/poll-result.ts';
import { HEALTH_METRIC_NAMES, getMetricValueFromSample, type HealthSample } from '../core/metrics.ts';
import type { PathRuleResult } from '../core/rules/violations.ts';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import {
  computeMetricsSinceServerStart,
  HealthSampler,
  listBalancerReadings,
  type HealthSamplerInput,
} from '../core/sampler.ts';
import { cancellableSleep, ignoreZooErrorUnlessCancelled, withTimeout } from '#core/tasks/cancel.ts';
import { parseMemberList } from '#app/ensemble/core/parse-config.ts';
import { listQuotas, MAX_LISTED_QUOTA_NODES } from '../../quotas/service/quota-handlers.ts';
import { getRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import { BackupArchiveReader } from './backup-reader.ts';
import { PROBE_NODE_PREFIX } from './delivery-probe.ts';
import { scanForGrowth, type GrowthScanDeps, type GrowthScanResult } from './growth-scan.ts';
import type { StoredHealthTimeline } from './stored-timeline.ts';
import type { HealthCheckName } from '../core/messages/health-checks.ts';
import { checkPathAlertRule } from './path-rules.ts';
import { queryServingServers, type ServerDetailsReader } from './server-details.ts';
import { isClientConnected, type HealthMonitorTarget } from './monitor-target.ts';

export const MAX_CHECKED_ACLS = 100;
const POLL_GAP_MS = 1_000;
const READ_TIMEOUT_MS = 15_000;

type GrowthStore = Pick<StoredHealthTimeline, 'growth' | 'addGrowthRecord'>;

export interface HealthCheckDeps {
  readonly target: HealthMonitorTarget;
  readonly rules: AlertRulesConfig;
  /** Polls every server for its status and metrics. */
  readonly round: () => Promise<ClusterStatus>;
  /** Returns the number of requests sent so far. */
  readonly requests: () => number;
  /** The checks whose results the caller discards. */
  readonly skip?: readonly string[];
  /** The stored measurements that the forecasts use. The new measurements are added to them. */
  readonly history?: GrowthStore;
}

/**
 * Polls the ensemble twice, reads the other inputs of the health checks and returns the report.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function runHealthCheck(
  { target, rules, round: pollServers, requests, skip = [], history }: HealthCheckDeps,
  signal: CancelSignal,
): Promise<HealthCheckReport> {
  const { serverQueries, client, juteMaxBuffer } = target;
  const requestsBefore = requests();
  const read = async (): Promise<HealthSamplerInput> => {
    const status = await pollServers();
    return {
      status,
      ...deriveEnsembleStatus(toEnsemblePollResult(status, undefined)),
      juteMaxBuffer,
      beside: new Map(),
    };
  };
  const reader = new CheckInputReader(target, signal);

  const sampler = new HealthSampler();
  const first = await read();
  sampler.takeSample(first);
  await cancellableSleep(serverQueries.clock, POLL_GAP_MS, signal);
  const { status, health, states } = await read();
  const isKeeper = status.isKeeper === true;
  // These reads follow the polls, so that the polls do not measure their load.
  const needsScan = !isKeeper && FORECAST_CHECK_NAMES.some((check) => !skip.includes(check));
  const [{ resourceUsage, details }, paths, scan, acls, quotas, config] = await Promise.all([
    queryServers(target, status, signal),
    checkPathRules(target, rules, reader),
    needsScan ? reader.read(['sequences', 'growth'], (own) => scanForGrowth(toScanDeps(target, history), own)) : null,
    reader.read(['acl'], (own) => readTopAcls(client, isKeeper, own)),
    isKeeper || client.chroot.length > 1 ? null : reader.read(['quotas'], (own) => readQuotas(client, own)),
    reader.read(['voters', 'hosts', 'listed'], () => serverQueries.config()),
  ]);
  const { sample: recent } = sampler.takeSample({ status, health, states, juteMaxBuffer, beside: resourceUsage });
  const values = fillMissingValues(recent, status, juteMaxBuffer);
  const backup = skip.includes('backup') ? null : await readBackup(target, first.status, scan, signal);
  if (backup?.comparisonFailure) reader.incomplete.backup = [backup.comparisonFailure];
  const points = evaluateHealthChecks(rules, {
    status,
    health,
    states,
    previous: first.status.servers,
    paths,
    sample: { ...recent, values },
    balancerReadings: [first.status, status].flatMap((each) => listBalancerReadings(each, juteMaxBuffer, 'sinceStart')),
    recent: [],
    probes: new Map(),
    busiest: null,
    details: [...details.values()],
    members: parseMemberList(config ?? ''),
    acls: acls?.byPath ?? null,
    quotas: quotas?.quotas ?? null,
    forecasts: forecastGrowth(first.status, status, scan, history),
    isScanned: scan !== null,
    incomplete: reader.incomplete,
    backup,
    session: getSessionState(client, reader.lacksLogin),
  });
  return { atMs: status.atMs, requests: requests() - requestsBefore, points };
}

/** Each server gets one command at a time, because these connections count towards its `maxClientCnxns`. */
async function queryServers(target: HealthMonitorTarget, status: ClusterStatus, signal: CancelSignal) {
  const { serverQueries } = target;
  const resourceUsage = await queryServingServers(serverQueries, status, signal, (query, own) =>
    query.fetchResourceUsage(own),
  );
  const details = await queryServingServers(serverQueries, status, signal, (query, own) =>
    fetchServerDetails(target, query, own),
  );
  return { resourceUsage, details };
}

/** The rules run one after another, because each can scan a subtree and has its own time limit. */
async function checkPathRules(target: HealthMonitorTarget, rules: AlertRulesConfig, reader: CheckInputReader) {
  const paths = new Map<string, PathRuleResult>();
  for (const rule of rules.paths) {
    const result = await reader.read(['path'], (own) => checkPathAlertRule(target, rule, rules.probe, own));
    if (result !== null) paths.set(rule.text, result);
  }
  return paths;
}

/** Reads znodes for the checks within a time limit, and records why a result is incomplete. */
class CheckInputReader {
  readonly incomplete: Partial<Record<HealthCheckName, IncompleteReasons>> = {};
  lacksLogin: boolean;
  readonly #target: HealthMonitorTarget;
  readonly #signal: CancelSignal;

  constructor(target: HealthMonitorTarget, signal: CancelSignal) {
    this.#target = target;
    this.#signal = signal;
    this.lacksLogin = target.lacksLogin ?? false;
  }

  /** Returns null if there is no session, or if the read fails or takes too long. */
  async read<T>(checks: readonly HealthCheckName[], work: (own: CancelSignal) => Promise<T>): Promise<T | null> {
    const { client, serverQueries } = this.#target;
    if (!isClientConnected(client)) return null;
    const record = (reasons: IncompleteReasons): void => {
      for (const check of checks) if (reasons.length > 0) this.incomplete[check] ??= reasons;
    };
    try {
      const result = await withTimeout(serverQueries.clock, READ_TIMEOUT_MS, this.#signal, work, undefined);
      if (result === undefined) record([{ kind: 'timeout', ms: READ_TIMEOUT_MS }]);
      else record((result as { readonly incomplete?: IncompleteReasons } | null)?.incomplete ?? []);
      return result ?? null;
    } catch (error) {
      ignoreZooErrorUnlessCancelled(error);
      if (isKeeperError(error, 'SessionClosedRequireSaslAuth')) this.lacksLogin = true;
      else record([toIncompleteReason(error)]);
      return null;
    }
  }
}

const toScanDeps = (
  { client, serverQueries, juteMaxBuffer }: HealthMonitorTarget,
  history?: GrowthStore,
): GrowthScanDeps => ({
  client,
  clock: serverQueries.clock,
  juteMaxBuffer,
  knownPaths: history?.growth.latest?.measurements.flatMap(({ path }) => path || []) ?? [],
});

async function readBackup(
  { backup, client, serverQueries: { clock } }: HealthMonitorTarget,
  status: ClusterStatus,
  scan: GrowthScanResult | null,
  signal: CancelSignal,
): Promise<HealthCheckInput['backup']> {
  const reader = new BackupArchiveReader();
  reader.observe(status);
  const reading = await reader.identify(await reader.readWhenCaughtUp(backup, clock, signal), client, clock, signal);
  // The last single run ended before this check began, so only the times in stats can show what that run has missed.
  return reading?.documents?.status?.follow === false ? { ...reading, committed: scan?.transactions ?? [] } : reading;
}

function forecastGrowth(
  earlier: ClusterStatus,
  status: ClusterStatus,
  scan: GrowthScanResult | null,
  history: GrowthStore | undefined,
): HealthCheckInput['forecasts'] {
  const zxid = buildZxidSeries(earlier, status, scan?.transactions ?? []);
  const series = [...(zxid === null ? [] : [zxid]), ...(scan?.series ?? [])];
  const forecasts = series.map((each) => createForecast(history?.growth.extend(each) ?? each));
  if (scan !== null)
    history?.addGrowthRecord({ atMs: status.atMs, measurements: series.map(({ current }) => current) });
  return forecasts;
}

function fillMissingValues(
  recent: HealthSample,
  status: ClusterStatus,
  juteMaxBuffer: HealthMonitorTarget['juteMaxBuffer'],
): number[] {
  // The recent values cover only one second, and a server that was idle in that second has none. In that case, use the
  // server's values since its startup.
  return status.servers.flatMap((each) =>
    HEALTH_METRIC_NAMES.map((metric) => {
      const value = metric === 'packet' ? NaN : getMetricValueFromSample(recent, each.server, metric);
      return Number.isNaN(value) ? (computeMetricsSinceServerStart(each, juteMaxBuffer)[metric] ?? NaN) : value;
    }),
  );
}

function getSessionState(client: ZooKeeper, lacksLogin: boolean): HealthCheckInput['session'] {
  if (lacksLogin) return 'loginMissing';
  if (client.state === 'authFailed') return 'loginFailed';
  return isClientConnected(client) ? 'stands' : 'none';
}

async function fetchServerDetails(
  { serverQueries }: HealthMonitorTarget,
  query: ServerDetailsReader,
  status: ServerStatus,
): Promise<HealthCheckServerDetails> {
  // Skip two queries for ClickHouse Keeper. No check uses its list of connections, and it has no AdminServer.
  const isKeeper = status.product === 'keeper';
  const settings = await query.fetchSettings();
  const clients = isKeeper ? null : await query.fetchClients();
  return {
    status,
    settings,
    clients:
      clients?.map(({ address, sinceMs }) => ({ host: splitAddress(address)?.host ?? address, sinceMs })) ?? null,
    snapshotAtMs: isKeeper ? null : await query.fetchLastSnapshotTime(),
    refused: [...status.refused, ...getRefusedCommands(serverQueries, query.address)],
  };
}

async function readQuotas(client: ZooKeeper, signal: CancelSignal) {
  const { quotas, more } = await listQuotas(client, '/', signal);
  return { quotas, incomplete: reportLimit(more, 'znodes', MAX_LISTED_QUOTA_NODES, '/zookeeper/quota') };
}

async function readTopAcls(client: ZooKeeper, isKeeper: boolean, signal: CancelSignal) {
  const root = await client.getACL('/', { signal });
  const isListed = !isWideParent(root.stat.numChildren);
  const names = (isListed ? (await client.bulk.getChildren('/', { signal, stat: root.stat })).children : [])
    .filter((name) => name !== (isKeeper ? 'keeper' : 'zookeeper') && !name.startsWith(PROBE_NODE_PREFIX))
    .sort();
  const paths = names.slice(0, MAX_CHECKED_ACLS).map((name) => `/${name}`);
  // ClickHouse Keeper returns an empty ACL for a znode that is open to everyone.
  const orOpen = ({ acl }: typeof root): typeof OPEN_ACL => (acl.length === 0 ? OPEN_ACL : acl);
  const acls = await client.scheduler.map(paths, signal, (path) =>
    client.bulk.getACL(path, { signal }).then(orOpen, (error: unknown) => {
      if (isKeeperError(error, 'NoNode')) return [];
      if (isKeeperError(error, 'NoAuth')) return null;
      throw error;
    }),
  );
  const byPath = new Map<string, readonly Acl[]>([['/', orOpen(root)]]);
  paths.forEach((path, index) => acls[index] && byPath.set(path, acls[index]));
  return {
    byPath,
    incomplete: [
      ...reportDenied(paths.filter((path) => !byPath.has(path))),
      ...reportLimit(!isListed || names.length > paths.length, 'children', MAX_CHECKED_ACLS, '/'),
    ],
  };
}
