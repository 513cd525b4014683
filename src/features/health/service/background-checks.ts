/**
 * Runs the health checks that have their own intervals: memory and disk usage, the watch probe, path rules, and the
 * search for the busiest client.
 *
 * A status poll starts the checks that are due, but does not wait for them. A check never overlaps with its own
 * previous run.
 */

import { deriveMemberState } from '#app/ensemble/core/member-state.ts';
import { MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import type { Logger } from '#core/base/logger.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import { CancelledError } from '#core/model/errors.ts';
import { LARGE_REPLY_BYTES } from '#core/model/read-cost.ts';
import { healthErrors } from '../core/messages/errors.ts';
import { getMetricValueFromSample, type HealthSample } from '../core/metrics.ts';
import type { BusiestClient, WriteProbeResult } from '../core/rules/violations.ts';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import type { ServerMetricValues } from '../core/sampler.ts';
import { createCancelSource, cancellableSleep } from '#core/tasks/cancel.ts';
import { WatchDeliveryProbe } from './delivery-probe.ts';
import { checkPathAlertRule, type PathRuleCheckResult } from './path-rules.ts';
import { queryServingServers, type ServerDetailsReader } from './server-details.ts';
import { isClientConnected, type HealthMonitorTarget } from './monitor-target.ts';

const CHECK_INTERVAL_MS = {
  resources: MS_PER_MINUTE,
  probe: 10 * MS_PER_SECOND,
  paths: 0,
  busiest: 30 * MS_PER_SECOND,
};
/** A path rule is checked every 20 seconds, or less often if that would read more than 1,000 znodes per minute. */
const PATH_RULE_PACING = { leastMs: 20 * MS_PER_SECOND, perNodeMs: MS_PER_MINUTE / 1_000 };
/** All path rules together read at most 5 MB per minute on average. Only those with large replies wait for that. */
const PATH_RULE_MS_PER_BYTE = MS_PER_MINUTE / 5_000_000;
/** An election, a restart or a reconnect ends sooner, and must not raise an alert for each path rule. */
const NO_SESSION_GRACE_MS = MS_PER_MINUTE;
/** A line of `cons` has about 250 bytes, and the search lists each client twice. It thus reads 1 MB per minute. */
const BUSIEST_MS_PER_CLIENT = 30;
const CLIENT_RATE_WINDOW_MS = 2 * MS_PER_SECOND;

/** Runs the background checks, and holds their latest results for the next sample. */
export class BackgroundHealthChecks {
  probes: ReadonlyMap<string, WriteProbeResult> = new Map();
  readonly paths = new Map<string, PathRuleCheckResult & { readonly dueMs: number }>();
  busiest: BusiestClient | null = null;
  #resources: ReadonlyMap<string, ServerMetricValues> = new Map();
  readonly #target: () => HealthMonitorTarget;
  readonly #logger: Logger;
  readonly #probe: WatchDeliveryProbe;
  readonly #dueMs = new Map<keyof typeof CHECK_INTERVAL_MS, number>();
  /** The rules that need a read for which the ensemble cannot spare a server yet. */
  readonly #waitingRules = new Set<string>();
  /** The monotonic time at which the bytes of the path rules so far are paid for. */
  #bytesPaidAtMs = -Infinity;
  /** The monotonic time since which a server has been serving, while the connection has had no session. */
  #noSessionSinceMs = Infinity;
  #cancel = createCancelSource();

  constructor(target: () => HealthMonitorTarget, logger: Logger) {
    this.#target = target;
    this.#logger = logger;
    this.#probe = new WatchDeliveryProbe(target);
  }

  /** Returns the metrics that the background checks have measured for a server. */
  getMetrics(server: string): ServerMetricValues {
    const probe = this.probes.get(server);
    return { ...this.#resources.get(server), ...(probe?.kind === 'delivered' && { probe: probe.ms }) };
  }

  /** Starts the checks that are due, without waiting for them. */
  startDueChecks(rules: AlertRulesConfig, status: ClusterStatus, sample: HealthSample): void {
    const { serverQueries } = this.#target();
    this.#observeSession(rules, status);
    this.#runIfDue('resources', async (signal) => {
      this.#resources = await queryServingServers(serverQueries, status, signal, (query, serverStatus) =>
        query.fetchResourceUsage(serverStatus),
      );
    });
    this.#runIfDue('probe', (signal) => this.#runProbe(rules, status, signal));
    this.#runIfDue('paths', (signal) => this.#checkPaths(rules, signal));
    const { on, limit } = rules.settings.flood;
    const busy = status.servers.filter(
      ({ server }) => on && getMetricValueFromSample(sample, server, 'requests') > limit,
    );
    const clients = busy.reduce((sum, { connections }) => sum + (connections ?? 0), 0);
    if (busy.length === 0) this.busiest = null;
    else
      this.#runIfDue(
        'busiest',
        (signal) => this.#findBusiest({ ...status, servers: busy }, signal),
        clients * BUSIEST_MS_PER_CLIENT,
      );
  }

  /** Cancels the running checks and closes the probe's sessions. The next `startDueChecks` starts from scratch. */
  async stop(): Promise<void> {
    this.#cancel.cancel();
    this.#cancel = createCancelSource();
    this.#dueMs.clear();
    this.#noSessionSinceMs = Infinity;
    this.probes = new Map();
    await this.#probe.closeAllExcept([]);
  }

  /** Path rules need a session. If no server is serving, the alerts about the ensemble already explain its absence. */
  #observeSession({ paths }: AlertRulesConfig, { servers }: ClusterStatus): void {
    const { serverQueries, client } = this.#target();
    const nowMs = serverQueries.clock.monotonicMs();
    const hasSession = isClientConnected(client);
    const isServing = servers.some((server) => deriveMemberState(server) === 'up');
    this.#noSessionSinceMs = !hasSession && isServing ? Math.min(this.#noSessionSinceMs, nowMs) : Infinity;
    if (!hasSession) for (const [rule, result] of this.paths) this.paths.set(rule, { ...result, stale: true });
    if (nowMs - this.#noSessionSinceMs < NO_SESSION_GRACE_MS) return;
    const result = {
      found: 0,
      paths: [],
      unchecked: healthErrors.noSession(),
      stale: true,
      nodes: 0,
      bytes: 0,
    } as const;
    for (const { text } of paths) this.paths.set(text, { ...result, dueMs: this.#bytesPaidAtMs });
  }

  #runIfDue(
    name: keyof typeof CHECK_INTERVAL_MS,
    work: (signal: CancelSignal) => Promise<void>,
    minIntervalMs = 0,
  ): void {
    const nowMs = this.#target().serverQueries.clock.monotonicMs();
    const { signal } = this.#cancel;
    if (nowMs < (this.#dueMs.get(name) ?? -Infinity)) return;
    this.#dueMs.set(name, Infinity);
    void work(signal)
      .catch((error: unknown) => {
        if (!(error instanceof CancelledError))
          this.#logger.log('error', `background health check failed: ${name}`, { error });
      })
      .then(() => signal.aborted || this.#dueMs.set(name, nowMs + Math.max(minIntervalMs, CHECK_INTERVAL_MS[name])));
  }

  async #runProbe({ probe }: AlertRulesConfig, status: ClusterStatus, signal: CancelSignal): Promise<void> {
    const { serverQueries, readOnly } = this.#target();
    // The probe writes with the connection's credentials, which must not reach an address that is only a guess.
    const members = probe === null || readOnly ? [] : status.servers.filter(({ isGuess }) => isGuess !== true);
    await this.#probe.closeAllExcept(members.map(({ server }) => server));
    const servers = members.filter((member) => deriveMemberState(member) === 'up');
    this.probes = await queryServingServers(serverQueries, { ...status, servers }, signal, ({ address }) =>
      this.#probe.run(address, probe ?? '/', signal),
    );
  }

  async #checkPaths({ paths, probe }: AlertRulesConfig, signal: CancelSignal): Promise<void> {
    const { clock } = this.#target().serverQueries;
    for (const known of this.paths.keys()) if (!paths.some(({ text }) => text === known)) this.paths.delete(known);
    for (const rule of paths) {
      if (clock.monotonicMs() < (this.paths.get(rule.text)?.dueMs ?? -Infinity)) continue;
      const { client } = this.#target();
      const { backoff } = client.readPolicy;
      if (!backoff.isWaitRecent) this.#waitingRules.clear();
      if (this.#waitingRules.has(rule.text)) continue;
      const earlierLoss = client.largeReadLoss;
      const result = await checkPathAlertRule(this.#target(), rule, probe, signal);
      // Most waits for a spare server end by themselves, so the rule's alert first stays as it is.
      if (result?.isWaiting === true && backoff.isWaitRecent) {
        this.#waitingRules.add(rule.text);
        const previous = this.paths.get(rule.text);
        if (previous !== undefined) this.paths.set(rule.text, { ...previous, stale: true });
        continue;
      }
      // After a loss, the next check either succeeds, or says why large reads are withheld.
      if (result === null || (result.unchecked !== null && client.largeReadLoss !== earlierLoss)) continue;
      const nowMs = clock.monotonicMs();
      this.#bytesPaidAtMs = Math.max(this.#bytesPaidAtMs, nowMs) + result.bytes * PATH_RULE_MS_PER_BYTE;
      const dueMs = nowMs + Math.max(PATH_RULE_PACING.leastMs, result.nodes * PATH_RULE_PACING.perNodeMs);
      this.paths.set(rule.text, {
        ...result,
        dueMs: result.bytes < LARGE_REPLY_BYTES ? dueMs : Math.max(dueMs, this.#bytesPaidAtMs),
      });
    }
  }

  async #findBusiest(status: ClusterStatus, signal: CancelSignal): Promise<void> {
    const { serverQueries } = this.#target();
    const measureClientRates = async (query: ServerDetailsReader, server: string): Promise<BusiestClient[]> => {
      const before = new Map((await query.fetchClients())?.map(({ address, received }) => [address, received]));
      if (before.size === 0) return [];
      const startedMs = serverQueries.clock.monotonicMs();
      await cancellableSleep(serverQueries.clock, CLIENT_RATE_WINDOW_MS, signal);
      const clients = (await query.fetchClients()) ?? [];
      const seconds = (serverQueries.clock.monotonicMs() - startedMs) / MS_PER_SECOND;
      return clients.map(({ address, received }) => ({
        server,
        client: address,
        perSecond: ((received ?? 0) - (before.get(address) ?? 0)) / seconds,
      }));
    };
    const rates = await queryServingServers(serverQueries, status, signal, (query, { server }) =>
      measureClientRates(query, server),
    );
    this.busiest = [...rates.values()].flat().sort((a, b) => b.perSecond - a.perSecond)[0] ?? null;
  }
}
