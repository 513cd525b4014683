/**
 * Combines the health monitor of an open connection with the stored metrics, the alert rules and the queue of outgoing
 * alerts. Alerts are sent even if the disk fails.
 */

import { MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import { getErrorText, toTextFields } from '#core/base/keyed-message.ts';
import type { Clock } from '#core/base/clock.ts';
import type { Logger } from '#core/base/logger.ts';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { HealthMonitorState } from '../contract.ts';
import { CancelledError, UsageError, ZooError } from '#core/model/errors.ts';
import {
  describeNewerRulesFile,
  formatAlertRules,
  parseAlertRules,
  formatRuleParseProblem,
} from '../core/rules/rules-file.ts';
import { DEFAULT_ALERT_RULES, type AlertRulesConfig } from '../core/rules/rules.ts';
import type { ClusterMetricsConsumer } from '#app/ensemble/service/cluster-service.ts';
import type { ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { HealthMonitorAdapters } from './ports.ts';
import { HealthMonitor } from './health-monitor.ts';
import { toAlertMessage, AlertOutbox, createAlertReceivers } from './alert-outbox.ts';
import type { ChatRateLimiter } from './chat-rate-limiter.ts';
import { StoredHealthTimeline } from './stored-timeline.ts';
import { GROWTH_RECORD_INTERVAL_MS, repeatGrowthMeasurements } from './growth-recorder.ts';
import { isClientConnected, type HealthMonitorTarget } from './monitor-target.ts';

/**
 * The minimum time between two stored samples. A poll result that arrives sooner is ignored. This limits the number of
 * samples per day.
 */
const MIN_SAMPLE_INTERVAL_MS = 4 * MS_PER_SECOND;
/**
 * The poll interval while a rule is violated but its alert has not fired yet. The interval is short, so that the alert
 * fires on time.
 */
const PENDING_ALERT_POLL_MS = 10 * MS_PER_SECOND;

export interface MonitoredConnectionDeps extends HealthMonitorAdapters {
  readonly connectionId: string;
  /** The prefix of the names of the files that store this connection's alert rules and metrics. */
  readonly key: string;
  readonly target: () => HealthMonitorTarget;
  readonly clock: Clock;
  readonly chatRate: ChatRateLimiter;
  readonly logger: Logger;
  readonly emit: ServiceEventEmitFn;
}

type MonitorProblem = HealthMonitorState['troubles'][number];

export class MonitoredConnection implements ClusterMetricsConsumer {
  readonly monitor: HealthMonitor;
  readonly stored: StoredHealthTimeline;
  /** Resolves when the stored rules and history have been loaded. It never rejects. */
  readonly loaded: Promise<unknown>;
  readonly #deps: MonitoredConnectionDeps;
  readonly #outbox: AlertOutbox;
  readonly #problems = new Map<string, MonitorProblem>();
  #busy = false;
  #growthMeasuredMs = -Infinity;

  /**
   * @param previousClosed Resolves when the earlier health monitors have closed. Until then, they may still write to
   *   the files that this monitor loads.
   */
  constructor(deps: MonitoredConnectionDeps, previousClosed: Promise<unknown>) {
    this.#deps = deps;
    this.monitor = new HealthMonitor(deps.target, DEFAULT_ALERT_RULES, deps.logger);
    this.stored = new StoredHealthTimeline(deps.folder, deps.key);
    this.#outbox = new AlertOutbox(deps.clock, deps.chatRate, ({ id }, reason) => {
      if (reason === null) this.#problems.delete(`to ${id}`);
      else this.#problems.set(`to ${id}`, { part: 'delivery', ...toTextFields('reason', reason) });
      this.emitState();
    });
    this.loaded = previousClosed.then(() =>
      Promise.all([
        this.#loadRules().catch(this.#recordProblem('rules')),
        this.stored.load().catch(this.#recordProblem('history')),
      ]),
    );
  }

  state(): HealthMonitorState {
    const {
      alerts: { firing, pending },
      last,
      rules,
      serversWithoutMetrics,
      unmeasured,
    } = this.monitor;
    return {
      connectionId: this.#deps.connectionId,
      atMs: last?.sample.atMs ?? null,
      alerts: firing,
      pending,
      serversWithoutMetrics,
      unmeasured,
      quietSinceMs: last === null || firing.length > 0 ? null : this.stored.timeline.quietSinceMs(),
      lastElectionAtMs: this.stored.timeline.listElections()[0]?.atMs,
      rules: formatAlertRules(rules, false),
      troubles: [...this.#problems.values()],
    };
  }

  /** Sends the current state to the renderer. */
  emitState(): void {
    this.#deps.emit('health.changed', this.state());
  }

  getMaxIntervalMs(): number {
    return this.monitor.alerts.pending.length > 0 ? PENDING_ALERT_POLL_MS : MS_PER_MINUTE;
  }

  async onStatus(status: ClusterStatus): Promise<void> {
    const { connectionId, target, messenger, clock, logger, emit } = this.#deps;
    if (this.#busy || Math.abs(status.atMs - (this.monitor.last?.sample.atMs ?? -Infinity)) < MIN_SAMPLE_INTERVAL_MS)
      return;
    this.#busy = true;
    try {
      await this.loaded;
      const { evidence, events, notifications } = await this.monitor.processPoll(status);
      void this.stored
        .add(evidence.sample, events)
        .then((written) => written && this.#problems.delete('history'), this.#recordProblem('history'));
      this.#recordGrowthIfDue(status);
      this.emitState();
      for (const each of notifications) {
        emit('health.alertChanged', { connectionId, desktop: this.monitor.rules.desktop, transition: each });
        this.#outbox.send(
          createAlertReceivers(this.monitor.rules, messenger, clock),
          toAlertMessage(target().name, each),
        );
      }
    } catch (error) {
      if (!(error instanceof CancelledError)) logger.log('error', 'cannot evaluate the alert rules', { error });
    } finally {
      this.#busy = false;
    }
  }

  /**
   * Stores and applies new rules.
   *
   * @throws UsageError (FileFailed, or StoreFailed for a newer file), in which case the old rules stay in effect.
   */
  async saveRules(rules: AlertRulesConfig): Promise<void> {
    const { folder, key, clock } = this.#deps;
    // If the existing rules file could not be parsed, back it up before overwriting it.
    if (this.#problems.has('rules')) {
      const lines = await this.#readRuleLines();
      const newerFile = describeNewerRulesFile(`${key}.rules`, lines);
      if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
      await folder.log(`${key}.rules-${clock.wallMs()}.bad`).replace(lines);
    }
    await folder.log(`${key}.rules`).replace(formatAlertRules(rules, false).trimEnd().split('\n'));
    for (const name of this.#problems.keys()) if (name !== 'history') this.#problems.delete(name);
    await this.monitor.setRules(rules);
    this.emitState();
  }

  /** Stops monitoring and writes any pending samples. It never rejects. */
  async close(): Promise<void> {
    await Promise.allSettled([this.#outbox.close(), this.monitor.close(), this.loaded.then(() => this.stored.flush())]);
  }

  #recordGrowthIfDue(status: ClusterStatus): void {
    const { client } = this.#deps.target();
    if (Math.abs(status.atMs - this.#growthMeasuredMs) < GROWTH_RECORD_INTERVAL_MS || !isClientConnected(client))
      return;
    this.#growthMeasuredMs = status.atMs;
    const { latest } = this.stored.growth;
    repeatGrowthMeasurements(client, status, latest).then(
      (record) => {
        // If the checks have run in the meantime, their choice of znodes must stay the latest.
        if (this.stored.growth.latest === latest && record.measurements.length > 0) this.stored.addGrowthRecord(record);
      },
      (error: unknown) => {
        if (!(error instanceof ZooError)) this.#deps.logger.log('error', 'cannot measure the growth', { error });
      },
    );
  }

  #readRuleLines(): Promise<string[]> {
    return Array.fromAsync(this.#deps.folder.log(`${this.#deps.key}.rules`).read());
  }

  async #loadRules(): Promise<void> {
    const {
      rules,
      problems: [problem],
    } = parseAlertRules((await this.#readRuleLines()).join('\n'));
    await this.monitor.setRules(rules);
    if (problem !== undefined) this.#recordProblem('rules')(formatRuleParseProblem(problem));
  }

  #recordProblem(part: MonitorProblem['part']): (error: unknown) => void {
    return (error) => void this.#problems.set(part, { part, ...toTextFields('reason', getErrorText(error)) });
  }
}
