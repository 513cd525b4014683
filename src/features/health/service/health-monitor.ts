/** Monitors one ensemble. It turns the status polls that the caller already makes into samples, events and alerts. */

import type { Logger } from '#core/base/logger.ts';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { AlertTransition, HealthEvent } from '../contract.ts';
import { deriveEnsembleStatus } from '#app/ensemble/core/ensemble-status.ts';
import { toEnsemblePollResult } from '#app/ensemble/core/poll-result.ts';
import { AlertTracker } from '../core/rules/alert-tracker.ts';
import type { AlertRuleInput } from '../core/rules/violations.ts';
import {
  ALERT_RULE_WINDOW_MS,
  disableOutageRules,
  keepOnlyBackupRules,
  type AlertRuleName,
  type AlertRulesConfig,
} from '../core/rules/rules.ts';
import { listAlertRulesLackingMetrics } from '../core/rules/unmeasured.ts';
import { getMntrMetric, HealthSampler, listBalancerReadings } from '../core/sampler.ts';
import { createCancelSource, throwIfCancelled } from '#core/tasks/cancel.ts';
import { BackgroundHealthChecks } from './background-checks.ts';
import { BackupArchiveReader } from './backup-reader.ts';
import type { HealthMonitorTarget } from './monitor-target.ts';

/** The wall clock runs ahead of the monotonic one while the computer sleeps. Smaller steps are clock corrections. */
const MIN_SLEEP_MS = 5_000;

export interface HealthPollResult {
  readonly evidence: AlertRuleInput;
  /** The events of this poll, including alerts that fired or were resolved. */
  readonly events: readonly HealthEvent[];
  /** The alert transitions that users should be notified of. */
  readonly notifications: readonly AlertTransition[];
}

/** Evaluates the status polls of one ensemble. Calls to `processPoll` must not overlap. */
export class HealthMonitor {
  readonly alerts = new AlertTracker();
  readonly #target: () => HealthMonitorTarget;
  readonly #sampler = new HealthSampler();
  readonly #backgroundChecks: BackgroundHealthChecks;
  readonly #backupReader = new BackupArchiveReader();
  readonly #cancel = createCancelSource();
  #rules: AlertRulesConfig;
  #last: AlertRuleInput | null = null;
  /** Whether the last sample includes memory and disk usage. */
  #hasResources = false;
  #clockOffsetMs = Infinity;

  constructor(target: () => HealthMonitorTarget, rules: AlertRulesConfig, logger: Logger) {
    this.#target = target;
    this.#rules = rules;
    this.#backgroundChecks = new BackgroundHealthChecks(target, logger);
  }

  get rules(): AlertRulesConfig {
    return this.#rules;
  }

  /** The data from the most recent poll, or null before the first one. */
  get last(): AlertRuleInput | null {
    return this.#last;
  }

  /** The servers that refuse `mntr` and have no reachable AdminServer. */
  get serversWithoutMetrics(): string[] {
    const servers = this.#last?.status.servers ?? [];
    return servers
      .filter(({ reach, refused, usesAdminServer }) => (reach === 'up' && !usesAdminServer) || refused.includes('srvr'))
      .filter((status) => status.refused.length > 0 && Number.isNaN(getMntrMetric(status, 'watch_count')))
      .map(({ server }) => server);
  }

  /** The enabled rules that cannot fire, because no server reports their metric. */
  get unmeasured(): AlertRuleName[] {
    return this.#last === null ? [] : listAlertRulesLackingMetrics(this.#rules, this.#last, this.#hasResources);
  }

  /**
   * Replaces the alert rules. The new rules apply from the next poll. Before the promise resolves, the znodes that were
   * created to test writes (the write probe) are deleted.
   */
  async setRules(rules: AlertRulesConfig): Promise<void> {
    this.#rules = rules;
    await this.#backgroundChecks.stop();
  }

  /**
   * Takes a sample from a status poll and evaluates the rules.
   *
   * @throws CancelledError after `close`.
   */
  async processPoll(status: ClusterStatus): Promise<HealthPollResult> {
    const {
      client,
      serverQueries,
      juteMaxBuffer,
      backup,
      inLab = false,
      stopped = false,
      deliberateOutage = false,
    } = this.#target();
    const backgroundChecks = this.#backgroundChecks;

    this.#backupReader.observe(status);
    const archive = await this.#backupReader.read(backup, serverQueries.clock, this.#cancel.signal);
    const backupReading = await this.#backupReader.identify(archive, client, serverQueries.clock, this.#cancel.signal);
    throwIfCancelled(this.#cancel.signal);

    const { health, states } = deriveEnsembleStatus(toEnsemblePollResult(status, undefined));
    const serving = status.servers.filter(({ reach }) => reach === 'up').map(({ server }) => server);

    const clockOffsetMs = serverQueries.clock.wallMs() - serverQueries.clock.monotonicMs();
    if (clockOffsetMs - this.#clockOffsetMs > MIN_SLEEP_MS) this.#sampler.interrupt();
    this.#clockOffsetMs = clockOffsetMs;

    const { sample, events } = this.#sampler.takeSample({
      status,
      health,
      states,
      juteMaxBuffer,
      beside: new Map(serving.map((server) => [server, backgroundChecks.getMetrics(server)])),
    });

    const recent = [
      ...(this.#last?.recent ?? []).filter(
        ({ atMs }) => !inLab && !deliberateOutage && Math.abs(sample.atMs - atMs) < ALERT_RULE_WINDOW_MS,
      ),
      sample,
    ];
    const probes = new Map([...backgroundChecks.probes].filter(([server]) => serving.includes(server)));
    const previous = sample.joined ? (this.#last?.status.servers ?? []) : [];
    const ruleInput = {
      status,
      health,
      states,
      previous,
      sample,
      balancerReadings: listBalancerReadings(status, juteMaxBuffer, 'now'),
      recent,
      probes,
      paths: backgroundChecks.paths,
      busiest: backgroundChecks.busiest,
      backup: backupReading,
    };
    this.#last = ruleInput;
    this.#hasResources = serving.some((server) => 'memory' in backgroundChecks.getMetrics(server));

    let rules = this.#rules;
    if (stopped) rules = keepOnlyBackupRules(rules);
    else if (deliberateOutage) rules = disableOutageRules(rules);
    const { changes, notifications } = this.alerts.evaluate(rules, ruleInput);
    for (const {
      state,
      atMs,
      alert: { code, severity, confidence, servers, facts, paths },
    } of changes)
      events.push({ kind: state, atMs, finding: { code, severity, confidence, servers, facts, paths } });

    backgroundChecks.startDueChecks(this.#rules, status, sample);
    return { evidence: ruleInput, events, notifications };
  }

  async close(): Promise<void> {
    this.#cancel.cancel();
    await this.#backgroundChecks.stop();
  }
}
